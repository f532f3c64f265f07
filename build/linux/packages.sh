# shellcheck shell=bash
# How the packages for Linux are put together. package.sh and installed.sh source it after machine.sh.

# linux_tree PROGRAM FOLDER [RUNTIME]: lays the program, its licence notices and what makes it known to a desktop below FOLDER/usr.
# The notices cover the Go program RUNTIME too.
linux_tree() {
  install -D -m 755 "$1" "$2/usr/bin/holdfast"
  install -D -m 644 build/linux/holdfast.desktop "$2/usr/share/applications/holdfast.desktop"
  install -D -m 644 build/linux/holdfast-types.xml "$2/usr/share/mime/packages/holdfast.xml"
  install -D -m 644 build/linux/holdfast.svg "$2/usr/share/icons/hicolor/scalable/apps/holdfast.svg"
  install -D -m 644 build/appicon.png "$2/usr/share/icons/hicolor/512x512/apps/holdfast.png"
  install -d -m 755 "$2/usr/share/doc/holdfast"
  licence_notices "$2/usr/share/doc/holdfast" "$1" "${@:3}"
}

# debian_package TREE VERSION FILE [FLAG…]: packs a tree of linux_tree. The flags go to dpkg-deb.
debian_package() {
  install -d -m 755 "$1" "$1/DEBIAN"
  cat >"$1/DEBIAN/control" <<CONTROL
Package: holdfast
Version: $2
Architecture: $(dpkg --print-architecture)
Maintainer: Holdfast <holdfast@localhost>
Installed-Size: $(du -sk "$1/usr" | cut -f1)
Depends: libc6, libgtk-3-0t64 | libgtk-3-0, libwebkit2gtk-4.1-0
Section: net
Priority: optional
Description: IT service management that keeps working when the network does not
 Every desktop holds its own data, accepts every change at once, and shares it
 with whichever peer it can reach.
CONTROL
  install -m 755 build/linux/postrm "$1/DEBIAN"
  dpkg-deb --root-owner-group "${@:4}" --build "$1" "$3" >&2
}

# These belong to the computer's C library, graphics drivers and fonts. Copies of them would not fit what else is there.
of_the_computer='/(ld-linux[^/]*|lib(c|m|dl|rt|pthread|resolv|gcc_s|stdc\+\+|GL|EGL|GLX|GLdispatch|OpenGL|drm|gbm|X11|X11-xcb|xcb|wayland-client|fontconfig|freetype|expat|z))\.so'

# bring_webkit TREE: makes of a tree of linux_tree the folder of an AppImage, which runs where neither GTK nor WebKitGTK is installed.
bring_webkit() {
  local tree=$1 processes program
  processes=$(pkg-config --variable=libdir webkit2gtk-4.1)/webkit2gtk-4.1
  install -D -t "$tree/usr/webkit" "$processes"/WebKit{Web,Network}Process
  cp -r "$processes/injected-bundle" "$tree/usr/webkit"
  ldd "$tree/usr/bin/holdfast" "$tree"/usr/webkit/WebKit* | awk '$2 == "=>" { print $3 }' | sort -u | grep -vE "$of_the_computer" >"$tree/brought"
  xargs install -D -m 644 -t "$tree/usr/lib" <"$tree/brought"
  bring_licences "$tree" <"$tree/brought"
  rm "$tree/brought"
  for program in "$tree/usr/bin/holdfast" "$tree"/usr/webkit/WebKit*; do
    # shellcheck disable=SC2016 # the loader fills it in
    patchelf --force-rpath --set-rpath '$ORIGIN/../lib' "$program"
  done
  # WebKit starts its processes from a folder that is compiled into it. AppRun opens ours as descriptor 9; slashes keep the length.
  FROM=$processes perl -0777 -pi -e 's{\Q$ENV{FROM}\E}{"/proc/self/fd/9" . "/" x (length($&) - 15)}ge' "$tree"/usr/lib/libwebkit2gtk-4.1.so.*
  install -D -m 644 -t "$tree/usr/share/schemas" /usr/share/glib-2.0/schemas/gschemas.compiled
  install -m 755 build/linux/AppRun "$tree"
  cp build/linux/holdfast.desktop build/linux/holdfast.svg "$tree"
  cp build/appicon.png "$tree/.DirIcon"
}

# own_runtime FILE [DIGEST]: builds the program that stands before the squashfs image with that SHA-256.
own_runtime() {
  rm -f "$1"
  CGO_ENABLED=0 go -C build/tools build -trimpath -ldflags "-s -w -X main.digest=${2:-}" -o "$1" ./appimage
  # Desktops know an AppImage of type 2 by these bytes, in the padding of its ELF header.
  printf 'AI\002' | dd of="$1" bs=1 seek=8 conv=notrunc status=none
}

# bring_licences TREE: copies the terms of the Debian packages whose libraries are named on standard input.
bring_licences() {
  local package
  for package in $(xargs realpath | sed 's|.*/|*/|' | xargs dpkg-query --search | cut -d: -f1 | sort -u); do
    install -D -m 644 "/usr/share/doc/$package/copyright" "$1/usr/share/doc/$package/copyright"
  done
}
