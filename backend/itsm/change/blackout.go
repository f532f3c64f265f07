package change

import (
	"time"

	"holdfast/backend/core/i18n"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
)

// ScheduleOf returns the times, implementer, assets and emergency flag of a change, for conflict detection. The assets and services come
// from the saved state; the rest comes from value, which may return unsaved field values.
func ScheduleOf(state *record.State, value func(field string) record.Value) *Planned {
	instant := func(field string) time.Time {
		if at := value(field).AsInstant(); at != 0 {
			return at.Time()
		}
		return time.Time{}
	}
	return &Planned{
		ID: state.ID, Start: instant(trait.FieldStart), End: instant(trait.FieldEnd), Implementer: value(FieldImplementer).AsRef(),
		Emergency: IsEmergency(value), Assets: state.Refs(FieldAssets), Services: state.Refs(FieldServices), Site: state.Space.Site(),
	}
}

// BlockingBlackout returns the label of a blackout that forbids a change, and how long the change overlaps all such blackouts. The
// overlap is zero if none does. Blackouts do not block emergency changes.
func BlockingBlackout(planned *Planned, windows []Window) (label string, overlap time.Duration) {
	if !planned.hasDates() {
		return "", 0
	}
	for i := range windows {
		for _, conflict := range windows[i].blackoutConflicts(planned) {
			if conflict.Blocks() {
				label, overlap = conflict.Label, overlap+conflict.Time
			}
		}
	}
	return label, overlap
}

// BlackoutRefusal explains why a change cannot take place during a blackout.
func BlackoutRefusal(label string) i18n.Text {
	return i18n.T(
		"change.freezeRefusal", "Only emergency changes are allowed during the change freeze “{{.freeze}}”. Choose another time.", "freeze",
		label,
	)
}
