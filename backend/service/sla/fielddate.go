package sla

import (
	"time"

	"holdfast/backend/engine/record"
)

// FieldDate gives the day that a field names; zero where it is empty.
func FieldDate(state *record.State, field string, zone *time.Location) Date {
	value := state.Shown(field)
	if len(value) == 0 {
		return Date{}
	}
	return DateMeant(value.AsInstant().Time(), zone)
}
