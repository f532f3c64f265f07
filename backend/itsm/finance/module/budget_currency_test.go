package module_test

import (
	"testing"

	"holdfast/app/apptest"
	"holdfast/backend/itsm/finance"
	financeservice "holdfast/backend/itsm/finance/service"
)

func TestABudgetKeepsItsFiguresWhenTheBaseCurrencyChanges(t *testing.T) {
	p := apptest.New(t, apptest.FrozenAt(apptest.OfficeStart))
	service := p.Create(t, "service", apptest.Fields{"title": "Billing"})
	for day, worth := range map[string]string{"2026-01-01T00:00:00Z": "0.8", "2026-05-01T00:00:00Z": "0.5"} {
		p.Create(t, "exchange_rate", apptest.Fields{"currency": "USD", "unit_worth": worth, "valid_from": day})
	}
	p.Create(t, "budget", apptest.Fields{"title": "Year", "service": service, "amount": 1200000, "valid_from": "2026-01-01T00:00:00Z"})
	p.Create(t, "expense", apptest.Fields{
		"title": "Support", "service": service, "amount": 120000, "currency": "USD", "for_months": 12, "paid_on": "2026-01-05T00:00:00Z",
	})
	spending := func() finance.Spending {
		p.Settle(t)
		return apptest.Get[financeservice.BudgetList](t, p, "/budgets?on=2026-09-30").Budgets[0].Spending
	}
	before := spending()
	p.PublishFile(t, "finance/books.yaml", "currency: USD\n")
	if after := spending(); before.Actual != 72000 || after != before {
		t.Errorf("the spending was %+v, and is %+v", before, after)
	}
}
