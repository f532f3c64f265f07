package site

import (
	"testing"
	"time"

	"holdfast/backend/core/clock"
	"holdfast/backend/engine/query"
)

func TestParseDateRange(t *testing.T) {
	berlin, err := time.LoadLocation("Europe/Berlin")
	if err != nil {
		t.Fatal(err)
	}
	now := time.Date(2026, 3, 28, 23, 30, 0, 0, time.UTC) // the 29th in Berlin, whose day has 23 hours
	at := func(text string) clock.Stamp {
		if text == "" {
			return 0
		}
		instant, err := time.Parse(time.RFC3339, text)
		if err != nil {
			t.Fatal(err)
		}
		return clock.At(instant)
	}
	for word, want := range map[string][2]string{
		"2026-12-01..2026-12-31": {"2026-11-30T23:00:00Z", "2026-12-31T23:00:00Z"},
		"2026-12-01":             {"2026-11-30T23:00:00Z", "2026-12-01T23:00:00Z"},
		"today":                  {"2026-03-28T23:00:00Z", "2026-03-29T22:00:00Z"},
		"today-7..today 1":       {"2026-03-21T23:00:00Z", "2026-03-30T22:00:00Z"},
		"..now":                  {"", "2026-03-28T23:30:00Z"},
		"2026-03-10T14:00:00Z..": {"2026-03-10T14:00:00Z", ""},
	} {
		span, err := ParseDateRange(word, now.In(berlin), midnightIn(berlin))
		if err != nil || span != (query.Range{From: at(want[0]), To: at(want[1])}) {
			t.Errorf("%s: %v, %v; want %v", word, span, err, want)
		}
	}
	for _, word := range []string{"", "..", "soon", "2026-02-30", "today+x", "2026-12-01..tomorrow"} {
		if span, err := ParseDateRange(word, now.In(berlin), midnightIn(berlin)); err == nil {
			t.Errorf("%q is taken as %v", word, span)
		}
	}
}

func TestParseNumberRange(t *testing.T) {
	for _, c := range []struct {
		word  string
		money bool
		want  query.Range
	}{
		{"12", false, query.Range{From: query.NumericStamp(12), To: query.NumericStamp(12) + 1}},
		{"10..20", false, query.Range{From: query.NumericStamp(10), To: query.NumericStamp(20) + 1}},
		{"12.50..", true, query.Range{From: query.NumericStamp(1250)}},
		{"..0", false, query.Range{From: query.MinNumericStamp, To: query.NumericStamp(0) + 1}},
		{"-", false, query.NoNumber},
	} {
		if got, err := ParseNumberRange(c.word, c.money); err != nil || got != c.want {
			t.Errorf("%q: %v, %v; want %v", c.word, got, err, c.want)
		}
	}
	for _, word := range []string{"", "..", "many", "1.5", "NaN", "1e300"} {
		if got, err := ParseNumberRange(word, false); err == nil {
			t.Errorf("%q is taken as %v", word, got)
		}
	}
}
