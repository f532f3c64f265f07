package program

import (
	"encoding/csv"
	"net/http"
	"strings"
	"testing"
	"time"
)

func TestReportFilesCarryFiltersAndWarnings(t *testing.T) {
	t.Parallel()
	a := auditedSite(t)
	service := a.liveService("Billing")
	a.make("expense", facts{"title": "Cloud", "amount": 100, "currency": "USD", "paid_on": a.day(-2), "service": service})
	file := func(path string) string {
		_, body := answered(t, a.p, "/reports/"+path)
		return string(body)
	}
	rows, err := csv.NewReader(strings.NewReader(file("cost/file?format=csv&by=month&period=month&where=service=Billing"))).ReadAll()
	if err != nil {
		t.Fatal(err)
	}
	saysAll(t, strings.Join(rows[0], "|"), "Figure|Period|Group|Value|Unit|Count|Filters|Notes")
	saysAll(t, strings.Join(rows[1], "|"), "|Service: Billing|Left out: a payment in USD")
	saysAll(t, sheetOf(t, []byte(file("cost/file?format=xlsx&where=service=Billing"))), ">Service: Billing<", ">Left out: a payment in USD")
	saysAll(t, file("resolution/file?format=csv&statistic=p90&where=status=open"), "Status: New, ", "Statistic: p90")
	saysAll(t, sheetOf(t, []byte(file("service/file?format=xlsx&where=priority=1"))),
		"Left out: Availability", "by service and customer only")
}

func TestAvailabilitySaysWhenItCoversOnlyPartOfThePeriod(t *testing.T) {
	t.Parallel()
	a := auditedSite(t)
	old := a.liveService("Mail")
	a.make("outage", facts{"title": "Down", "services": []string{old}, "extent": "down", "start": a.day(-340), "end": a.day(-339)})
	a.liveService("Billing")
	a.now.pass(time.Hour)
	saysAll(t, figured(t, a.p, "availability?period=12m&by=month"), "Covers only 1 Oct", "for Billing: there is no earlier data")
	for _, question := range []string{"period=12m&where=service=Mail", "period=month"} {
		if said := figured(t, a.p, "availability?"+question); strings.Contains(said, "Covers") {
			t.Errorf("%s is covered in full, but says %s", question, said)
		}
	}
}

func TestAReportRefusesOptionsThatItCannotHonour(t *testing.T) {
	t.Parallel()
	p, _ := dated(t)
	for question, want := range map[string]string{
		"created?statistic=p90": "statistic", "cost/file?statistic=mean": "statistic", "due_today?period=last_month": "period",
		"due_today?from=2026-01-01": "period", "created?period=7d&from=2026-01-01": "not both", "created?by=team&row=-": "explain",
		"created?by=priority&explain=true&row=9": "no row", "service/file?by=team": "grouping",
	} {
		if code, body := answered(t, p, "/reports/"+question); code < http.StatusBadRequest || !strings.Contains(string(body), want) {
			t.Errorf("%s: %d %.200s, want a refusal with %q", question, code, body, want)
		}
	}
}
