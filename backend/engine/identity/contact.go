package identity

import (
	"slices"
	"time"

	"holdfast/backend/engine/record"
)

// How a person is reached when the office is not, and when they last said that this is right.
const (
	FieldEmergencyPhone = "emergency_phone"
	FieldConfirmedAt    = "contact_confirmed_at"
)

// confirmMonths has people confirm their numbers twice a year.
const confirmMonths = 6

// ContactStale reports whether a person has to confirm how they are reached.
func ContactStale(person *record.State, now time.Time) bool {
	return !person.Time(FieldConfirmedAt).AddDate(0, confirmMonths, 0).After(now)
}

// OwnContact reports whether mutations say nothing but how their author is reached. Everybody may do that.
func OwnContact(author record.ID, mutations []record.Mutation) bool {
	fields := []string{FieldEmergencyPhone, FieldConfirmedAt, FieldLanguage, FieldWishes}
	return len(mutations) > 0 && !slices.ContainsFunc(mutations, func(m record.Mutation) bool {
		return m.Record != author || m.Op != record.OpSet || len(m.With) > 0 || !slices.Contains(fields, m.Field)
	})
}
