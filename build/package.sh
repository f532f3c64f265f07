#!/usr/bin/env bash
# Builds the installable packages in build/bin. ./build/package.sh [windows] [msi] [linux] [node] [oci] [appimage] [macos]; the default is all.
#   windows   holdfast.exe with its window, holdfast-console.exe for the command line, and an installer for both.
#             HOLDFAST_WEBVIEW2 names Microsoft's Evergreen Standalone Installer, which the installer then bundles
#   msi       the same programs in an installer for all users
#   linux     a Debian package and a .tar.gz with the window, and the static program
#   node      the Debian package for servers: the static program and its systemd unit
#   oci       a container image of the static program, and a Compose file for three nodes
#   appimage  the program with WebKitGTK. HOLDFAST_APPIMAGE_RUNTIME names the runtime of github.com/AppImage/type2-runtime,
#             which then replaces Holdfast's own (build/tools/appimage)
#   macos     Holdfast.app. Built on a Mac it has the window; elsewhere it opens the frontend in the browser
# HOLDFAST_PROGRAMS names a folder of programs to package instead of building them. build/docs/contributing/packages.md describes it, and
# the variables that name signing keys.
set -euo pipefail
. "$(dirname "${BASH_SOURCE[0]}")/machine.sh"
. build/linux/packages.sh
. build/container/image.sh
. build/windows/installer/msi.sh
. build/signing.sh
require_toolchains
check_signing_keys
mkdir -p "$bin"
stamp=$(version)
version=${stamp%+*}
arch=$(go env GOARCH)
work=$(mktemp -d)
trap 'rm -rf "$work" "$top"/rsrc_windows_*.syso' EXIT

# publish FILE…: copies finished files to build/bin, unless they are there, and signs them.
publish() {
  local file
  for file in "$@"; do
    [ "$file" -ef "$bin/${file##*/}" ] || cp "$file" "$bin"
    sign_detached "$bin/${file##*/}"
    say "$bin/${file##*/}"
  done
}

# copy_existing_program NAME FOLDER: copies a program from HOLDFAST_PROGRAMS.
copy_existing_program() {
  [ -f "$HOLDFAST_PROGRAMS/$1" ] || die "There is no $1 in $HOLDFAST_PROGRAMS. Add it, or unset HOLDFAST_PROGRAMS to build it."
  [ "$HOLDFAST_PROGRAMS" -ef "$2" ] || cp "$HOLDFAST_PROGRAMS/$1" "$2"
}

# prepare_static: provides build/bin/holdfast and its licence notices, once.
prepare_static() {
  [ ! -d "$work/static" ] || return 0
  if [ -n "${HOLDFAST_PROGRAMS:-}" ]; then copy_existing_program holdfast "$bin"; else build_static; fi
  go version -m "$bin/holdfast" | grep CGO_ENABLED=0 >/dev/null || die "$bin/holdfast is not static. Build it with CGO_ENABLED=0."
  write_licence_notices "$work/static" "$bin/holdfast"
  publish "$bin/holdfast"
}

# prepare_desktop: provides build/bin/holdfast-desktop.
prepare_desktop() {
  if [ -n "${HOLDFAST_PROGRAMS:-}" ]; then copy_existing_program holdfast-desktop "$bin"; else build_desktop; fi
}

build_windows() {
  build_frontend
  go -C build/tools build -o "$bin/go-winres" github.com/tc-hib/go-winres
  # Go links resource files only from the main package's directory, so they are placed beside main.go during the build.
  "$bin/go-winres" make --in build/windows/winres.json --out "$top/rsrc" --arch amd64 \
    --file-version "$version.0" --product-version "$version.0"
  local build=(env CGO_ENABLED=0 GOOS=windows GOARCH=amd64 go build -tags "desktop,production")
  "${build[@]}" -ldflags "-s -w -H windowsgui -X main.version=$stamp" -o "$work/windows/holdfast.exe" .
  "${build[@]}" -ldflags "-s -w -X main.version=$stamp" -o "$work/windows/holdfast-console.exe" .
  rm -f "$top"/rsrc_windows_*.syso
}

# prepare_windows: provides both Windows programs, signed, and their licence notices, once.
prepare_windows() {
  local name
  [ ! -d "$work/windows" ] || return 0
  mkdir "$work/windows"
  [ -n "${HOLDFAST_PROGRAMS:-}" ] || build_windows
  for name in holdfast.exe holdfast-console.exe; do
    [ -z "${HOLDFAST_PROGRAMS:-}" ] || copy_existing_program "$name" "$work/windows"
    sign_for_windows "$work/windows/$name"
  done
  write_licence_notices "$work/windows" "$work"/windows/*.exe
  publish "$work"/windows/*.exe
}

package_windows() {
  prepare_windows
  require_packages setup
  local runtime=()
  if [ -n "${HOLDFAST_WEBVIEW2:-}" ]; then
    runtime=(-DWEBVIEW2="$HOLDFAST_WEBVIEW2")
  else
    say "The installer will not include WebView2, because HOLDFAST_WEBVIEW2 is not set."
  fi
  makensis -V2 -INPUTCHARSET UTF8 -DVERSION="$version" -DPROGRAM="$bin/holdfast.exe" -DCONSOLE="$bin/holdfast-console.exe" "${runtime[@]}" \
    -DNOTICES="$work/windows/third-party-licences.txt" -DOUTPUT="$work/holdfast-$version-setup.exe" build/windows/installer/holdfast.nsi >&2
  sign_for_windows "$work/holdfast-$version-setup.exe"
  publish "$work/holdfast-$version-setup.exe"
}

package_msi() {
  local file=$work/holdfast-$version-x64.msi
  require_packages msi
  prepare_windows
  build_msi "$work/windows" "$version" "$file"
  sign_for_windows "$file"
  publish "$file"
}

package_node() {
  local file=$work/holdfast-node_${version}_$arch.deb
  has dpkg-deb || { say "Skipping the server package, because dpkg-deb is not installed."; return; }
  prepare_static
  build_node_package "$bin/holdfast" "$work/static/third-party-licences.txt" "$work/node" "$version" "$file"
  publish "$file"
}

package_oci() {
  local file=$work/holdfast-$version-oci-$arch.tar
  require_packages image
  prepare_static
  build_image "$bin/holdfast" "$work/static/third-party-licences.txt" "$work/oci" "$version" "$arch" "$file"
  sed "s/HOLDFAST_VERSION:-latest/HOLDFAST_VERSION:-$version/" build/container/compose.yaml >"$work/compose.yaml"
  publish "$file" "$work/compose.yaml"
}

package_linux() {
  require_packages compile window
  prepare_static
  prepare_desktop
  install_linux_tree "$bin/holdfast-desktop" "$work/linux"
  tar -C "$work/linux/usr" --owner=0 --group=0 -czf "$bin/holdfast-$version-linux-$arch.tar.gz" .
  publish "$bin/holdfast-$version-linux-$arch.tar.gz"
  if has dpkg-deb; then
    build_debian_package "$work/linux" "$version" "$bin/holdfast_${version}_$arch.deb"
    publish "$bin/holdfast_${version}_$arch.deb"
  else
    say "Skipping the Debian package, because dpkg-deb is not installed."
  fi
}

package_appimage() {
  require_packages compile window appimage
  prepare_desktop
  local tree=$work/Holdfast file=$bin/Holdfast-$version-$arch.AppImage
  if [ -n "${HOLDFAST_APPIMAGE_RUNTIME:-}" ]; then
    [ -f "$HOLDFAST_APPIMAGE_RUNTIME" ] || die "HOLDFAST_APPIMAGE_RUNTIME does not point to a file. Correct the path, or unset it to use Holdfast's own runtime."
    install_linux_tree "$bin/holdfast-desktop" "$tree"
  else
    build_appimage_runtime "$work/runtime" # only for its licence notices; it is rebuilt once the image's digest is known
    install_linux_tree "$bin/holdfast-desktop" "$tree" "$work/runtime"
  fi
  bundle_webkit "$tree"
  mksquashfs "$tree" "$work/image" -comp zstd -all-root -no-xattrs -quiet -no-progress
  [ -n "${HOLDFAST_APPIMAGE_RUNTIME:-}" ] || build_appimage_runtime "$work/runtime" "$(sha256sum <"$work/image" | cut -d' ' -f1)"
  cat "${HOLDFAST_APPIMAGE_RUNTIME:-$work/runtime}" "$work/image" >"$work/whole"
  chmod +x "$work/whole"
  (cd "$work" && ./whole --appimage-extract >/dev/null && diff -rq "$tree" squashfs-root >&2) ||
    die "The extracted AppImage differs from the packaged files. Fix the errors listed above."
  mv "$work/whole" "$file"
  publish "$file"
}

package_macos() {
  local contents=$work/Holdfast.app/Contents opens=holdfast chip=arm64
  mkdir -p "$contents/MacOS" "$contents/Resources"
  if [ "$(uname -s)" = Darwin ]; then
    CGO_LDFLAGS="-framework UniformTypeIdentifiers" build_desktop
    cp "$bin/holdfast-desktop" "$contents/MacOS/holdfast"
    chip=$arch
  else
    # The window needs Apple's compiler.
    build_frontend
    CGO_ENABLED=0 GOOS=darwin GOARCH=$chip go build -ldflags "-s -w -X main.version=$stamp" -o "$contents/MacOS/holdfast" .
    opens=in-browser
    install -m 755 build/darwin/in-browser "$contents/MacOS"
  fi
  write_licence_notices "$contents/Resources" "$contents/MacOS/holdfast"
  cp -R build/darwin/iconfile.icns build/darwin/de.lproj "$contents/Resources"
  sed -E "s/\{\{.Info.ProductVersion\}\}/$version/; s/\{\{.OutputFilename\}\}/$opens/; s/\{\{[^}]*\}\}/Holdfast/" build/darwin/Info.plist >"$contents/Info.plist"
  sign_for_macos "$work/Holdfast.app"
  tar -C "$work" -czf "$bin/holdfast-$version-macos-$chip.tar.gz" Holdfast.app
  publish "$bin/holdfast-$version-macos-$chip.tar.gz"
}

if [ $# -eq 0 ] && on_linux; then
  set -- windows msi linux node oci appimage macos
elif [ $# -eq 0 ]; then
  set -- macos
fi
for target in "$@"; do
  case $target in
    windows | msi | linux | node | oci | appimage | macos) "package_$target" ;;
    *) die "Unknown package target “$target”. Choose from: windows msi linux node oci appimage macos" ;;
  esac
done
