package desk

import (
	"slices"

	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/record"
)

// ActionFound is the action of the edit that founds a cluster.
const ActionFound = "found"

// ActionAdmit is the action of an edit that enrols a new device.
const ActionAdmit = "admit"

// ReasonInvalidAdmission is the code of an edit that records an admission without a node and does not match its certificate.
const ReasonInvalidAdmission fault.Code = "invalid_admission"

// InvalidAdmissionRefusal returns the reason for refusing an edit that forges or alters the fields which record how a device was admitted.
func InvalidAdmissionRefusal() *record.Reason {
	return record.NewReason(
		ReasonInvalidAdmission,
		i18n.T("desk.invalidAdmission", "The admission of a device cannot be edited or entered by hand. Invite the device instead."), nil,
	)
}

// writesAdmissionEvidence reports whether a mutation writes a device's grant to admit spare laptops, or a field that records how a device
// was admitted. No role allows that.
func writesAdmissionEvidence(m record.Mutation) bool {
	return identity.IsAdmissionEvidence(m.Field) ||
		slices.ContainsFunc(m.With, func(p record.Pair) bool { return identity.IsAdmissionEvidence(p.Field) })
}

// IsNode reports whether a device is enrolled as a node.
func IsNode(r record.Reader, id record.DeviceID) bool {
	device, err := r.Committed(identity.DeviceRecord(id))
	return err == nil && device != nil && device.Text(identity.FieldRole) == identity.RoleNode
}

// refuseChosenSignInCode refuses an ordinary edit that writes a sign-in code. With one, a passer-by or an API token could set the PIN of
// the person in whose name they act.
func refuseChosenSignInCode(mutations []record.Mutation) error {
	if !slices.ContainsFunc(mutations, func(m record.Mutation) bool { return m.Writes(identity.FieldSignInCodes) }) {
		return nil
	}
	return fault.New(fault.Forbidden, "desk.Change", i18n.T(
		"desk.signInCodeEdited", "Sign-in codes cannot be edited. Create a new one in the device's list of users.",
	))
}
