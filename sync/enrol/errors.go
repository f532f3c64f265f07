package enrol

import (
	"time"

	"holdfast/backend/core/fault"
	"holdfast/backend/core/limit"
)

// Codes of this package.
const (
	NotAnInvite        fault.Code = "not_an_invite"       // the text is something else
	InviteDamaged      fault.Code = "invite_damaged"      // mistyped or cut off
	InviteUnknown      fault.Code = "invite_unknown"      // never issued here, withdrawn, or its secret is wrong
	InviteExpired      fault.Code = "invite_expired"      // it has expired
	InviteUsed         fault.Code = "invite_used"         // it admitted another device
	PersonKnown        fault.Code = "person_known"        // somebody with a name like this is known already; the invite stays unused
	NotEnrolled        fault.Code = "not_enrolled"        // no certificate of this cluster's authority
	OtherCluster       fault.Code = "other_cluster"       // a Holdfast device of another cluster
	WrongAuthority     fault.Code = "wrong_authority"     // the device that answered is not of the invite's cluster
	DeviceRevoked      fault.Code = "device_revoked"      // the device was revoked
	PersonInactive     fault.Code = "person_inactive"     // the device's person is inactive
	WipeAsked          fault.Code = "wipe_asked"          // the device was revoked and must wipe its data
	CertificateExpired fault.Code = "certificate_expired" // renew it at a node
	DeviceKeySealed    fault.Code = "device_key_sealed"   // the device's key is encrypted with another key than that of its data folder
)

const displayTimeLayout = "2 January 2006, 15:04 UTC"

// formatTime formats a time in UTC for an error message.
func formatTime(t time.Time) string { return t.UTC().Format(displayTimeLayout) }

// CompareClocks returns fault.ClockSkewed if two clocks differ by more than limit.ClockSkewMax. Only a person can tell which is wrong,
// so the message states both.
func CompareClocks(mine, theirs time.Time) error {
	if apart := theirs.Sub(mine).Abs(); apart <= limit.ClockSkewMax {
		return nil
	}
	return fault.Newf(fault.ClockSkewed, "enrol.CompareClocks",
		"This device's clock says %s, the other side's says %s. Set the wrong one right, then try again; nothing was lost.",
		formatTime(mine), formatTime(theirs))
}
