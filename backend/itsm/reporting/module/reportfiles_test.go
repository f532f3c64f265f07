package module_test

import (
	"encoding/csv"
	"net/http"
	"strings"
	"testing"
	"time"

	"holdfast/app/apptest"
)

func TestReportFilesCarryFiltersAndWarnings(t *testing.T) {
	p := apptest.New(t, apptest.FrozenAt(time.Date(2026, 10, 20, 10, 0, 0, 0, time.UTC)))
	service := p.CreateLiveService(t, "Billing")
	p.Create(t, "expense", apptest.Fields{
		"title": "Cloud", "amount": 100, "currency": "USD", "paid_on": p.Clock.Day(-2), "service": service,
	})
	file := func(path string) string {
		_, body := p.Fetch(t, "/reports/"+path)
		return string(body)
	}
	rows, err := csv.NewReader(strings.NewReader(file("cost/file?format=csv&by=month&period=month&where=service=Billing"))).ReadAll()
	if err != nil {
		t.Fatal(err)
	}
	apptest.AssertContains(t, strings.Join(rows[0], "|"), "Metric|Period|Group|Value|Unit|Count|Filters|Notes")
	apptest.AssertContains(t, strings.Join(rows[1], "|"), "|Service: Billing|Not included: payments in USD")
	apptest.AssertContains(
		t, apptest.SheetXML(t, []byte(file("cost/file?format=xlsx&where=service=Billing"))), ">Service: Billing<",
		">Not included: payments in USD",
	)
	apptest.AssertContains(t, file("resolution/file?format=csv&statistic=p90&where=status=open"), "Status: New, ", "Statistic: p90")
	apptest.AssertContains(t, apptest.SheetXML(t, []byte(file("service/file?format=xlsx&where=priority=1"))),
		"Not included: Availability", "by service and customer only")
}

func TestAvailabilitySaysWhenItCoversOnlyPartOfThePeriod(t *testing.T) {
	p := apptest.New(t, apptest.FrozenAt(time.Date(2026, 10, 20, 10, 0, 0, 0, time.UTC)))
	old := p.CreateLiveService(t, "Mail")
	p.Create(t, "outage", apptest.Fields{
		"title": "Down", "services": []string{old}, "extent": "down", "start": p.Clock.Day(-340), "end": p.Clock.Day(-339),
	})
	p.CreateLiveService(t, "Billing")
	p.Clock.Advance(time.Hour)
	apptest.AssertContains(
		t, p.ReportText(t, "availability?period=12m&by=month"), "Covers only 1 Oct", "for Billing: there is no earlier data",
	)
	for _, question := range []string{"period=12m&where=service=Mail", "period=month"} {
		if said := p.ReportText(t, "availability?"+question); strings.Contains(said, "Covers") {
			t.Errorf("%s is covered in full, but says %s", question, said)
		}
	}
}

func TestAnOptionWithoutEffectIsRefused(t *testing.T) {
	p := siteWithTwoQuarters(t)
	for query, want := range map[string]string{
		"created?statistic=p90": "Leave out the statistic", "count?statistic=mean": "Leave out the statistic",
		"cost/file?format=csv&statistic=mean": "Leave out the statistic", "service/file?format=csv&by=team": "Leave out the grouping",
		"created?by=team&row=-": "Add explain", "created?offset=1&limit=1": "Add explain", "created/file?format=csv&row=1": "Add explain",
		"service/file?format=csv&explain=true": "Leave out explain", "created/file?explain=true": "Leave out explain",
		"created?by=week&by=month": "at most one is by time", "created?by=team&by=status&by=priority": "at most two groupings",
	} {
		if status, body := p.Fetch(t, "/reports/"+query); status/100 != 4 || !strings.Contains(string(body), want) {
			t.Errorf("%s: %d %.300s, want a refusal with %q", query, status, body, want)
		}
	}
	const bothEnds = "/reports/created?from=2026-01-01&to=2026-12-01"
	if got, want := p.Body(t, bothEnds+"&period=7d"), p.Body(t, bothEnds); got != want {
		t.Errorf("from and to do not replace both ends of a period: %s, want %s", got, want)
	}
	unknownRow := p.Body(t, "/reports/created?by=priority&explain=true&row=9")
	apptest.AssertContains(t, unknownRow, `"warnings":["This report has no row`, `"definition"`)
	apptest.AssertOmits(t, unknownRow, `"records"`)
}

func TestADateReplacesOneEndOfANamedPeriod(t *testing.T) {
	p := apptest.New(t, apptest.FrozenAt(time.Date(2026, 10, 20, 10, 0, 0, 0, time.UTC)))
	for question, same := range map[string]string{
		"period=30d&from=2026-01-01":        "from=2026-01-01&to=2026-10-21",
		"period=last_month&from=2026-08-01": "from=2026-08-01&to=2026-10-01",
		"period=month&to=2026-10-10":        "from=2026-10-01&to=2026-10-10",
	} {
		for _, path := range []string{"/reports/created?", "/reports/service/file?format=csv&", "/service-report/comment?"} {
			if code, got := p.Fetch(t, path+question); code != http.StatusOK || string(got) != p.Body(t, path+same) {
				t.Errorf("%s%s differs from %s: %d %.300s", path, question, same, code, got)
			}
		}
	}
}

func TestAForecastIgnoresThePeriod(t *testing.T) {
	p := apptest.New(t, apptest.Frozen())
	_, want := p.Fetch(t, "/reports/due_today")
	for _, period := range []string{"period=12m", "from=2026-01-01"} {
		if code, body := p.Fetch(t, "/reports/due_today?"+period); code != http.StatusOK || string(body) != string(want) {
			t.Errorf("%s: %d %s, want %s", period, code, body, want)
		}
	}
}

func TestRowsHaveTheLabelsOfTheScreenAndSortableIntervals(t *testing.T) {
	p := apptest.New(t, apptest.FrozenAt(time.Date(2026, 10, 20, 10, 0, 0, 0, time.UTC)))
	p.CreateIncident(t, apptest.Fields{"title": "Scanner jams"})
	p.Clock.Advance(time.Hour)
	for question, wanted := range map[string][]string{
		"created?period=7d&by=day&language=de":  {`"label":"2026-10-20"`, `"display":"20.10.2026"`, "Erstellte Tickets pro Tag"},
		"created?period=7d&by=week&language=de": {`"label":"2026-W43"`, `"display":"KW 43/2026"`},
		"created?by=category":                   {`"label":"Created"`, `"label":"No category"`},
		"created/file?by=site&format=csv":       {",Lyon office,1,"},
	} {
		apptest.AssertContains(t, p.Body(t, "/reports/"+question), wanted...)
	}
}
