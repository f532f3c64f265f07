# shellcheck shell=bash
# Functions that assemble the Linux packages. package.sh and installed.sh source this file after machine.sh.

# install_linux_tree PROGRAM FOLDER [RUNTIME]: installs the program, its licence notices and its desktop integration files in FOLDER/usr.
# If the Go program RUNTIME is given, the notices cover it too.
install_linux_tree() {
  install -D -m 755 "$1" "$2/usr/bin/holdfast"
  install -D -m 644 build/linux/holdfast.desktop "$2/usr/share/applications/holdfast.desktop"
  install -D -m 644 build/linux/holdfast-types.xml "$2/usr/share/mime/packages/holdfast.xml"
  install -D -m 644 build/linux/holdfast.svg "$2/usr/share/icons/hicolor/scalable/apps/holdfast.svg"
  install -D -m 644 build/appicon.png "$2/usr/share/icons/hicolor/512x512/apps/holdfast.png"
  install -d -m 755 "$2/usr/share/doc/holdfast"
  write_licence_notices "$2/usr/share/doc/holdfast" "$1" "${@:3}"
}

# build_debian_package TREE VERSION FILE [FLAG…]: builds a .deb from the output of install_linux_tree. The flags are passed to dpkg-deb.
build_debian_package() {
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
 Each desktop stores its own copy of the data, saves edits immediately, and
 syncs them with any other device that it can reach.
CONTROL
  install -m 755 build/linux/postrm "$1/DEBIAN"
  dpkg-deb --root-owner-group "${@:4}" --build "$1" "$3" >&2
}

# build_node_package PROGRAM NOTICES TREE VERSION FILE [FLAG…]: builds the .deb for servers, using the new folder TREE. The flags are
# passed to dpkg-deb.
build_node_package() {
  local tree=$3
  install -D -m 755 "$1" "$tree/usr/bin/holdfast"
  install -D -m 644 -t "$tree/usr/share/doc/holdfast-node" "$2" build/docs/admin/service.md
  install -D -m 644 -t "$tree/lib/systemd/system" build/linux/node/holdfast.service
  install -D -m 644 build/linux/node/sysusers.conf "$tree/usr/lib/sysusers.d/holdfast.conf"
  install -D -m 644 build/linux/node/tmpfiles.conf "$tree/usr/lib/tmpfiles.d/holdfast.conf"
  install -D -m 644 -t "$tree/etc/holdfast" app/node/daemon/node.yaml
  install -D -m 755 -t "$tree/DEBIAN" build/linux/node/{postinst,prerm,postrm}
  echo /etc/holdfast/node.yaml >"$tree/DEBIAN/conffiles"
  cat >"$tree/DEBIAN/control" <<CONTROL
Package: holdfast-node
Version: $4
Architecture: $(dpkg --print-architecture)
Maintainer: Holdfast <holdfast@localhost>
Installed-Size: $(du -sk "$tree/usr" | cut -f1)
Depends: systemd, ca-certificates
Conflicts: holdfast
Section: net
Priority: optional
Description: sync node for Holdfast IT service management
 Runs a Holdfast sync node as a systemd service. It includes all commands,
 but no desktop window.
CONTROL
  dpkg-deb --root-owner-group "${@:6}" --build "$tree" "$5" >&2
}

# The C library, graphics drivers and font libraries come from the host. Bundled copies would not match the rest of its system.
host_libraries='/(ld-linux[^/]*|lib(c|m|dl|rt|pthread|resolv|gcc_s|stdc\+\+|GL|EGL|GLX|GLdispatch|OpenGL|drm|gbm|X11|X11-xcb|xcb|wayland-client|fontconfig|freetype|expat|z))\.so'

# bundle_webkit TREE: turns the output of install_linux_tree into an AppDir that runs on systems without GTK or WebKitGTK.
bundle_webkit() {
  local tree=$1 processes program
  processes=$(pkg-config --variable=libdir webkit2gtk-4.1)/webkit2gtk-4.1
  install -D -t "$tree/usr/webkit" "$processes"/WebKit{Web,Network}Process
  cp -r "$processes/injected-bundle" "$tree/usr/webkit"
  ldd "$tree/usr/bin/holdfast" "$tree"/usr/webkit/WebKit* | awk '$2 == "=>" { print $3 }' | sort -u | grep -vE "$host_libraries" >"$tree/brought"
  xargs install -D -m 644 -t "$tree/usr/lib" <"$tree/brought"
  bundle_licences "$tree" <"$tree/brought"
  rm "$tree/brought"
  for program in "$tree/usr/bin/holdfast" "$tree"/usr/webkit/WebKit*; do
    # shellcheck disable=SC2016 # the dynamic loader expands $ORIGIN
    patchelf --force-rpath --set-rpath '$ORIGIN/../lib' "$program"
  done
  # WebKit starts its helper processes from a compiled-in path, which is patched here. AppRun opens the bundled directory as
  # descriptor 9, and the trailing slashes preserve the length of the path.
  FROM=$processes perl -0777 -pi -e 's{\Q$ENV{FROM}\E}{"/proc/self/fd/9" . "/" x (length($&) - 15)}ge' "$tree"/usr/lib/libwebkit2gtk-4.1.so.*
  install -D -m 644 -t "$tree/usr/share/schemas" /usr/share/glib-2.0/schemas/gschemas.compiled
  install -m 755 build/linux/AppRun "$tree"
  cp build/linux/holdfast.desktop build/linux/holdfast.svg "$tree"
  cp build/appicon.png "$tree/.DirIcon"
}

# build_appimage_runtime FILE [DIGEST]: builds the AppImage runtime, which precedes the squashfs image whose SHA-256 is DIGEST.
build_appimage_runtime() {
  rm -f "$1"
  CGO_ENABLED=0 go -C build/tools build -trimpath -ldflags "-s -w -X main.digest=${2:-}" -o "$1" ./appimage
  # Desktops recognise a type 2 AppImage by these magic bytes in the padding of its ELF header.
  printf 'AI\002' | dd of="$1" bs=1 seek=8 conv=notrunc status=none
}

# bundle_licences TREE: copies the licences of the Debian packages that own the libraries listed on standard input.
bundle_licences() {
  local package
  for package in $(xargs realpath | sed 's|.*/|*/|' | xargs dpkg-query --search | cut -d: -f1 | sort -u); do
    install -D -m 644 "/usr/share/doc/$package/copyright" "$1/usr/share/doc/$package/copyright"
  done
}
