#!/usr/bin/env bash
# Does what somebody does with the Debian package, in a folder and on a display of their own: installs it, starts Holdfast from its menu entry, logs a
# ticket by keyboard, follows a link to it, and removes the package and the data.
# ./build/linux/installed.sh PROGRAM; root does it as the user nobody.
set -euo pipefail
program=$(realpath "$1")
. "$(dirname "${BASH_SOURCE[0]}")/../machine.sh"
. build/linux/packages.sh

work=$(mktemp -d)
root=$work/root
home=$work/home
display=
window_pid=

end_process() { kill "$1" 2>/dev/null && timeout 20 tail --pid="$1" -s 0.1 -f /dev/null; }

leave() {
  local status=$?
  [ $status -eq 0 ] || [ -z "${DISPLAY:-}" ] || import -window root "$out/installed.png" || true
  [ $status -eq 0 ] || tail -n 20 "$work/said" || true
  for pid in $window_pid $display; do
    end_process "$pid" || true
  done
  rm -rf "$work"
}
unset DISPLAY
trap leave EXIT

# person COMMAND…: runs it as an ordinary user, who has the package's folder before the system's.
person() {
  local become=()
  [ "$(id -u)" -ne 0 ] || become=(setpriv --reuid=nobody --regid=nogroup --clear-groups)
  "${become[@]}" env -i -C "$home" HOME="$home" PATH="$root/usr/bin:/usr/bin:/bin" XDG_DATA_DIRS="$root/usr/share:/usr/share" DISPLAY="${DISPLAY:-}" \
    LANG=C.UTF-8 DBUS_SESSION_BUS_ADDRESS=disabled: NO_AT_BRIDGE=1 GIO_USE_VFS=local GSETTINGS_BACKEND=memory LIBGL_ALWAYS_SOFTWARE=1 \
    HOLDFAST_TEST_STAGE="${HOLDFAST_TEST_STAGE:-}" "$@"
}

# await WHAT COMMAND…: until the command succeeds, for a minute at most.
await() {
  local end=$((SECONDS + 60))
  until "${@:2}" >/dev/null 2>&1; do
    [ $SECONDS -lt $end ] || die "Waited in vain until $1."
    sleep 0.2
  done
  echo "$1"
}

titled() { xdotool search --onlyvisible --name "$1"; }
in_root() { PATH=$PATH:/usr/sbin:/sbin dpkg --root="$root" --force-not-root,depends,script-chrootless --log=/dev/null "$@" >>"$work/said" 2>&1; }

# press_until TITLE KEY: a key that comes before the page listens is lost, so it is pressed again.
press_until() {
  titled "$1" && return
  xdotool key "$2"
  sleep 2
  titled "$1"
}

mkdir -p "$out" "$home" "$root/var/lib/dpkg"
linux_tree "$program" "$work/tree"
debian_package "$work/tree" 0 "$work/holdfast.deb" -Znone
in_root --install "$work/holdfast.deb"
desktop-file-validate "$root/usr/share/applications/holdfast.desktop"
for named in '^github.com/dgraph-io/badger/v4 v' '^github.com/hashicorp/raft v' '^github.com/wailsapp/wails/v2 v' '^react [0-9]' \
  '^@fontsource-variable/inter [0-9]' '^--- LICENSE-DejaVu' '^--- pdfium/pdfium' '^--- zxing/zxing-cpp'; do
  grep -q -- "$named" "$root/usr/share/doc/holdfast/third-party-licences.txt" || die "The package's licence notices have no line $named."
done
echo "the licences of others are there"
# On a computer, dpkg has the desktop's own packages do these two.
update-desktop-database "$root/usr/share/applications"
update-mime-database "$root/usr/share/mime" 2>/dev/null
chmod a+rx "$work" "$root"
[ "$(id -u)" -ne 0 ] || chown nobody "$home"

Xvfb -displayfd 3 -screen 0 1440x900x24 -nolisten tcp -noreset 3>"$work/display" 2>>"$work/said" &
display=$!
await "the display is there" test -s "$work/display"
DISPLAY=:$(cat "$work/display")
export DISPLAY

person holdfast init --site LYO --name Lyon --person "Ada Lovelace" --starter --recovery-key key >/dev/null
# The window listens where the program did last, and tests stay on loopback.
person holdfast serve --peers 127.0.0.1:0 --ready ready >>"$work/said" 2>&1 &
await "the site is started" test -s "$home/ready"
end_process "$(jq .pid "$home/ready")"
person gio launch "$root/usr/share/applications/holdfast.desktop" >>"$work/said" 2>&1
await "the menu entry opens the window" titled "My work"
window_pid=$(xdotool getwindowpid "$(titled "My work")")
xdotool windowfocus --sync "$(titled "My work")"

await "the key c opens the form" press_until "New incident" c
xdotool key ctrl+a # a c too many may stand in the title
xdotool type "Printer jams"
xdotool key ctrl+Return # leads to the caller, who is missing
sleep 1
xdotool type "Ada"
sleep 2
xdotool key Down Return ctrl+Return
await "the ticket is logged" person holdfast show INC-LYO-00001
person holdfast show INC-LYO-00001 | grep "Printer jams" >/dev/null || die "The ticket does not say what was typed."

person holdfast new incident title="Scanner is silent" caller="Ada Lovelace" channel=phone >/dev/null
await "the second ticket has its number" person holdfast show INC-LYO-00002
person gio open holdfast://INC-LYO-00002 >>"$work/said" 2>&1
await "a link shows its ticket" titled "Scanner is silent"

person holdfast remove-data --yes --lose-changes >>"$work/said" 2>&1 || true
grep -q "Quit it" "$work/said" || die "remove-data has to refuse while the window is open."
end_process "$window_pid"
window_pid=

cp "$root/usr/bin/holdfast" "$work/holdfast"
in_root --purge holdfast
[ ! -e "$root/usr/bin/holdfast" ] && [ -d "$home/.config/Holdfast/store" ] || die "Removing the package has to take the program and leave the data."
grep -q "holdfast remove-data" "$work/said" || die "Removing the package has to say how the data is removed."
echo "removing the package leaves the data"

person "$work/holdfast" remove-data --yes --lose-changes >>"$work/said" 2>&1
[ -z "$(find "$home" -mindepth 1 -iname holdfast)" ] || die "remove-data has to take all of Holdfast's folders."
echo "remove-data takes it"
