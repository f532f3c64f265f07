package module_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"holdfast/app/apptest"
	"holdfast/backend/itsm/finance"
	financeservice "holdfast/backend/itsm/finance/service"
)

func closeMonth(t *testing.T, p *apptest.App, month string) {
	t.Helper()
	apptest.Post[financeservice.MonthEvent](t, p, "/finance/months/"+month+"/close", apptest.Fields{})
}

// assertAdjustments checks a month's adjustments, each given as the corrected month, the source, the service and the cents. It also checks
// that the month's charges add up to its cost.
func assertAdjustments(t *testing.T, p *apptest.App, month string, want ...string) {
	t.Helper()
	var got []string
	costs, charged := costsOf(t, p, month), int64(0)
	for _, a := range costs.Adjustments {
		got = append(got, fmt.Sprintf("%s %s %s %d", a.Corrects, a.Source.TitleOrEmpty(), a.Service.TitleOrEmpty(), a.Amount))
	}
	for _, charge := range costs.Charges {
		charged += charge.Amount
	}
	if slices.Sort(got); !slices.Equal(got, want) || charged != costs.Total.Total {
		t.Errorf("%s has the adjustments %q, want %q; %d of %d cents are charged", month, got, want, charged, costs.Total.Total)
	}
}

func assertCosts(t *testing.T, p *apptest.App, want string) {
	t.Helper()
	if got := monthlyAmounts(t, p, "cost?"); got != want {
		t.Errorf("the costs are %s, want %s", got, want)
	}
}

// expense returns the fields of an expense of January.
func (s chargingSite) expense(title string, cents int) apptest.Fields {
	return apptest.Fields{"title": title, "amount": cents, "service": s.service, "paid_on": "2026-01-15T00:00:00Z"}
}

// addServiceOwner adds a desktop whose person may close months.
func (s chargingSite) addServiceOwner() *apptest.App {
	laptop := s.p.AddDesktop(s.T, "Ben")
	s.p.CommitEdit(s.T, laptop.Actor().Person.String(), apptest.Fields{"op": "add", "field": "roles", "value": "service-owner"})
	laptop.CatchUpWith(s.T, s.p)
	return laptop
}

func TestCorrectionsOfAClosedMonthAreAdjustments(t *testing.T) {
	b := newChargingSite(t)
	b.p.Create(t, "budget", apptest.Fields{"title": "Year", "service": b.service, "amount": 1, "valid_from": "2026-01-01T00:00:00Z"})
	repair := b.p.Create(t, "expense", b.expense("Repair", 2000))
	closeMonth(t, b.p, "2026-01")
	b.p.Set(t, repair, "amount", 3000)
	b.assertMonths("cost?", "120 110 100")
	closeMonth(t, b.p, "2026-02")
	b.p.Edit(t, repair, apptest.Fields{"op": "archive"})
	b.p.Set(t, b.contract, "price", 10400)
	b.p.Set(t, b.contract, "price_from", "2026-02-01T00:00:00Z")
	b.assertMonths("cost?", "120 110 78")
	b.assertMonths("charge?where=customer=Ward", "120 110 78")
	assertAdjustments(t, b.p, "2026-02", "2026-01 Repair Mail 1000")
	assertAdjustments(t, b.p, "2026-03", "2026-01 Repair Mail -3000", "2026-02 Hosting Mail 400")
	if got := apptest.Get[financeservice.BudgetList](t, b.p, "/budgets").Budgets[0]; got.Actual != 30800 || got.Paid != 30800 {
		t.Errorf("%+v", got)
	}

	b.p.AssertRefused(t, "/finance/months/2026-01/reopen", apptest.Fields{"reason": "Audit"}, "Only the last closed month")
	b.p.AssertRefused(t, "/finance/months/2026-02/reopen", apptest.Fields{"reason": " "}, "Enter the reason")
	apptest.Post[any](t, b.p, "/finance/months/2026-02/reopen", apptest.Fields{"reason": "Wrong price"})
	b.assertMonths("cost?", "120 84 104")
	closeMonth(t, b.p, "2026-02")
	b.assertMonths("cost?", "120 84 104")
	february := apptest.Get[financeservice.AccountingMonths](t, b.p, "/finance/months").Months[1]
	if !february.CanReopen || february.Adjusted != -2000 || len(february.Events) != 3 || february.Events[1].Reason != "Wrong price" {
		t.Errorf("%+v", february)
	}
}

func TestABackdatedCustomerIsChargedInTheOpenMonth(t *testing.T) {
	b := newChargingSite(t)
	closeMonth(t, b.p, "2026-01")
	b.p.Create(t, "customer", apptest.Fields{"title": "Lab", "services": []string{b.service}, "charged_from": "2026-01-01T00:00:00Z"})
	b.p.Create(t, "expense", b.expense("Repair", 2000))
	b.assertMonths("charge?where=customer=Ward", "100 10 50")
	closeMonth(t, b.p, "2026-02")
	b.p.Create(t, "expense", b.expense("Fee", 400))
	b.assertMonths("charge?where=customer=Ward", "100 10 52")
	b.assertMonths("charge?where=customer=Lab", "0 110 52")
	assertAdjustments(t, b.p, "2026-02", "2026-01 Lab Mail 6000", "2026-01 Repair Mail 2000", "2026-01 Ward Mail -6000")
	assertAdjustments(t, b.p, "2026-03", "2026-01 Fee Mail 400")
}

func TestInvalidClosesAreRefused(t *testing.T) {
	b := newChargingSite(t)
	technician := b.p.InBrowser(b.p.Create(t, "person", apptest.Fields{"title": "Tom", "roles": []string{"technician"}}))
	b.p.WaitCommitted(t)
	technician.AssertRefused(t, "/finance/months/2026-01/close", apptest.Fields{}, "create month-end closes")
	b.p.AssertRefused(t, "/finance/months/2026-01/close", apptest.Fields{"total": 9999}, "changed since the preview")
	closeMonth(t, b.p, "2025-12")
	for month, want := range map[string]string{
		"2026-13": "is not a month", "2025-12": "already closed", "2026-02": "The next one is 01/2026", "2026-03": "has not ended",
	} {
		b.p.AssertRefused(t, "/finance/months/"+month+"/close", apptest.Fields{}, want)
	}
	technician.AssertRefused(t, "/finance/months/2025-12/reopen", apptest.Fields{"reason": "Audit"}, "month-end closes")
	archive := apptest.EditBody(apptest.Fields{"op": "archive"})
	b.p.AssertRefused(t, "/records/"+finance.EventID(1).String()+"/changes", archive, "cannot be edited")
}

func TestClosedMonthsAreTheSameInEveryTimeZone(t *testing.T) {
	b := newChargingSite(t)
	b.addStandardRate()
	entry := logTime(t, b.p, b.p.CreateIncident(t, apptest.Fields{"title": "Slow"}), 30)
	b.p.Set(t, entry, "left_at", "2026-01-31T18:00:00Z")
	closeMonth(t, b.p, "2026-01")
	b.assertMonths("cost?zone=Pacific/Auckland", "130 100 100")
	assertAdjustments(t, b.p, "2026-02&zone=Pacific/Auckland")
}

func TestOfTwoOfflineClosesTheFirstToSyncApplies(t *testing.T) {
	b := newChargingSite(t, apptest.Joinable())
	b.addStandardRate()
	incident := b.p.CreateIncident(t, apptest.Fields{"title": "Slow", "service": b.service})
	laptop := b.addServiceOwner()
	laptop.GoOffline(t)
	logTime(t, laptop, incident, 30)
	closeMonth(t, laptop, "2026-01")
	closeMonth(t, laptop, "2026-02")
	assertCosts(t, laptop, "130 100 100")
	closeMonth(t, b.p, "2026-01")
	b.p.WaitCommitted(t)
	laptop.GoOnline(t)
	laptop.WaitCommitted(t)
	laptop.CatchUpWith(t, b.p)
	b.p.WaitCommitted(t)
	for _, device := range []*apptest.App{b.p, laptop} {
		assertCosts(t, device, "100 130 100")
		assertAdjustments(t, device, "2026-02", "2026-01 Slow Mail 3000")
	}
	apptest.AssertContains(t, laptop.Body(t, "/conflicts"), "Somebody else has closed")
	closeMonth(t, laptop, "2026-02")
}

func TestADeviceWithoutAllSitesSeesItsPartAndCannotClose(t *testing.T) {
	b := newChargingSite(t, apptest.Joinable())
	b.p.Create(t, "site", apptest.Fields{"title": "Oslo", "code": "OSL"})
	laptop := b.addServiceOwner()
	apptest.Post[any](t, b.p, "/records/licence", apptest.Fields{"site": "OSL", "fields": apptest.Fields{
		"title": "DB", "program": "DB", "seats": 1, "price": 700, "valid_from": "2026-01-05T00:00:00Z",
	}})
	closeMonth(t, b.p, "2026-01")
	b.p.Create(t, "expense", b.expense("Repair", 2000))
	b.assertMonths("cost?", "107 120 100")
	laptop.WaitForText(t, "/finance/costs?month=2026-02", `"adjusted":2000`)
	assertCosts(t, laptop, "100 120 100")
	apptest.AssertContains(t, laptop.ReportText(t, "cost?period=12m"), "the records of Oslo are not included")
	laptop.AssertRefused(t, "/finance/months/2026-02/close", apptest.Fields{}, "does not sync Oslo")
}

func TestRestrictedCostsAreClosedWithoutReachingOutsiders(t *testing.T) {
	b := newChargingSite(t)
	b.addStandardRate()
	team, lawyer := b.p.CreateTeam(t, "HR", b.p), b.expense("Lawyer", 4000)
	outsider := b.p.InBrowser(b.p.Create(t, "person", apptest.Fields{"title": "Tom", "roles": []string{"service-owner"}}))
	lawyer["restricted_to"] = team
	expense, repair := b.p.Create(t, "expense", lawyer), b.p.Create(t, "expense", b.expense("Repair", 2000))
	b.p.Create(t, "budget", apptest.Fields{
		"title": "Year", "service": b.service, "amount": 1, "valid_from": "2026-01-01T00:00:00Z", "hourly_rate": 12000,
		"restricted_to": team,
	})
	logTime(t, b.p, b.p.CreateIncident(t, apptest.Fields{"title": "Case", "service": b.service, "restricted_to": team}), 3)
	logTime(t, b.p, b.p.CreateIncident(t, apptest.Fields{"title": "Slow", "service": b.service}), 1)
	b.p.Settle(t)
	closeMonth(t, outsider, "2026-01")
	b.assertMonths("cost?", "168 100 100")
	b.p.RunJobs(t, "delegated-close")
	b.p.Set(t, expense, "amount", 4500)
	b.assertMonths("cost?", "168 105 100")
	assertCosts(t, outsider, "121 100 100")

	b.p.Set(t, repair, "restricted_to", team)
	b.p.Settle(t)
	assertCosts(t, outsider, "101 100 100")
	closeMonth(t, b.p, "2026-02")
	b.p.Set(t, expense, "amount", 4600)
	b.assertMonths("cost?", "168 105 101")
	assertAdjustments(t, b.p, "2026-02", "2026-01 Lawyer Mail 500")
	assertCosts(t, outsider, "101 100 100")
	assertAdjustments(t, outsider, "")
}

func TestAFullExportKeepsClosedMonths(t *testing.T) {
	b := newChargingSite(t)
	closeMonth(t, b.p, "2026-01")
	b.p.Create(t, "expense", b.expense("Repair", 2000))
	b.p.WaitCommitted(t)
	var export strings.Builder
	if err := b.p.Imports().Export(t.Context(), &export, true); err != nil {
		t.Fatal(err)
	}
	restored := apptest.New(t, apptest.FrozenAt(b.p.Clock.Now()))
	restored.Import(t, export.String())
	restored.WaitCommitted(t)
	assertCosts(t, restored, "100 120 100")
	assertAdjustments(t, restored, "2026-02", "2026-01 Repair Mail 2000")
}
