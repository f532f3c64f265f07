package enrol

import (
	"time"

	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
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

var noRandomMessage = i18n.T(
	"enrol.noRandom", "The system's random number generator failed, so no key, certificate or invitation could be created.",
)

// refusalMessages holds the message for each code that has only one meaning when another device refuses this one.
var refusalMessages = map[fault.Code]i18n.Text{
	InviteUnknown: i18n.T("enrol.inviteUnknown", "This invitation is not known here, or it was withdrawn. Ask for a new one."),
	InviteExpired: i18n.T("enrol.inviteExpired", "This invitation has expired. Ask for a new one."),
	InviteUsed: i18n.T(
		"enrol.inviteUsed", "This invitation was used by another device. Each invitation is valid for one device; ask for a new one.",
	),
	DeviceRevoked:  i18n.T("enrol.revoked", "This device has been revoked. Your work is still saved on it. Contact an administrator."),
	WipeAsked:      i18n.T("enrol.wipeAsked", "This device has been revoked, and its data is to be erased."),
	PersonInactive: i18n.T("enrol.personInactive", "The user of this device is inactive. Contact an administrator."),
	CertificateExpired: i18n.T(
		"enrol.certificateExpired",
		"This device's certificate has expired. It is renewed as soon as the device reaches a node; your work is still saved.",
	),
}

// RefusalMessage returns the message for a refusal that another device sent as a code and an English sentence. It is a translatable local
// message if the code has only one meaning, and otherwise the sentence.
func RefusalMessage(code fault.Code, sentence string) i18n.Text {
	if message, known := refusalMessages[code]; known {
		return message
	}
	return i18n.Verbatim(sentence)
}

// formatTime formats a time in UTC for an error message.
func formatTime(t time.Time) i18n.Text { return i18n.T("enrol.utcTime", "{{.at}} UTC", "at", t.UTC()) }

// CompareClocks returns fault.ClockSkewed if two clocks differ by more than limit.ClockSkewMax. Only a person can tell which is wrong,
// so the message states both.
func CompareClocks(mine, theirs time.Time) error {
	if apart := theirs.Sub(mine).Abs(); apart <= limit.ClockSkewMax {
		return nil
	}
	return fault.New(fault.ClockSkewed, "enrol.CompareClocks",
		i18n.T(
			"enrol.clocksDiffer",
			"This device's clock says {{.mine}}, but the other device's says {{.theirs}}. Correct the wrong clock, then try again. No data was lost.",
			"mine", formatTime(mine), "theirs", formatTime(theirs),
		))
}
