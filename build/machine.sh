# shellcheck shell=bash
# Functions that check prerequisites and build the parts of the program. The other scripts source this file.

top=$(cd "$(dirname "${BASH_SOURCE[0]}")/.." && pwd)
bin=$top/build/bin
out=$top/build/out
cd "$top" || exit 1

# All scripts compile with the same flags, so that they share Go's cache. With -trimpath, a new clone or worktree shares it too. Debugging
# information would add a fifth to the build. VCS stamping fails unless git trusts the directory, which it often does not in a container.
export GOFLAGS="${GOFLAGS:+$GOFLAGS }-buildvcs=false -trimpath -gcflags=all=-dwarf=false"

on_linux() { [ "$(uname -s)" = Linux ]; }
desktop_tags=desktop,production
on_linux && desktop_tags=$desktop_tags,webkit2_41

# has_display: succeeds if a window can be opened. Systems other than Linux always have a display.
has_display() { ! on_linux || [ -n "${DISPLAY:-}${WAYLAND_DISPLAY:-}" ]; }

say() { printf '%s\n' "$*" >&2; }
die() { say "$*"; exit 1; }

# has COMMAND: succeeds if the command is installed.
has() { command -v "$1" >/dev/null 2>&1; }

# require_toolchains: exits unless recent versions of Go and Node are installed. No script installs them, because their versions matter.
require_toolchains() {
  local needed found install_go install_node="Install Node 26 or newer, with npm: https://nodejs.org"
  needed=$(awk '$1 == "go" { print $2 }' go.mod)
  install_go="Install Go $needed or newer: https://go.dev/doc/install"
  has go || die "Go is missing. $install_go"
  # Inside the module, an older Go downloads the needed version if it can.
  found=$({ go version 2>/dev/null || (cd / && GOTOOLCHAIN=local go version); } | sed -E 's/^[^0-9]*([0-9.]+).*/\1/')
  printf '%s\n' "$needed" "$found" | sort -CV || die "Go $found is too old. $install_go"
  has node || die "Node is missing. $install_node"
  has npm || die "npm is missing. $install_node"
  node -e 'process.exit(parseInt(process.versions.node) >= 26 ? 0 : 1)' || die "Node $(node --version) is too old. $install_node"
}

# can_open_window: succeeds if there is a display, and the libraries for the window are installed.
can_open_window() { has_display && { ! on_linux || [ -z "$(missing_packages compile window)" ]; }; }

# choose_cgo: turns cgo on only where the window needs it. Nearly every package is compiled again when that setting changes.
choose_cgo() {
  export CGO_ENABLED=0
  ! can_open_window || CGO_ENABLED=1
}

# missing_packages GROUP…: prints the Debian packages that are missing. The groups are compile, window, look, browse, webkit, hosts,
# scripts, servers, peers, install, setup, msi, wine, authenticode, image and appimage.
missing_packages() {
  local what
  for what in "$@"; do
    case $what in
      compile)
        has gcc || echo gcc
        [ -e /usr/include/stdio.h ] || echo libc6-dev
        ;;
      window)
        has pkg-config || echo pkg-config
        pkg-config --exists gtk+-3.0 2>/dev/null || echo libgtk-3-dev
        pkg-config --exists webkit2gtk-4.1 2>/dev/null || echo libwebkit2gtk-4.1-dev
        ;;
      look)
        has Xvfb || echo xvfb
        has import || echo imagemagick
        [ -n "$(fc-list 2>/dev/null)" ] || echo fontconfig fonts-dejavu-core
        ;;
      webkit)
        has WebKitWebDriver || echo webkit2gtk-driver
        has xvfb-run && has xauth || echo xvfb xauth
        ;;
      hosts)
        on_linux || continue
        has ip && has tc || echo iproute2
        has unshare && has nsenter && has setpriv || echo util-linux
        ;;
      scripts)
        has curl || echo curl
        has jq || echo jq
        has openssl || echo openssl
        has git || echo git
        has python3 || echo python3
        has sqlite3 || echo sqlite3
        ;;
      proxies)
        [ -e /usr/sbin/squid ] || echo squid
        [ -e /usr/sbin/nginx ] || echo nginx
        has openssl || echo openssl
        ;;
      servers)
        [ -e /usr/lib/dovecot/imap ] || echo dovecot-imapd
        [ -e /usr/bin/fusioninventory-agent ] || echo fusioninventory-agent
        [ -e /usr/bin/ocsinventory-agent ] || echo ocsinventory-agent
        [ -e /usr/sbin/snmpd ] || echo snmpd
        has pdftotext || echo poppler-utils
        [ -e /usr/share/fonts/truetype/wqy/wqy-zenhei.ttc ] || echo fonts-wqy-zenhei
        has pebble || echo pebble
        has promtool || echo prometheus
        has snmpsimd || echo snmpsim
        [ -e /usr/sbin/slapd ] || echo slapd
        /usr/bin/python3 -c 'import aiosmtpd' 2>/dev/null || echo python3-aiosmtpd
        /usr/bin/python3 -c 'import olefile' 2>/dev/null || echo python3-olefile
        ;;
      domain)
        on_linux || continue
        [ -e /usr/sbin/samba ] || echo samba-ad-dc samba-ad-provision
        ;;
      install)
        has xdotool || echo xdotool
        has xclip || echo xclip
        has gio || echo libglib2.0-bin
        has update-desktop-database || echo desktop-file-utils
        has update-mime-database || echo shared-mime-info
        has setpriv || echo util-linux
        ;;
      setup)
        has makensis || echo nsis
        ;;
      msi)
        has wixl || echo wixl
        has msibuild || echo msitools
        ;;
      wine)
        has debootstrap || echo debootstrap
        ;;
      authenticode)
        has osslsigncode || echo osslsigncode
        ;;
      image)
        has jq || echo jq
        [ -d /usr/share/ca-certificates/mozilla ] || echo ca-certificates
        ;;
      appimage)
        has patchelf || echo patchelf
        has mksquashfs || echo squashfs-tools
        ;;
      peers)
        has sqlite3 || echo sqlite3
        has fossil || echo fossil
        ;;
      browse)
        # Another Chromium will do only where the headless shell cannot be installed, or if the variable names it.
        if has apt-get && [ -z "${HOLDFAST_CHROMIUM:-}" ]; then has chromium-headless-shell; else chromium_path >/dev/null; fi ||
          echo chromium-headless-shell
        [ -n "$(fc-list 2>/dev/null)" ] || echo fontconfig fonts-dejavu-core
        ;;
    esac
  done | tr ' ' '\n' | sort -u
}

# require_packages GROUP…: installs the packages that missing_packages prints, or explains how to install them.
require_packages() {
  local packages service sudo=
  mapfile -t packages < <(missing_packages "$@")
  [ "${#packages[@]}" -eq 0 ] && return 0
  local command="apt-get install -y --no-install-recommends ${packages[*]}"
  has apt-get || die "Missing packages (Debian names): ${packages[*]}. Install them with your package manager and run the script again."
  if [ "$(id -u)" -ne 0 ]; then
    has sudo && sudo -n true 2>/dev/null || die "Missing packages: ${packages[*]}. Install them with this command and run the script again:
  sudo $command"
    sudo=sudo
  fi
  say "Installing Debian packages: ${packages[*]}"
  export DEBIAN_FRONTEND=noninteractive
  $sudo apt-get update -qq >&2 && $sudo $command -qq >&2 || die "Installation failed. Install these packages manually and run the script again: ${packages[*]}"
  # Debian starts the servers that it installs. The tests start their own, on loopback.
  for service in dovecot fusioninventory-agent nginx prometheus slapd snmpd squid; do
    [[ ${packages[*]} != *$service* ]] || $sudo systemctl disable --now "$service" 2>/dev/null || $sudo invoke-rc.d "$service" stop >&2 || true
  done
  for service in smbd nmbd winbind samba-ad-dc; do
    [[ ${packages[*]} != *samba* ]] || $sudo systemctl disable --now "$service" 2>/dev/null || $sudo invoke-rc.d "$service" stop >&2 || true
  done
  mapfile -t packages < <(missing_packages "$@")
  [ "${#packages[@]}" -eq 0 ] || die "These packages are still missing after installation: ${packages[*]}"
}

# provide_from_conda_forge PROGRAM: puts a program on the PATH if micromamba can install it. Debian 12 has no actionlint, and its rclone
# has no S3 server. The check that lacks its program is reported as NOT CHECKED.
provide_from_conda_forge() {
  local prefix=${XDG_CACHE_HOME:-$HOME/.cache}/holdfast-tests/$1
  [ -x "$prefix/bin/$1" ] || ! has micromamba || micromamba create -q -y -p "$prefix" --override-channels -c conda-forge "$1" >&2
  [ ! -x "$prefix/bin/$1" ] || PATH=$prefix/bin:$PATH
}

# chromium_path: prints the path of the browser that the journeys use. The headless shell needs a third less processor time.
chromium_path() {
  local name
  for name in "${HOLDFAST_CHROMIUM:-}" chromium-headless-shell chromium chromium-browser google-chrome; do
    [ -n "$name" ] && command -v "$name" && return 0
  done
  return 1
}

# install_frontend_modules: installs the npm packages from the lock file, unless they are up to date.
install_frontend_modules() {
  local lock stamp=frontend/node_modules/.holdfast-lock
  lock=$(sha256sum <frontend/package-lock.json) || return 1
  [ -e "$stamp" ] && [ "$(cat "$stamp")" = "$lock" ] && return 0
  (cd frontend && npm ci --no-audit --no-fund) || return 1
  printf '%s\n' "$lock" >"$stamp"
}

# build_frontend: builds frontend/dist if any source or translation is newer than it.
build_frontend() {
  local page=frontend/dist/index.html
  install_frontend_modules || return 1
  if [ -e "$page" ] && [ -e frontend/node_modules/.holdfast-bundled ] &&
    [ -z "$(find frontend build/locales -path frontend/node_modules -prune -o -path frontend/dist -prune -o -type f -newer "$page" -print -quit)" ]; then
    return 0
  fi
  (cd frontend && npm run --silent build)
}

# version: prints the version that the program reports: the version in wails.json, followed by the commit.
version() {
  local commit
  commit=$(git rev-parse --short HEAD 2>/dev/null) || commit=unknown
  printf '%s+%s' "$(node -p 'require("./wails.json").info.productVersion')" "$commit"
}

# write_licence_notices FOLDER PROGRAM…: writes FOLDER/third-party-licences.txt for the programs and their embedded frontend.
# All paths must be absolute.
write_licence_notices() {
  mkdir -p "$1" && go -C build/tools run ./notices -root "$top" -o "$1/third-party-licences.txt" "${@:2}"
}

# build_go NAME FLAGS…: builds the program as build/bin/NAME. At the default GOGC, the compiler spends a sixth of its time collecting garbage.
build_go() { build_frontend && GOGC=300 go build "${@:2}" -ldflags "-s -w -X main.version=$(version)" -o "$bin/$1" .; }

# build_program builds the program without a window, build_static also without cgo, and build_desktop with its native window.
build_program() { build_go holdfast; }
build_static() { CGO_ENABLED=0 build_program; }
build_desktop() { CGO_ENABLED=1 build_go holdfast-desktop -tags "$desktop_tags"; }
