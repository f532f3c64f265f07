package identity

import (
	"slices"
	"strings"
	"time"

	"holdfast/backend/engine/record"
)

// FieldAbsences is the set of periods in which a person is away. Each is an ISO 8601 interval of dates, such as "2027-07-05/2027-07-16".
// No reason is stored, because every device of the organisation holds the person's record.
const FieldAbsences = "absences"

// Absence is a period of whole days. First and Last are both included, and have the layout time.DateOnly, so they sort as text.
type Absence struct{ First, Last string }

// ParseAbsence reads a member of FieldAbsences. It reports false unless the text holds two dates in order.
func ParseAbsence(text string) (Absence, bool) {
	first, last, _ := strings.Cut(text, "/")
	_, firstErr := time.Parse(time.DateOnly, first)
	_, lastErr := time.Parse(time.DateOnly, last)
	return Absence{first, last}, firstErr == nil && lastErr == nil && first <= last
}

// AbsencesOf returns a person's absences, ordered by their first day.
func AbsencesOf(person *record.State) (absences []Absence) {
	for _, text := range person.Texts(FieldAbsences) {
		if absence, valid := ParseAbsence(text); valid {
			absences = append(absences, absence)
		}
	}
	slices.SortFunc(absences, func(a, b Absence) int { return strings.Compare(a.First, b.First) })
	return absences
}

// AbsentUntil returns the last day of the absence that covers the date of now in its location, or "" if the person is present. Absences
// that overlap or follow each other directly count as one.
func AbsentUntil(person *record.State, now time.Time) (last string) {
	day := now.Format(time.DateOnly)
	for _, absence := range AbsencesOf(person) {
		if absence.First <= day && day <= absence.Last {
			end, _ := time.Parse(time.DateOnly, absence.Last)
			last, day = absence.Last, end.AddDate(0, 0, 1).Format(time.DateOnly)
		}
	}
	return last
}
