package module_test

import (
	"fmt"
	"strings"
	"testing"

	"holdfast/app/apptest"
	"holdfast/backend/engine/config"
	assetservice "holdfast/backend/itsm/asset/service"
	financeservice "holdfast/backend/itsm/finance/service"
	governanceservice "holdfast/backend/itsm/governance/service"
	"holdfast/backend/site"
)

func (s chargingSite) addRate(currency, worth string) string {
	return s.p.Create(s.T, "exchange_rate", apptest.Fields{"currency": currency, "unit_worth": worth, "valid_from": "2026-01-01T00:00:00Z"})
}

// assertTotals checks the total, the adjustments and the currency of January and of February.
func assertTotals(t *testing.T, p *apptest.App, want string) {
	t.Helper()
	p.WaitCommitted(t)
	var got []any
	for _, month := range []string{"2026-01", "2026-02"} {
		costs := costsOf(t, p, month)
		got = append(got, costs.Total.Total, costs.Total.Adjusted, costs.Currency)
	}
	if fmt.Sprint(got) != want {
		t.Errorf("the months have %v, want %s", got, want)
	}
}

func TestASumConvertsCurrenciesAndNamesWhatItLeavesOut(t *testing.T) {
	b := newChargingSite(t)
	b.p.Set(t, b.contract, "price", 1000_00)
	b.p.Create(t, "contract", apptest.Fields{"title": "Tokyo line", "price": 500_000_00, "currency": "JPY"})
	const sum = "/reports/sum?kind=contract&field=price"
	apptest.AssertContains(t, b.p.Body(t, sum), `"1,000.00 EUR"`, "in JPY (Tokyo line). Add an exchange rate")
	apptest.AssertOmits(t, b.p.Body(t, sum+"&to=2026-02-01"), "Tokyo line")
	b.addRate("jpy", "0.006")
	apptest.AssertContains(t, b.p.Body(t, sum), `"4,000.00 EUR"`)
}

func TestANewBaseCurrencyLeavesClosedMonthsAndBudgetsAsTheyAre(t *testing.T) {
	b := newChargingSite(t)
	b.p.Create(t, "budget", apptest.Fields{"title": "Year", "service": b.service, "amount": 1, "valid_from": "2026-01-01T00:00:00Z"})
	repair := b.p.Create(t, "expense", b.expense("Repair", 2000))
	closeMonth(t, b.p, "2026-01")
	b.p.PublishFile(t, "finance/books.yaml", "currency: USD\n")
	assertTotals(t, b.p, "[12000 0 EUR 0 0 USD]")
	apptest.AssertContains(t, b.p.Body(t, "/reports/cost?from=2026-01-01&to=2026-02-01"), "in EUR (Hosting, Repair)")

	b.p.Set(t, repair, "amount", 3000)
	b.p.AssertRefused(t, "/finance/months/2026-02/close", apptest.Fields{}, "has adjustments in EUR")
	rate := b.addRate("EUR", "2")
	closeMonth(t, b.p, "2026-02")
	b.assertMonths("cost?", "240.00 USD 220.00 USD 200.00 USD")
	b.assertMonths("charge?where=customer=Ward", "240.00 USD 220.00 USD 200.00 USD")
	if got := apptest.Get[financeservice.BudgetList](t, b.p, "/budgets").Budgets[0]; got.Actual != 33000 || got.Currency != "EUR" {
		t.Errorf("%+v", got)
	}
	b.p.Set(t, rate, "unit_worth", "3")
	b.p.PublishFile(t, "finance/books.yaml", "currency: CHF\n")
	assertTotals(t, b.p, "[12000 0 EUR 22000 2000 USD]")

	var export strings.Builder
	if err := b.p.Imports().Export(t.Context(), &export, true); err != nil {
		t.Fatal(err)
	}
	options := site.SiteOptions{Name: "Lyon", Code: "LYO", Person: "Ana", Currency: "GBP"}
	other := apptest.New(t, apptest.WithSite(options), apptest.FrozenAt(b.p.Clock.Now()))
	other.Import(t, export.String())
	assertTotals(t, other, "[12000 0 EUR 22000 2000 USD]")
}

func TestOfflineAmountsAndRenewalsKeepTheirCurrency(t *testing.T) {
	b := newChargingSite(t, apptest.Joinable())
	laptop := b.addServiceOwner()
	laptop.GoOffline(t)
	b.p.PublishFile(t, "finance/books.yaml", "currency: USD\n")
	repair := laptop.Create(t, "expense", b.expense("Repair", 2000))
	laptop.GoOnline(t)
	laptop.WaitCommitted(t)
	renewal := apptest.Post[site.RecordView](t, b.p, "/contracts/"+b.contract+"/renew", nil).ID
	for _, id := range []string{repair, renewal} {
		apptest.AssertContains(t, b.p.Body(t, "/records/"+id), `"currency":"EUR"`)
	}
	b.p.PublishFile(t, config.FileOriginalCurrency, "currency: USD\n")
	apptest.AssertContains(t, b.p.Body(t, "/records/"+repair), `"currency":"USD"`)
}

func TestAssetsWorkAndPartsInAForeignCurrency(t *testing.T) {
	b := newChargingSite(t)
	server := b.addServer("mx", 6000_00)
	b.p.Set(t, server, "currency", "GBP")
	b.link(b.service, "depends_on", server)
	b.p.Create(t, "labour_rate", apptest.Fields{"title": "IT", "hourly_rate": 6000, "currency": "GBP", "valid_from": "2026-01-01T00:00:00Z"})
	b.p.Create(t, "supply", apptest.Fields{"title": "Fuse", "price": 25, "currency": "GBP"})
	logTime(t, b.p, b.p.CreateIncident(t, apptest.Fields{"title": "Slow", "service": b.service}), 1, "2 × Fuse")
	b.assertServices("2026-01", "Mail[0 0 0 10000 0 0]")
	apptest.AssertContains(t, strings.Join(costsOf(t, b.p, "2026-01").Notes, " "), "in GBP (Fuse, IT, mx)")
	if got := apptest.Get[assetservice.BookValueReport](t, b.p, "/assets/values"); got.Total.Price != 0 || len(got.LeftOut) != 1 {
		t.Errorf("%+v", got)
	}
	b.addRate("GBP", "1.2")
	b.assertServices("2026-01", "Mail[120 60 12000 10000 0 0]")
	if got := apptest.Get[assetservice.BookValueReport](t, b.p, "/assets/values"); got.Total.Price != 7200_00 || len(got.LeftOut) != 0 {
		t.Errorf("%+v", got)
	}
}

func TestTreatmentOptionsAreComparedInTheCurrencyOfTheirRisk(t *testing.T) {
	b := newChargingSite(t)
	risk := b.p.Create(t, "risk", apptest.Fields{"title": "Flood", "risk_loss": 1000, "risk_rate": "1"})
	b.p.Create(t, "risk_alternative", apptest.Fields{"title": "Pump", "of_risk": risk, "alternative_cost": 100, "currency": "GBP"})
	if got := apptest.Get[governanceservice.RatedRisk](t, b.p, "/risks/"+risk); got.Alternatives[1].Yearly != nil || len(got.LeftOut) != 1 {
		t.Errorf("%+v", got)
	}
	b.addRate("GBP", "1.2")
	apptest.AssertContains(t, b.p.Body(t, "/risks/"+risk), `"yearly":1120`)
}

func TestApprovalThresholdsApplyToTheConvertedCost(t *testing.T) {
	b := newChargingSite(t)
	b.p.Create(t, "person", apptest.Fields{"title": "Bea", "login": "bea"})
	b.addRate("JPY", "0.006")
	b.addRate("KWD", "3")
	b.p.PublishFile(t, "approvals/contract.yaml", "groups:\n  - {label: Board, people: [bea], over: 10000}\n")
	for _, c := range []struct {
		currency string
		price    int
		isAsked  bool
	}{{"JPY", 500_000_00, false}, {"KWD", 5000_00, true}, {"GBP", 1_00, true}} {
		id := b.p.Create(t, "contract", apptest.Fields{
			"title": "Line", "supplier": b.p.Record(t, b.contract).Ref("supplier"), "owner": b.p.Actor().Person,
			"start": "2026-06-01T00:00:00Z", "price": c.price, "currency": c.currency, "price_period": "year",
		}, "under_review")
		b.p.Settle(t)
		if deciders := b.p.Record(t, id).Refs("deciders"); len(deciders) > 0 != c.isAsked {
			t.Errorf("%+v has the approvers %v", c, deciders)
		}
	}
}
