package sla_test

import (
	"strings"
	"testing"
	"time"

	"holdfast/backend/service/sla"
)

func TestTimesAreReadWithAndWithoutAnOffset(t *testing.T) {
	berlin := zone(t, "Europe/Berlin")
	for _, c := range []struct{ text, want, doubt string }{
		{"2026-03-10T10:00", "2026-03-10T09:00:00Z", ""},
		{"2026-03-10 10:00:30", "2026-03-10T09:00:30Z", ""},
		{"2026-03-10T10:00+09:00", "2026-03-10T01:00:00Z", ""},
		{"2026-03-10T10:00:00Z", "2026-03-10T10:00:00Z", ""},
		{"2026-03-29T02:30", "2026-03-29T01:00:00Z", "does not exist because the clocks go forward"},
		{"2026-10-25T02:30", "2026-10-25T00:30:00Z", "Enter 2026-10-25T02:30:00+01:00 for the second"},
		{"2026-10-25T01:59", "2026-10-24T23:59:00Z", ""},
		{"2026-10-25T03:00", "2026-10-25T02:00:00Z", ""},
		{"2026-10-25T02:30+01:00", "2026-10-25T01:30:00Z", ""},
	} {
		at, doubt, err := sla.ParseInstant(c.text, berlin)
		if err != nil {
			t.Fatal(err)
		}
		if got := at.UTC().Format(time.RFC3339); got != c.want || doubt.IsZero() != (c.doubt == "") ||
			!strings.Contains(doubt.String(), c.doubt) {
			t.Errorf("%s: got %s, %q; want %s, %q", c.text, got, doubt, c.want, c.doubt)
		}
	}
	for _, text := range []string{"", "yesterday", "2026-02-30T10:00", "2026-03-10", "10:00", "2026-03-10T25:00", "9999-12-31T10:00"} {
		if at, _, err := sla.ParseInstant(text, berlin); err == nil {
			t.Errorf("%q was read as %s", text, at)
		}
	}
}
