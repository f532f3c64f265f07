// Package release decides which releases of Holdfast this one syncs with. A device of an outdated release keeps its data, its certificate
// and its unsynced edits, and syncs again once it is upgraded.
package release

import (
	"golang.org/x/mod/semver"

	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
)

const (
	// Oldest is the oldest release that syncs with this one.
	Oldest = "0.4"
	// first is the only release that states no version.
	first = "0.1.0"
)

// Outdated is the code of the errors and health checks about a device of a release before Oldest.
const Outdated fault.Code = "outdated_device"

// IsOutdated reports whether a version belongs to a release before Oldest. A development build has no version number, and is not outdated.
func IsOutdated(version string) bool {
	return semver.IsValid("v"+version) && semver.Compare("v"+version, "v"+Oldest+".0-0") < 0
}

// OfPeer returns the version to judge a peer by. Neither the first release nor a development build states one, so they are told apart by
// isCurrent: whether the peer's card has the parts that every program since Oldest sends.
func OfPeer(stated string, isCurrent bool) string {
	if isCurrent || IsOutdated(stated) {
		return stated
	}
	return first
}

// UpgradeMessage asks for the upgrade of the named devices.
func UpgradeMessage(devices ...string) i18n.Text {
	return i18n.T(
		"release.upgradeDevices",
		"Upgrade Holdfast on {{.devices}}. Versions before {{.oldest}} do not sync with this one. Unsynced work is kept, and is synced after the upgrade.",
		"devices", i18n.And(i18n.Each(i18n.Verbatim, devices)...), "oldest", Oldest,
	)
}

// Refusal returns the error with which op refuses an outdated device.
func Refusal(op, device string) error { return fault.New(Outdated, op, UpgradeMessage(device)) }
