package contract_test

import (
	"testing"
	"time"

	"holdfast/backend/itsm/contract"
	"holdfast/backend/service/sla"
)

func day(t *testing.T, text string) sla.Date {
	t.Helper()
	if text == "" {
		return sla.Date{}
	}
	date, err := sla.ParseDate(text)
	if err != nil {
		t.Fatal(err)
	}
	return date
}

func office(t *testing.T) *sla.Calendar {
	t.Helper()
	const hour = 60 * 60
	rules := sla.Rules{Key: "a", Zone: time.UTC}
	for weekday := time.Monday; weekday <= time.Friday; weekday++ {
		rules.Week[weekday] = []sla.Window{{Open: 8 * hour, Close: 18 * hour}}
	}
	calendar, err := sla.NewCalendar(rules)
	if err != nil {
		t.Fatal(err)
	}
	return calendar
}

// Worked examples of notice deadlines.
func TestNoticeDeadline(t *testing.T) {
	today := day(t, "2026-12-17")
	for name, tc := range map[string]struct {
		terms       contract.Terms
		on          sla.Date
		end, notice string
		sendBy      string
	}{
		"three months to the end of the year": {
			terms: contract.Terms{End: day(t, "2026-12-31"), Notice: 3}, end: "2026-12-31", notice: "2026-09-30", sendBy: "2026-09-30",
		},
		"three months before the end of May, of which February has no 31st": {
			terms: contract.Terms{End: day(t, "2027-05-31"), Notice: 3, Unit: contract.Months}, end: "2027-05-31", notice: "2027-02-28",
			sendBy: "2027-02-26",
		},
		"renewed by a year since nobody gave notice": {
			terms: contract.Terms{End: day(t, "2024-03-01").AddMonths(24).Add(-1), Notice: 2, Renewal: contract.ByMonths, Months: 12},
			on:    today, end: "2027-02-28", notice: "2026-12-31", sendBy: "2026-12-31",
		},
		"six weeks to the end of a quarter": {
			terms: contract.Terms{
				End: contract.FirstTermEnd(day(t, "2025-02-10"), contract.ToQuarter), Notice: 6, Unit: contract.Weeks,
				Renewal: contract.ToQuarter,
			},
			on: today, end: "2027-03-31", notice: "2027-02-17", sendBy: "2027-02-17",
		},
		"thirty days, on the last day on which it can be given": {
			terms: contract.Terms{End: day(t, "2027-01-16"), Notice: 30, Unit: contract.Days, Renewal: contract.ByMonths, Months: 1},
			on:    today, end: "2027-01-16", notice: "2026-12-17", sendBy: "2026-12-17",
		},
		"a notice period that is longer than what it is renewed by": {
			terms: contract.Terms{End: day(t, "2026-12-31"), Notice: 3, Renewal: contract.ToMonth}, on: today,
			end: "2027-03-31", notice: "2026-12-31", sendBy: "2026-12-31",
		},
		"it ends whatever anybody says": {
			terms: contract.Terms{End: day(t, "2026-03-31")}, on: today, end: "2026-03-31", notice: "2026-03-31", sendBy: "2026-03-31",
		},
	} {
		terms := tc.terms
		if !tc.on.IsZero() {
			terms = terms.AsOf(tc.on)
		}
		notice := terms.NoticeDeadline()
		if terms.End != day(t, tc.end) || notice != day(t, tc.notice) || contract.SendBy(notice, office(t)) != day(t, tc.sendBy) {
			t.Errorf("%s: ends %v, notice until %v, sent by %v; want %s, %s, %s",
				name, terms.End, notice, contract.SendBy(notice, office(t)), tc.end, tc.notice, tc.sendBy)
		}
	}
	if left := today.DaysUntil(day(t, "2026-12-31")); left != 14 {
		t.Errorf("%d days are left, want 14", left)
	}
	if !(contract.Terms{Notice: 3}).NoticeDeadline().IsZero() {
		t.Error("a contract without an end has a last day for notice")
	}
}

func TestTheFirstTermEndsWithItsPeriod(t *testing.T) {
	for _, tc := range []struct {
		start, end string
		renewal    contract.Renewal
	}{
		{"2026-02-10", "2026-03-31", contract.ToQuarter},
		{"2026-12-31", "2026-12-31", contract.ToQuarter},
		{"2028-02-10", "2028-02-29", contract.ToMonth},
		{"2026-07-01", "2026-12-31", contract.ToHalfYear},
		{"2026-07-01", "2026-12-31", contract.ToYear},
		{"2026-07-01", "", contract.ByMonths},
		{"", "", contract.ToYear},
	} {
		if got := contract.FirstTermEnd(day(t, tc.start), tc.renewal); got != day(t, tc.end) {
			t.Errorf("from %s, to the end of a %s: %v, want %s", tc.start, tc.renewal, got, tc.end)
		}
	}
}

func TestTheOwnerIsRemindedThreeTimes(t *testing.T) {
	notice := day(t, "2026-12-31")
	for on, want := range map[string]int{
		"2026-10-01": 0, "2026-10-02": 90, "2026-11-30": 90, "2026-12-01": 30, "2026-12-23": 30, "2026-12-24": 7, "2026-12-31": 7,
		"2027-01-01": 0,
	} {
		if step, due := contract.DueReminder(notice, day(t, on)); step != want || due != (want > 0) {
			t.Errorf("on %s it is step %d, want %d", on, step, want)
		}
	}
}

func TestAnnualCost(t *testing.T) {
	start, end := day(t, "2026-01-01"), day(t, "2028-12-31")
	for period, want := range map[contract.Period]int64{
		contract.PerMonth: 120000, contract.PerQuarter: 40000, contract.PerHalfYear: 20000, contract.PerYear: 10000, contract.Once: 3333,
		"": 3333,
	} {
		if got := contract.AnnualCost(10000, period, start, end); got != want {
			t.Errorf("100.00 %q comes to %d a year, want %d", period, got, want)
		}
	}
	if got := contract.AnnualCost(10000, contract.Once, start, day(t, "2026-06-30")); got != 10000 {
		t.Errorf("what is paid once for half a year comes to %d", got)
	}
	if got := contract.AnnualCost(10000, contract.Once, start, sla.Date{}); got != 0 {
		t.Errorf("what is paid once for nobody knows how long comes to %d a year", got)
	}
}
