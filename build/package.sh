#!/usr/bin/env bash
# Builds the installable packages in build/bin. ./build/package.sh [windows] [linux] [appimage] [macos]; the default is all.
#   windows   holdfast.exe with its window, holdfast-console.exe for the command line, and an installer for both.
#             HOLDFAST_WEBVIEW2 names Microsoft's Evergreen Standalone Installer, which the installer then bundles
#   linux     a Debian package and a .tar.gz with the window, and the static program
#   appimage  the program with WebKitGTK. HOLDFAST_APPIMAGE_RUNTIME names the runtime of github.com/AppImage/type2-runtime,
#             which then replaces Holdfast's own (build/tools/appimage)
#   macos     Holdfast.app. Built on a Mac it has the window; elsewhere it opens the frontend in the browser
set -euo pipefail
. "$(dirname "${BASH_SOURCE[0]}")/machine.sh"
. build/linux/packages.sh
require_toolchains
stamp=$(version)
version=${stamp%+*}
arch=$(go env GOARCH)
work=$(mktemp -d)
trap 'rm -rf "$work" "$top"/rsrc_windows_*.syso' EXIT

package_windows() {
  build_frontend
  go -C build/tools build -o "$bin/go-winres" github.com/tc-hib/go-winres
  # Go links resource files only from the main package's directory, so they are placed beside main.go during the build.
  "$bin/go-winres" make --in build/windows/winres.json --out "$top/rsrc" --arch amd64 \
    --file-version "$version.0" --product-version "$version.0"
  local build=(env CGO_ENABLED=0 GOOS=windows GOARCH=amd64 go build -trimpath -tags "desktop,production")
  "${build[@]}" -ldflags "-s -w -H windowsgui -X main.version=$stamp" -o "$bin/holdfast.exe" .
  "${build[@]}" -ldflags "-s -w -X main.version=$stamp" -o "$bin/holdfast-console.exe" .
  rm -f "$top"/rsrc_windows_*.syso
  say "$bin/holdfast.exe, $bin/holdfast-console.exe"
  write_licence_notices "$work/windows" "$bin/holdfast.exe" "$bin/holdfast-console.exe"
  require_packages setup
  local runtime=()
  if [ -n "${HOLDFAST_WEBVIEW2:-}" ]; then
    runtime=(-DWEBVIEW2="$HOLDFAST_WEBVIEW2")
  else
    say "The installer will not include WebView2, because HOLDFAST_WEBVIEW2 is not set."
  fi
  makensis -V2 -INPUTCHARSET UTF8 -DVERSION="$version" -DPROGRAM="$bin/holdfast.exe" -DCONSOLE="$bin/holdfast-console.exe" "${runtime[@]}" \
    -DNOTICES="$work/windows/third-party-licences.txt" -DOUTPUT="$bin/holdfast-$version-setup.exe" build/windows/installer/holdfast.nsi >&2
  say "$bin/holdfast-$version-setup.exe"
}

package_linux() {
  require_packages compile window
  build_static -trimpath
  build_desktop -trimpath
  install_linux_tree "$bin/holdfast-desktop" "$work/linux"
  tar -C "$work/linux/usr" --owner=0 --group=0 -czf "$bin/holdfast-$version-linux-$arch.tar.gz" .
  say "$bin/holdfast-$version-linux-$arch.tar.gz"
  if has dpkg-deb; then
    build_debian_package "$work/linux" "$version" "$bin/holdfast_${version}_$arch.deb"
  else
    say "Skipping the Debian package, because dpkg-deb is not installed."
  fi
}

package_appimage() {
  require_packages compile window appimage
  build_desktop -trimpath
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
  say "$file"
}

package_macos() {
  local contents=$work/Holdfast.app/Contents opens=holdfast chip=arm64
  mkdir -p "$contents/MacOS" "$contents/Resources"
  if [ "$(uname -s)" = Darwin ]; then
    CGO_LDFLAGS="-framework UniformTypeIdentifiers" build_desktop -trimpath
    cp "$bin/holdfast-desktop" "$contents/MacOS/holdfast"
    chip=$arch
  else
    # The window needs Apple's compiler.
    build_frontend
    CGO_ENABLED=0 GOOS=darwin GOARCH=$chip go build -trimpath -ldflags "-s -w -X main.version=$stamp" -o "$contents/MacOS/holdfast" .
    opens=in-browser
    install -m 755 build/darwin/in-browser "$contents/MacOS"
  fi
  write_licence_notices "$contents/Resources" "$contents/MacOS/holdfast"
  cp build/darwin/iconfile.icns "$contents/Resources"
  sed -E "s/\{\{.Info.ProductVersion\}\}/$version/; s/\{\{.OutputFilename\}\}/$opens/; s/\{\{[^}]*\}\}/Holdfast/" build/darwin/Info.plist >"$contents/Info.plist"
  mkdir -p "$bin"
  tar -C "$work" -czf "$bin/holdfast-$version-macos-$chip.tar.gz" Holdfast.app
  say "$bin/holdfast-$version-macos-$chip.tar.gz"
}

if [ $# -eq 0 ] && on_linux; then
  set -- windows linux appimage macos
elif [ $# -eq 0 ]; then
  set -- macos
fi
for target in "$@"; do
  case $target in
    windows | linux | appimage | macos) "package_$target" ;;
    *) die "Unknown package target “$target”. Choose from: windows linux appimage macos" ;;
  esac
done
