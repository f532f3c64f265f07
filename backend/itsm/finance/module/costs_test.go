package module_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"holdfast/app/apptest"
	catalogservice "holdfast/backend/itsm/catalog/service"
	financeservice "holdfast/backend/itsm/finance/service"
)

func costsOf(t *testing.T, p *apptest.App, month string) financeservice.CostOverview {
	t.Helper()
	return apptest.Get[financeservice.CostOverview](t, p, "/finance/costs?month="+month)
}

// assertServices checks each service's cents for work, parts, depreciation, contracts, licences and expenses in a month.
func (s chargingSite) assertServices(month string, want ...string) {
	s.Helper()
	s.p.WaitCommitted(s.T)
	var got []string
	for _, line := range costsOf(s.T, s.p, month).Services {
		got = append(got, fmt.Sprint(line.Service.TitleOrEmpty(), line.Amounts))
	}
	if !slices.Equal(got, want) {
		s.Errorf("%s has %q, want %q", month, got, want)
	}
}

// logTime logs time on 20 January.
func logTime(t *testing.T, p *apptest.App, job string, minutes int, parts ...string) string {
	t.Helper()
	return p.Create(t, "visit", apptest.Fields{
		"title": "Work", "visit_for": job, "left_at": "2026-01-20T10:00:00Z", "logged_minutes": minutes,
		"parts": append([]string{}, parts...),
	})
}

// addStandardRate makes a minute of work cost 1.00.
func (s chargingSite) addStandardRate() {
	s.p.Create(s.T, "labour_rate", apptest.Fields{"title": "IT", "hourly_rate": 6000, "valid_from": "2026-01-01T00:00:00Z"})
}

// addServer adds an asset that is depreciated over 60 months from January.
func (s chargingSite) addServer(name string, cents int) string {
	return s.p.Create(s.T, "asset", apptest.Fields{"name": name, "class": "server", "price": cents, "purchased_at": "2026-01-05T00:00:00Z"})
}

func TestTimeOnAnyRecordCountsOnceForItsServices(t *testing.T) {
	b := newChargingSite(t)
	chat := b.p.Create(t, "service", apptest.Fields{"title": "Chat"})
	incident := b.p.CreateIncident(t, apptest.Fields{"title": "Slow", "service": b.service})
	change := b.p.Create(t, "change", apptest.Fields{"title": "Upgrade", "type": "normal", "services": []string{b.service, chat}})
	logTime(t, b.p, incident, 1, "2 × Fuse")
	logTime(t, b.p, b.p.Create(t, "problem", apptest.Fields{"title": "Leak", "service": chat}), 2)
	logTime(t, b.p, b.p.Create(t, "task", apptest.Fields{"title": "Test", "task_for": change}), 8)
	logTime(t, b.p, change, 16)
	apptest.AssertContains(t, strings.Join(costsOf(t, b.p, "2026-01").Notes, " "),
		"27 min of work without an hourly rate (Chat, Mail). Add a standard hourly rate", "parts without a price (Fuse)")

	b.addStandardRate()
	b.p.Create(t, "supply", apptest.Fields{"title": "fuse", "price": 25})
	b.assertServices("2026-01", "Mail[1300 50 0 10000 0 0]", "Chat[1400 0 0 0 0 0]")
	b.p.Set(t, incident, "service", chat)
	b.assertServices("2026-01", "Mail[1200 0 0 10000 0 0]", "Chat[1500 50 0 0 0 0]")
	b.p.Edit(t, change, apptest.Fields{"op": "archive"})
	b.p.Create(t, "budget", apptest.Fields{
		"title": "Year", "service": chat, "amount": 1, "valid_from": "2026-01-01T00:00:00Z", "hourly_rate": 12000,
	})
	b.assertServices("2026-01", "Mail[1200 0 0 10000 0 0]", "Chat[3000 50 0 0 0 0]")
	if notes := costsOf(t, b.p, "2026-01").Notes; len(notes) > 0 {
		t.Error(notes)
	}
}

func TestDepreciationIsSharedByTheServicesOfAnAsset(t *testing.T) {
	b := newChargingSite(t)
	chat, host := b.p.Create(t, "service", apptest.Fields{"title": "Chat"}), b.addServer("host", 60*1002)
	machine := b.p.Create(t, "asset", apptest.Fields{"name": "vm", "class": "virtual_machine"})
	b.link(machine, "runs_on", host)
	b.link(machine, "hosts", b.service)
	b.link(machine, "relates_to", b.service)
	b.link(chat, "runs_on", machine)
	b.addServer("spare", 6000)
	b.link(b.p.Create(t, "asset", apptest.Fields{"name": "gift", "class": "server"}), "hosts", chat)
	b.p.Create(t, "licence", apptest.Fields{"title": "DB", "program": "DB", "seats": 1})
	b.assertServices("2026-02", "Mail[0 0 501 10000 0 0]", "Chat[0 0 501 0 0 0]")
	apptest.AssertContains(
		t, b.p.ReportText(t, "cost?period=12m"), "cannot be calculated (gift)", "belong to no service (spare)", "without a price (DB)",
	)
	costs := costsOf(t, b.p, "")
	for i, title := range []string{"DB", "gift", "spare"} {
		if got := costs.Omissions[i]; got.Note != costs.Notes[i] || len(got.Records) != 1 || got.Records[0].Title != title {
			t.Errorf("%+v, want %s", got, title)
		}
	}

	closeMonth(t, b.p, "2026-01")
	b.link(host, "hosts", chat)
	b.assertServices("2026-02", "Mail[0 0 0 10000 0 0]", "Chat[0 0 1002 0 0 0]")
	assertAdjustments(t, b.p, "2026-02")
	b.p.Set(t, host, "price", 60*1202)
	assertAdjustments(t, b.p, "2026-02", "2026-01 host Chat 100", "2026-01 host Mail 100")
	b.p.Set(t, host, "left_on", "2026-03-02T00:00:00Z")
	b.assertServices("2026-03", "Mail[0 0 0 10000 0 0]")
	b.p.Edit(t, host, apptest.Fields{"op": "archive"})
	assertAdjustments(t, b.p, "2026-02", "2026-01 host Chat -501", "2026-01 host Mail -501")
	b.assertServices("2026-01", "Mail[0 0 501 10000 0 0]", "Chat[0 0 501 0 0 0]")
}

func TestTheSampleShowsAllCostsAnAdjustmentAndAPortfolio(t *testing.T) {
	p := apptest.New(t, apptest.WithSample())
	costs := costsOf(t, p, "")
	if slices.Contains(costs.Total.Amounts, 0) || costs.AdjustmentCount != 1 || len(costs.Notes) > 0 {
		t.Errorf("%+v with %d adjustments and the notes %q", costs.Total, costs.AdjustmentCount, costs.Notes)
	}
	portfolio := apptest.Get[catalogservice.Portfolio](t, p, "/portfolio")
	for _, stage := range portfolio.Stages {
		for _, service := range stage.Services {
			if service.Value == "" || service.Risk == "" || service.Effort == 0 || service.Team == nil {
				t.Errorf("%+v", service)
			}
		}
	}
	if len(portfolio.Teams) != 4 || slices.ContainsFunc(portfolio.Teams, func(l catalogservice.TeamLoad) bool { return l.Capacity == 0 }) {
		t.Errorf("%+v", portfolio.Teams)
	}
}

func TestTimeOnAMajorIncidentCountsForTheServiceOfItsIncident(t *testing.T) {
	b := newChargingSite(t)
	b.addStandardRate()
	incident := b.p.CreateIncident(t, apptest.Fields{"title": "Down", "service": b.service})
	major := b.p.Create(t, "major_incident", apptest.Fields{"title": "Down", "of_incident": incident})
	logTime(t, b.p, major, 1)
	logTime(t, b.p, b.p.Create(t, "task", apptest.Fields{"title": "Review", "task_for": major}), 2)
	b.assertServices("2026-01", "Mail[300 0 0 10000 0 0]")
}

func TestPartsIssuedToATicketCountOnceUntilTheyAreReturned(t *testing.T) {
	b := newChargingSite(t)
	team := b.p.CreateTeam(t, "HR", b.p)
	outsider := b.p.InBrowser(b.p.Create(t, "person", apptest.Fields{"title": "Tom", "roles": []string{"service-owner"}}))
	toner := b.p.Create(t, "supply", apptest.Fields{"title": "Toner", "price": 100})
	incident := b.p.CreateIncident(t, apptest.Fields{"title": "Pale", "service": b.service})
	book := func(amount int, job, want string) {
		t.Helper()
		apptest.Post[any](t, b.p, "/supplies/"+toner+"/book", apptest.Fields{"amount": amount, "for": job})
		b.assertMonths("cost?", want)
	}
	book(-3, incident, "100 100 103")
	book(-3, incident, "100 100 106")
	apptest.AssertContains(t, b.p.Body(t, "/records/"+incident+"/visits"), `"visits":[]`)
	book(-1, logTime(t, b.p, incident, 5), "101 100 106")
	book(4, incident, "101 100 102")
	book(9, incident, "101 100 100")
	book(-2, incident, "101 100 102")
	book(-5, b.p.CreateIncident(t, apptest.Fields{"title": "Case", "service": b.service, "restricted_to": team}), "101 100 107")
	b.p.Settle(t)
	assertCosts(t, outsider, "101 100 102")
	apptest.AssertContains(t, outsider.ReportText(t, "count?kind=visit&by=entry_type"), "|4|Stock issue 3|Time entry 1|")
	apptest.AssertContains(t, outsider.ReportText(t, "count?kind=visit&by=title"), "Issued from stock: Toner 3", "stock issues count too")
	if list := apptest.Get[struct{ Records []struct{ Title string } }](t, outsider, "/records?kind=visit"); len(list.Records) != 4 {
		t.Errorf("an outsider must see only the time entry and the three unrestricted issues: %s", list)
	}
}

func TestOddCentsGoToTheServicesInTurn(t *testing.T) {
	b := newChargingSite(t)
	b.p.Edit(t, b.contract, apptest.Fields{"op": "archive"})
	shared := []string{b.addServer("host", 60*20000)}
	for period, cents := range map[string]int{"year": 1200000, "month": 10000} {
		shared = append(shared, b.p.Create(t, "contract", apptest.Fields{
			"title": period, "supplier": b.p.Create(t, "supplier", apptest.Fields{"title": period}), "owner": b.p.Actor().Person,
			"start": "2026-01-01T00:00:00Z", "price": cents, "price_period": period,
		}, "under_review", "approved", "active"))
	}
	for _, title := range []string{"A", "B", "C"} {
		service := b.p.Create(t, "service", apptest.Fields{"title": title})
		for _, id := range shared {
			b.link(id, "relates_to", service)
		}
	}
	for _, contract := range shared[1:] {
		b.p.Set(t, contract, "services_from", nil)
	}
	b.assertMonths("cost?", "1,400 1,400 1,300")
	b.assertServices("", "A[0 0 20000 110000 0 0]", "B[0 0 20000 110000 0 0]", "C[0 0 20000 110000 0 0]", "Mail[0 0 0 20000 0 0]")
}

func TestALicenceWithoutAServiceFollowsItsAsset(t *testing.T) {
	b := newChargingSite(t)
	host := b.addServer("host", 0)
	b.link(b.p.Create(t, "licence", apptest.Fields{
		"title": "DB", "program": "DB", "seats": 1, "price": 1200, "valid_from": "2026-01-01T00:00:00Z",
		"valid_until": "2026-12-31T00:00:00Z",
	}), "relates_to", host)
	b.assertServices("2026-01", "Mail[0 0 0 10000 0 0]", "[0 0 0 0 100 0]")
	b.link(host, "hosts", b.service)
	b.assertServices("2026-01", "Mail[0 0 0 10000 100 0]")
	closeMonth(t, b.p, "2026-01")
	b.link(host, "hosts", b.p.Create(t, "service", apptest.Fields{"title": "Chat"}))
	b.assertServices("2026-02", "Mail[0 0 0 10000 50 0]", "Chat[0 0 0 0 50 0]")
	assertAdjustments(t, b.p, "2026-02")
}

func TestCostsAdjustmentsAndChargesAreExported(t *testing.T) {
	b := newChargingSite(t)
	closeMonth(t, b.p, "2026-01")
	b.p.Create(t, "expense", b.expense("=Repair", 2000))
	b.p.WaitCommitted(t)
	for table, want := range map[string]string{
		"costs":       "Mail,0.00,0.00,0.00,100.00,0.00,20.00,120.00,20.00,EUR,2026-02",
		"adjustments": "'=Repair,Mail,Expenses,2026-01,2026-02,20.00,EUR,2026-02",
		"charges":     "Ward,120.00,EUR,2026-02",
	} {
		apptest.AssertContains(t, b.p.Body(t, "/finance/costs/export?month=2026-02&table="+table), want)
	}
}
