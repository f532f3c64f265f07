package exchange

import (
	"testing"
	"time"

	"holdfast/backend/exchange/vocabulary"
)

func FuzzScaledAmounts(f *testing.F) {
	const refused = 0
	thousands := centsPerUnit["thousands"]
	for text, want := range map[string]int64{
		"12.5": 1250000, "12,5 €": 1250000, "-0.5": -50000, "(2)": -200000, "1,234": 123400000, "1.234,567": 123456700, "0.125": 12500,
		"1.5k": refused, "free": refused,
	} {
		if cents, ok, _ := parseScaledAmount(text, thousands, false); ok != (want != refused) || ok && cents != want {
			f.Errorf("%q gives %d, %v; want %d", text, cents, ok, want)
		}
		f.Add(text, false)
	}
	f.Fuzz(func(t *testing.T, text string, hasDecimals bool) {
		parseAmount(text, "KWD", hasDecimals)
		scaled, ok, _ := parseScaledAmount(text, thousands, hasDecimals)
		if whole, isWhole := parseInteger(text); isWhole && isDigits(text) && whole < 1e9 && (!ok || scaled != whole*1e5) {
			t.Errorf("%q is the number %d, but %d cents in thousands", text, whole, scaled)
		}
	})
}

func FuzzUnitsAndZonesOfHeadings(f *testing.F) {
	for heading, want := range map[string]string{
		"Price (kEUR)": "thousands", "Kosten in T€": "thousands", "Cost ($000s)": "thousands", "price_cents": "cents", "Wert (Mio. €)": "millions",
		"Cost center": "", "Market price": "", "Created (UTC)": "UTC", "created_at_utc": "UTC", "Opened (Europe/Berlin)": "Europe/Berlin",
		"Created (UTC+2)": "", "Created (EST)": "", "Opened/Closed": "",
	} {
		if _, unit := splitAmountHeading(heading); unit+zoneIn(heading) != want {
			f.Errorf("%q states the unit %q and the zone %q, want %q", heading, unit, zoneIn(heading), want)
		}
		f.Add(heading)
	}
	f.Fuzz(func(t *testing.T, heading string) {
		if plain, unit := splitAmountHeading(heading); unit == "" && plain != heading || unit != "" && centsPerUnit[unit] == 0 {
			t.Errorf("%q is split into %q and %q", heading, plain, unit)
		}
		if _, err := time.LoadLocation(zoneIn(heading)); err != nil {
			t.Errorf("%q states an unknown zone: %v", heading, err)
		}
		scaleInHeading(heading)
		vocabulary.PartOfPlace(heading, true)
		vocabulary.IsKnownHeading(heading)
	})
}
