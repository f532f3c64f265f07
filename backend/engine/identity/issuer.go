package identity

import (
	"holdfast/backend/core/clock"
	"holdfast/backend/engine/record"
)

const (
	// FieldWasInactive is set on a person by every edit that deactivates or reactivates them. What matters is the time of that edit.
	FieldWasInactive = "was_inactive"
	// FieldInvitedBy is who created the invitation with which a device joined, or has adopted the device since.
	FieldInvitedBy = "invited_by"
	// FieldUseTracked is set by the edit that issues a token if the nodes will record the token's first use.
	FieldUseTracked = "use_tracked"
)

// UseTrackedField defines FieldUseTracked for a kind that holds a token.
func UseTrackedField() record.Definition {
	return record.Definition{Name: FieldUseTracked, Label: "Use is tracked", Rule: record.RuleRegister, Type: record.TypeFlag, Hidden: true}
}

// HasLeftSince reports whether a person, who may be nil, is inactive or has been since a time. What they issued then is revoked unless it
// is in use.
func HasLeftSince(person *record.State, issued clock.Stamp) bool {
	return person != nil && (!IsActive(person) || issued < person.Origin(FieldWasInactive).At)
}
