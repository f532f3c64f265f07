package identity

import (
	"testing"
	"time"

	"holdfast/backend/engine/record"
)

func TestAbsentUntil(t *testing.T) {
	var field record.Field
	for _, text := range []string{"2027-07-10/2027-07-12", "2027-07-05/2027-07-09", "2027-07-14/2027-07-14", "2027-07-30/2027-07-01"} {
		field.Elements = append(field.Elements, record.Element{Value: record.Text(text)})
	}
	person := &record.State{Fields: map[string]record.Field{FieldAbsences: field}}
	for now, want := range map[string]string{
		"2027-07-04T23:59:00Z":      "",
		"2027-07-05T00:30:00+02:00": "2027-07-12", // it is still the 4th in UTC, and the next absence follows directly
		"2027-07-12T23:59:00Z":      "2027-07-12",
		"2027-07-13T12:00:00Z":      "",
		"2027-07-14T12:00:00Z":      "2027-07-14",
		"2027-07-30T12:00:00Z":      "",
	} {
		at, err := time.Parse(time.RFC3339, now)
		if got := AbsentUntil(person, at); err != nil || got != want {
			t.Errorf("at %s: absent until %q, want %q: %v", now, got, want, err)
		}
	}
}
