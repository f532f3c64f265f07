//holdfast:serial

package finance

import (
	"testing"

	"holdfast/backend/engine/record"
	"holdfast/backend/service/sla"
)

func TestAnEditOfAPriceGetsItsEffectiveDate(t *testing.T) {
	today := sla.Date{Year: 2026, Month: 6, Day: 10}
	version := func(from string, cents int64, until string) Version {
		v := Version{Values: map[string]record.Value{"valid_until": record.Text(until)}}
		v.From, _ = sla.ParseDate(from)
		if cents > 0 {
			v.Values["price"] = record.Integer(cents)
		}
		return v
	}
	for name, tc := range map[string]struct {
		before, after Version
		dated, keep   bool
		from          string
	}{
		"a rise": {
			before: version("", 100, "2026-12-31"), after: version("", 120, "2026-12-31"), from: "2026-06-10", keep: true,
		},
		"the first price":           {before: version("", 0, "2026-12-31"), after: version("", 120, "2026-12-31")},
		"a typo fixed the same day": {before: version("2026-06-10", 1200, ""), after: version("2026-06-10", 120, ""), from: "2026-06-10"},
		"a typo in a future price":  {before: version("2027-01-01", 1200, ""), after: version("2027-01-01", 120, ""), from: "2027-01-01"},
		"a backdated rise": {
			before: version("", 100, ""), after: version("2026-03-01", 120, ""), dated: true, from: "2026-03-01", keep: true,
		},
		"a longer term": {
			before: version("", 100, "2026-12-31"), after: version("", 100, "2027-12-31"), from: "2027-01-01", keep: true,
		},
	} {
		got, revised := LicencePrice.Revise(tc.before, tc.after, tc.dated, today)
		if revised != (tc.from != "") || revised && got.From.String() != tc.from || got.KeepPrevious != tc.keep {
			t.Errorf("%s: %+v, want from %q and keep %v", name, got, tc.from, tc.keep)
		}
	}
}
