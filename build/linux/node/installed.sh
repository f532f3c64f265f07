#!/usr/bin/env bash
# End-to-end test of the server package, in a temporary root and without a running systemd. It installs the package, starts the unit's
# command as the service's user, runs commands as root, and purges the package. Usage: ./build/linux/node/installed.sh PROGRAM NOTICES
set -euo pipefail
program=$(realpath "$1")
notices=$(realpath "$2")
. "$(dirname "${BASH_SOURCE[0]}")/../../machine.sh"
. build/linux/packages.sh

if [ "$(id -u)" -ne 0 ] || ! has systemd-sysusers; then
  echo "the server package, whose test needs root and systemd's tools" | tee -a "${HOLDFAST_TEST_NOTES:-/dev/null}"
  exit 0
fi

work=$(mktemp -d)
root=$work/system
node=

clean_up() {
  [ $? -eq 0 ] || tail -n 20 "$work"/*.log
  [ -z "$node" ] || { kill "$node" && wait "$node"; } 2>/dev/null || true
  rm -rf "$work"
}
trap clean_up EXIT

dpkg_in_root() {
  PATH=$PATH:/usr/sbin:/sbin dpkg --root="$root" --force-depends,script-chrootless,unsafe-io --log=/dev/null "$@" \
    >>"$work/dpkg.log" 2>&1
}

install -d -m 755 "$work" "$root/var/lib/dpkg"
build_node_package "$program" "$notices" "$work/tree" 0 "$work/node.deb" -Znone
dpkg_in_root --install "$work/node.deb"
[ ! -e "$root/etc/systemd" ] || die "Installing the server package must not enable the service."
IFS=: read -r _ _ uid gid _ < <(grep '^holdfast:' "$root/etc/passwd")
[ "$(stat -c %a:%g "$root/etc/holdfast")" = "750:$gid" ] || die "Only root and the service may read the settings."

export HOLDFAST_LANGUAGE=en HOLDFAST_NODE_SETTINGS=$root/etc/holdfast/node.yaml HOLDFAST_NODE_DATA=$root/var/lib/holdfast
export HOLDFAST_NODE_MARKER_FILE=$root/var/backups/holdfast/node.cluster
sed -i -E 's/^#(bootstrap|cluster|site):/\1:/; s/^listen:.*/listen: 127.0.0.1:0/' "$HOLDFAST_NODE_SETTINGS"
read -ra start < <(sed -n "s|^ExecStart=| |; T; s| /| $root/|gp" "$root/lib/systemd/system/holdfast.service")
setpriv --reuid="$uid" --regid="$gid" --clear-groups --no-new-privs "${start[@]}" >"$work/journal.log" 2>&1 &
node=$!
until grep -qs "Holdfast is ready" "$work/journal.log"; do
  kill -0 "$node" && [ $SECONDS -lt 180 ] || die "The node did not start."
  sleep 0.2
done
key=$("$root/usr/bin/holdfast" service secrets --json | jq -er .recoveryKey)
! grep -F -e "$key" -e token= "$work/journal.log" || die "The node's output must contain no secret."
kill "$node"
wait "$node"
node=
[ -e "$HOLDFAST_NODE_MARKER_FILE" ] || die "The service must record its cluster outside the data folder."
echo "the service creates a cluster and keeps its recovery key out of the journal"

"$root/usr/bin/holdfast" status >"$work/status.log"
[ -z "$(find "$HOLDFAST_NODE_DATA" ! -uid "$uid")" ] || die "A command of root must not leave root's files in the service's data folder."
echo "root's commands run as the service's user"

dpkg_in_root --purge holdfast-node
[ ! -e "$HOLDFAST_NODE_SETTINGS" ] && [ -d "$HOLDFAST_NODE_DATA/store" ] || die "A purge must delete the settings and keep the data."
echo "purging the server package keeps the data"
