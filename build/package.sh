#!/usr/bin/env bash
# Makes what people install, in build/bin. ./build/package.sh [windows] [linux] [appimage] [macos]; without arguments, all.
#   windows   holdfast.exe with its window, holdfast-console.exe for the command line, and an installer for both.
#             HOLDFAST_WEBVIEW2 names Microsoft's Evergreen Standalone Installer, which it then brings along
#   linux     a Debian package and a .tar.gz with the window; the static program beside them
#   appimage  the program with WebKitGTK. HOLDFAST_APPIMAGE_RUNTIME names the runtime of github.com/AppImage/type2-runtime,
#             to take the place of Holdfast's own (build/tools/appimage)
#   macos     Holdfast.app. Built on a Mac it has the window; elsewhere it opens the interface in the browser
set -euo pipefail
. "$(dirname "${BASH_SOURCE[0]}")/machine.sh"
. build/linux/packages.sh
need_languages
stamp=$(version)
version=${stamp%+*}
arch=$(go env GOARCH)
work=$(mktemp -d)
trap 'rm -rf "$work" "$top"/rsrc_windows_*.syso' EXIT

package_windows() {
  interface_build
  go -C build/tools build -o "$bin/go-winres" github.com/tc-hib/go-winres
  # The resources stand beside main.go while it is compiled, because that is where Go looks for them.
  "$bin/go-winres" make --in build/windows/winres.json --out "$top/rsrc" --arch amd64 \
    --file-version "$version.0" --product-version "$version.0"
  local build=(env CGO_ENABLED=0 GOOS=windows GOARCH=amd64 go build -trimpath -tags "desktop,production")
  "${build[@]}" -ldflags "-s -w -H windowsgui -X main.version=$stamp" -o "$bin/holdfast.exe" .
  "${build[@]}" -ldflags "-s -w -X main.version=$stamp" -o "$bin/holdfast-console.exe" .
  rm -f "$top"/rsrc_windows_*.syso
  say "$bin/holdfast.exe, $bin/holdfast-console.exe"
  licence_notices "$work/windows" "$bin/holdfast.exe" "$bin/holdfast-console.exe"
  need_packages setup
  local runtime=()
  if [ -n "${HOLDFAST_WEBVIEW2:-}" ]; then
    runtime=(-DWEBVIEW2="$HOLDFAST_WEBVIEW2")
  else
    say "The installer does not bring WebView2: HOLDFAST_WEBVIEW2 names no file."
  fi
  makensis -V2 -INPUTCHARSET UTF8 -DVERSION="$version" -DPROGRAM="$bin/holdfast.exe" -DCONSOLE="$bin/holdfast-console.exe" "${runtime[@]}" \
    -DNOTICES="$work/windows/third-party-licences.txt" -DOUTPUT="$bin/holdfast-$version-setup.exe" build/windows/installer/holdfast.nsi >&2
  say "$bin/holdfast-$version-setup.exe"
}

package_linux() {
  need_packages compile window
  program_static -trimpath
  program_desktop -trimpath
  linux_tree "$bin/holdfast-desktop" "$work/linux"
  tar -C "$work/linux/usr" --owner=0 --group=0 -czf "$bin/holdfast-$version-linux-$arch.tar.gz" .
  say "$bin/holdfast-$version-linux-$arch.tar.gz"
  if has dpkg-deb; then
    debian_package "$work/linux" "$version" "$bin/holdfast_${version}_$arch.deb"
  else
    say "No Debian package: dpkg-deb is missing."
  fi
}

package_appimage() {
  need_packages compile window appimage
  program_desktop -trimpath
  local tree=$work/Holdfast file=$bin/Holdfast-$version-$arch.AppImage
  if [ -n "${HOLDFAST_APPIMAGE_RUNTIME:-}" ]; then
    [ -f "$HOLDFAST_APPIMAGE_RUNTIME" ] || die "HOLDFAST_APPIMAGE_RUNTIME names no file. Mend it, or unset it to get Holdfast's own runtime."
    linux_tree "$bin/holdfast-desktop" "$tree"
  else
    own_runtime "$work/runtime" # for its licences; it is linked again when the image is known
    linux_tree "$bin/holdfast-desktop" "$tree" "$work/runtime"
  fi
  bring_webkit "$tree"
  mksquashfs "$tree" "$work/image" -comp zstd -all-root -no-xattrs -quiet -no-progress
  [ -n "${HOLDFAST_APPIMAGE_RUNTIME:-}" ] || own_runtime "$work/runtime" "$(sha256sum <"$work/image" | cut -d' ' -f1)"
  cat "${HOLDFAST_APPIMAGE_RUNTIME:-$work/runtime}" "$work/image" >"$work/whole"
  chmod +x "$work/whole"
  (cd "$work" && ./whole --appimage-extract >/dev/null && diff -rq "$tree" squashfs-root >&2) ||
    die "The AppImage does not unpack to what was packed. Mend what is named above."
  mv "$work/whole" "$file"
  say "$file"
}

package_macos() {
  local contents=$work/Holdfast.app/Contents opens=holdfast chip=arm64
  mkdir -p "$contents/MacOS" "$contents/Resources"
  if [ "$(uname -s)" = Darwin ]; then
    CGO_LDFLAGS="-framework UniformTypeIdentifiers" program_desktop -trimpath
    cp "$bin/holdfast-desktop" "$contents/MacOS/holdfast"
    chip=$arch
  else
    # The window needs Apple's compiler.
    interface_build
    CGO_ENABLED=0 GOOS=darwin GOARCH=$chip go build -trimpath -ldflags "-s -w -X main.version=$stamp" -o "$contents/MacOS/holdfast" .
    opens=in-browser
    install -m 755 build/darwin/in-browser "$contents/MacOS"
  fi
  licence_notices "$contents/Resources" "$contents/MacOS/holdfast"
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
    *) die "There is no package for “$target”. These are: windows linux appimage macos" ;;
  esac
done
