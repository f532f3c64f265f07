//holdfast:serial

package module_test

import (
	"testing"

	"holdfast/app/apptest"
	"holdfast/backend/exchange/imports"
	"holdfast/backend/itsm/finance"
	financeservice "holdfast/backend/itsm/finance/service"
)

// Reference cases 21 and 22, computed from records.
func TestBudgetIsComparedWithSpending(t *testing.T) {
	p := apptest.New(t, apptest.Frozen())
	service := p.Create(t, "service", apptest.Fields{"title": "Billing"})
	on := func(day string) string { return "2025-" + day + "T00:00:00Z" }
	p.Import(t, "Number,Title,Status,Start,Price,Price for\nCTR-LYO-00001,Hosting,Active,2025-01-01,600.00,A month\n")
	licence := p.Create(t, "licence", apptest.Fields{
		"title": "DB", "program": "DB", "seats": 1, "price": 300000, "currency": "usd", "valid_from": on("02-10"),
		"valid_until": "2026-02-09T00:00:00Z",
	})
	for _, id := range []string{p.Tables().For("contract").Matching(nil)[0].String(), licence} {
		apptest.Post[any](t, p, "/records/"+id+"/links", apptest.Fields{"as": "relates_to", "to": service})
	}
	job := p.Create(t, "incident", apptest.Fields{"title": "Move", "caller_name": "Eva", "channel": "phone", "service": service})
	p.Create(t, "visit", apptest.Fields{"title": "Move", "visit_for": job, "arrived_at": on("05-04"), "left_at": "2025-05-05T16:00:00Z"})
	const year = "?from=2025-01-01&to=2026-01-01"
	apptest.AssertContains(t, p.ReportText(t, "cost"+year), "|7,200.00 EUR|", "payments in USD (DB)", "40 h of work")
	tooEarly := apptest.Fields{"fields": apptest.Fields{"currency": "USD", "unit_worth": "2", "valid_from": "1965-05-05"}}
	apptest.AssertContains(t, p.Request(t, "POST", "/records/exchange_rate", tooEarly).Body.String(), "cannot be a date before 1970")
	unreadable := apptest.Fields{"fields": apptest.Fields{"currency": "USD", "unit_worth": "1,249.50", "valid_from": on("01-01")}}
	apptest.AssertContains(t, p.Request(t, "POST", "/records/exchange_rate", unreadable).Body.String(), "without thousands separators")
	p.Create(t, "exchange_rate", apptest.Fields{"currency": "USD", "unit_worth": "0,8", "valid_from": on("01-01")})
	p.Create(t, "exchange_rate", apptest.Fields{"currency": "USD", "unit_worth": "2", "valid_from": on("03-01")})
	p.Create(t, "budget", apptest.Fields{
		"title": "Year", "service": service, "amount": 1200000, "valid_from": on("01-01"), "hourly_rate": 5500,
	})
	got := apptest.Get[financeservice.BudgetList](t, p, "/budgets?on=2025-09-30").Budgets[0].Spending
	if got != (finance.Spending{Amount: 1200000, Due: 900000, Actual: 920000, Paid: 1000000, Forecast: 1233333}) {
		t.Errorf("%+v", got)
	}
	for _, name := range []string{"C", "B", "A"} {
		p.Create(t, "customer", apptest.Fields{"title": name, "services": []string{service}, "charged_from": on("01-01")})
	}
	p.Create(t, "supply", apptest.Fields{"title": "Cable", "price": 250})
	p.Create(t, "visit", apptest.Fields{
		"title": "Elsewhere", "visit_for": licence, "arrived_at": on("06-01"), "left_at": on("06-01"), "parts": []string{"3 × Cable"},
	})
	apptest.AssertContains(t, p.ReportText(t, "cost"+year), "|11,607.50 EUR|")
	apptest.AssertContains(
		t, p.ReportText(t, "charge"+year+"&by=customer"),
		"|11,607.50 EUR|A 3,866.70 EUR|B 3,866.70 EUR|C 3,866.60 EUR|Not charged 7.50 EUR|",
	)
}

func TestImportSkipsExistingExpense(t *testing.T) {
	p := apptest.New(t, apptest.Frozen())
	p.Create(t, "service", apptest.Fields{"title": "Scanning"})
	p.Create(t, "expense", apptest.Fields{
		"title": "Toner", "amount": 10000, "paid_on": "2025-03-03T12:00:00Z",
		"service": p.Create(t, "service", apptest.Fields{"title": "Printing"}),
	})
	p.WaitCommitted(t)
	rows := "title,paid_on,amount,service\nToner,2025-03-03,100.00,Printing\n" +
		"Toner,2025-03-03,20.00,Printing\nToner,2025-04-03,100.00,Printing\nToner,2025-03-03,100.00,Scanning\n"
	p.ImportTable(t, "expense", rows, imports.ImportCorrections{})
	apptest.AssertContains(
		t, p.ReportText(t, "cost?from=2025-01-01&to=2026-01-01&by=service"), "|320.00", "|Printing 220.00", "|Scanning 100.00",
	)
}

func TestImportSkipsBudgetEditedSinceExport(t *testing.T) {
	p := apptest.New(t, apptest.Frozen())
	service := p.Create(t, "service", apptest.Fields{"title": "Printing"})
	id := p.Create(t, "budget", apptest.Fields{"title": "Toner", "amount": 10000, "valid_from": "2025-03-01T00:00:00Z", "service": service})
	p.WaitCommitted(t)
	table, _ := p.ExportTable(t, "kind=budget")
	p.Set(t, id, "amount", 20000)
	p.WaitCommitted(t)
	if plan := p.ImportDetected(t, table).Plan; plan.Skip != 1 || len(plan.Create) > 0 || plan.Change > 0 {
		t.Errorf("%+v", plan)
	}
}
