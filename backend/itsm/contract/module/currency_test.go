package module_test

import (
	"testing"
	"time"

	"holdfast/app/apptest"
	contractservice "holdfast/backend/itsm/contract/service"
)

func TestTotalsConvertForeignCurrenciesAndCountMissingRates(t *testing.T) {
	p := apptest.New(t, apptest.FrozenAt(time.Date(2026, 11, 2, 10, 0, 0, 0, time.UTC)))
	supplier := p.Create(t, "supplier", apptest.Fields{"title": "Brightline"})
	p.Create(t, "exchange_rate", apptest.Fields{"currency": "USD", "unit_worth": "0.5", "valid_from": "2026-01-01T00:00:00Z"})
	for _, currency := range []any{nil, "USD", "JPY"} {
		p.Create(t, "contract", apptest.Fields{
			"title": "Care", "supplier": supplier, "owner": p.Actor().Person, "start": "2026-01-01T00:00:00Z",
			"end": "2026-12-31T00:00:00Z", "price": 100_000, "price_period": "year", "currency": currency,
		}, "under_review", "approved", "active")
	}
	p.Settle(t)
	score := apptest.Get[contractservice.SupplierScorecard](t, p, "/suppliers/"+supplier+"/score?zone=UTC")
	if score.Yearly != 150_000 || score.Unconverted != 1 {
		t.Errorf("the supplier costs %d with %d left out, want 150000 with 1", score.Yearly, score.Unconverted)
	}
	list := apptest.Get[contractservice.ExpiryList](t, p, "/endings?zone=UTC")
	want := contractservice.ExpiryTotal{What: "contract", Count: 3, Cost: 150_000, Unconverted: 1}
	if len(list.Sums) != 1 || list.Sums[0] != want {
		t.Errorf("the totals are %+v, want %+v", list.Sums, want)
	}
	_, table := p.Fetch(t, "/endings/export?zone=UTC&format=csv")
	apptest.AssertContains(t, string(table), "Type,Number,Name,End date,Notice deadline,", "1000.00,USD", "1000.00,JPY")
}
