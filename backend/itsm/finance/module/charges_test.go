package module_test

import (
	"strings"
	"testing"
	"time"

	"github.com/google/uuid"

	"holdfast/app/apptest"
	"holdfast/backend/desk"
	"holdfast/backend/engine/record"
	reportingservice "holdfast/backend/itsm/reporting/service"
)

// chargingSite is a site whose service costs 100.00 a month from January on and is charged to the customer Ward. Today is 10 March.
type chargingSite struct {
	*testing.T
	p                       *apptest.App
	service, contract, ward string
}

func newChargingSite(t *testing.T, options ...apptest.Option) chargingSite {
	t.Helper()
	p := apptest.New(t, append(options, apptest.FrozenAt(time.Date(2026, 1, 10, 10, 0, 0, 0, time.UTC)))...)
	b := chargingSite{T: t, p: p}
	b.service = b.p.Create(t, "service", apptest.Fields{"title": "Mail"})
	b.contract = b.p.Create(t, "contract", apptest.Fields{
		"title": "Hosting", "supplier": b.p.Create(t, "supplier", apptest.Fields{"title": "Brightline"}), "owner": b.p.Actor().Person,
		"start": "2026-01-01T00:00:00Z", "price": 10000, "price_period": "month",
	}, "under_review", "approved", "active")
	b.link(b.contract, "covers", b.service)
	b.ward = b.p.Create(t, "customer", apptest.Fields{
		"title": "Ward", "services": []string{b.service}, "customer_groups": []string{"Ward"},
	})
	p.WaitCommitted(t)
	b.p.Clock.AdvanceDays(59)
	return b
}

func (s chargingSite) link(from, as, to string) {
	apptest.Post[any](s.T, s.p, "/records/"+from+"/links", apptest.Fields{"as": as, "to": to})
	s.p.WaitCommitted(s.T)
}

// assertMonths checks a report's amounts for January to March, given as three numbers separated by spaces.
func (s chargingSite) assertMonths(query, want string) {
	s.Helper()
	s.p.WaitCommitted(s.T)
	if got := monthlyAmounts(s.T, s.p, query); got != want {
		s.Errorf("%s is %s, want %s", query, got, want)
	}
}

func monthlyAmounts(t *testing.T, p *apptest.App, query string) string {
	t.Helper()
	var amounts []string
	for _, row := range apptest.Get[reportingservice.Report](t, p, "/reports/"+query+"&by=month&from=2026-01-01&to=2026-04-01").Rows {
		amounts = append(amounts, strings.TrimSuffix(row.Text, ".00 EUR"))
	}
	return strings.Join(amounts, " ")
}

func TestAPriceAppliesFromItsDate(t *testing.T) {
	b := newChargingSite(t)
	b.p.Set(t, b.contract, "price", 120000)
	b.p.Set(t, b.contract, "price", 12000)
	b.assertMonths("charge?where=customer=Ward", "100 100 120")
	apptest.AssertContains(t, b.p.Body(t, "/records/"+b.contract+"/billing-history"),
		`"100.00 EUR · Per month"`, `"from":"2026-03-10"`)
	for _, one := range []struct {
		from any
		want string
	}{{"2026-02-01T00:00:00Z", "100 120 120"}, {"2026-04-01T00:00:00Z", "100 100 100"}, {nil, "120 120 120"}} {
		b.p.Set(t, b.contract, "price_from", one.from)
		b.assertMonths("cost?", one.want)
	}
	b.p.Edit(t, b.contract, apptest.Fields{"op": "archive"})
	b.assertMonths("cost?", "120 120 0")
	b.p.Edit(t, b.contract, apptest.Fields{"op": "restore"})
	b.assertMonths("cost?", "120 120 120")
}

func TestCustomersShareOnlyTheMonthsInWhichTheyUsedAService(t *testing.T) {
	b := newChargingSite(t)
	lab := b.p.Create(t, "customer", apptest.Fields{"title": "Lab", "services": []string{b.service}})
	b.assertMonths("charge?where=customer=Ward", "100 100 50")
	b.p.Set(t, lab, "charged_from", "2026-02-01T00:00:00Z")
	b.assertMonths("charge?where=customer=Ward", "100 50 50")
	b.p.Edit(t, lab, apptest.Fields{"op": "remove", "field": "services", "value": b.service})
	b.assertMonths("charge?where=customer=Lab", "0 50 0")
	b.p.Edit(t, b.ward, apptest.Fields{"op": "archive"})
	b.assertMonths("charge?where=customer=Ward", "100 50 0")
}

func TestHeadCountsAndTheSplitAreThoseOfEachMonth(t *testing.T) {
	b := newChargingSite(t)
	eva, tom := b.p.Create(t, "person", apptest.Fields{"title": "Eva", "department": "Ward"}),
		b.p.Create(t, "person", apptest.Fields{"title": "Tom", "department": "Ward"})
	b.p.Create(t, "person", apptest.Fields{"title": "Ida", "department": "Ward"})
	lab := b.p.Create(t, "customer", apptest.Fields{
		"title": "Lab", "services": []string{b.service}, "members": []any{b.p.Actor().Person}, "customer_groups": []string{"Lab"},
		"charged_from": "2026-01-01T00:00:00Z",
	})
	budget := b.p.Create(t, "budget", apptest.Fields{"title": "Year", "service": b.service, "amount": 1,
		"valid_from": "2026-01-01T00:00:00Z", "charged_by": "people"})
	b.assertMonths("charge?where=customer=Ward", "75 75 75")
	b.p.Clock.AdvanceDays(30)
	b.p.Set(t, eva, "department", "Lab")
	b.p.Edit(t, tom, apptest.Fields{"op": "archive"})
	b.p.Create(t, "person", apptest.Fields{"title": "New", "department": "Lab"})
	b.p.Edit(t, lab, apptest.Fields{"op": "add", "field": "members", "value": b.p.Create(t, "person", apptest.Fields{"title": "Guest"})})
	apptest.AssertContains(t, b.p.ReportText(t, "charge?period=month&where=customer=Ward"), "|20.00 EUR|")
	b.p.Set(t, budget, "charged_by", "equally")
	b.assertMonths("charge?where=customer=Ward", "75 75 75")
}

func TestALinkIsDatedEvenIfItIsCommittedBeforeItsService(t *testing.T) {
	b := newChargingSite(t)
	chat := uuid.Must(uuid.NewV7())
	covers := record.Mutation{Op: record.OpAdd, Field: record.FieldLinks, Value: record.Link{As: "covers", To: chat}.Value()}
	b.p.CommitMutations(t, uuid.MustParse(b.contract), covers)
	b.p.WaitCommitted(t)
	apptest.Post[any](t, b.p, "/records/service", apptest.Fields{"id": chat, "fields": apptest.Fields{"title": "Chat"}})
	b.assertMonths("cost?where=service=Mail", "100 100 50")
}

func TestServicesOfAContractAreDatedFromWhicheverSideTheyAreLinked(t *testing.T) {
	b := newChargingSite(t)
	b.link(b.p.Create(t, "service", apptest.Fields{"title": "Chat"}), "covered_by", b.contract)
	b.assertMonths("cost?where=service=Mail", "100 100 50")

	licence := b.p.Create(t, "licence", apptest.Fields{
		"title": "DB", "program": "DB", "seats": 1, "price": 12000,
		"valid_from": "2026-01-01T00:00:00Z", "valid_until": "2026-12-31T00:00:00Z",
	})
	files := uuid.MustParse(b.p.Create(t, "service", apptest.Fields{"title": "Files"}))
	held := record.Mutation{Op: record.OpAdd, Field: record.FieldLinks,
		Value: record.Link{As: "relates_to", To: uuid.MustParse(licence)}.Value()}
	b.p.CommitMutations(t, files, held) // as older releases stored a link that was made on the service's page
	b.assertMonths("cost?where=service=Files", "10 10 10")
	b.p.Set(t, licence, "valid_until", "2027-12-31T00:00:00Z")
	b.assertMonths("cost?where=service=Files", "10 10 10")
	if _, err := b.p.Desk().Unlink(t.Context(), b.p.Actor(), files, "relates_to", uuid.MustParse(licence)); err != nil {
		t.Fatal(err)
	}
	b.assertMonths("cost?where=service=Files", "10 10 0")
}

func TestWorkAndPartsCostWhatTheyCostOnTheirDay(t *testing.T) {
	b := newChargingSite(t)
	budget := b.p.Create(t, "budget", apptest.Fields{"title": "Year", "service": b.service, "amount": 1,
		"valid_from": "2026-01-01T00:00:00Z", "hourly_rate": 5000})
	cable := b.p.Create(t, "supply", apptest.Fields{"title": "Cable", "price": 200})
	job := b.p.Create(t, "incident", apptest.Fields{"title": "Move", "caller_name": "Eva", "channel": "phone", "service": b.service})
	for _, day := range []string{"2026-02-04", "2026-03-10"} {
		b.p.Create(t, "visit", apptest.Fields{"title": "Move", "visit_for": job,
			"arrived_at": day + "T08:00:00Z", "left_at": day + "T09:00:00Z", "parts": []string{"1 × Cable"}})
	}
	b.p.Set(t, budget, "hourly_rate", 6000)
	b.p.Set(t, cable, "price", 300)
	b.assertMonths("cost?", "100 152 163")
}

func TestAPriceRaisedOfflineLeavesPastMonthsAloneBeforeItIsSynced(t *testing.T) {
	b := newChargingSite(t, apptest.Joinable())
	laptop := b.p.AddDesktop(t, "Ben")
	laptop.CatchUpWith(t, b.p)
	laptop.GoOffline(t)
	state, _ := laptop.Store().View(uuid.MustParse(b.contract))
	rise := desk.Intent{Record: state.ID, Mutations: []record.Mutation{state.SetMutation("price", record.Integer(12000))}}
	if _, err := laptop.Desk().Edit(t.Context(), laptop.Actor(), rise); err != nil {
		t.Fatal(err)
	}
	apptest.AssertContains(t, monthlyAmounts(t, laptop, "cost?"), "100 100 120")
	laptop.GoOnline(t)
	laptop.WaitCommitted(t)
	b.assertMonths("cost?", "100 100 120")
}

func TestAPriceRaisedOfflineIsDatedFromWhenItWasSaved(t *testing.T) {
	b := newChargingSite(t, apptest.Joinable())
	laptop := b.p.AddDesktop(t, "Ben")
	laptop.CatchUpWith(t, b.p)
	laptop.GoOffline(t)
	set := func(field string, value record.Value) {
		t.Helper()
		state, _ := laptop.Store().View(uuid.MustParse(b.contract))
		intent := desk.Intent{Record: state.ID, Mutations: []record.Mutation{state.SetMutation(field, value)}}
		if _, err := laptop.Desk().Edit(t.Context(), laptop.Actor(), intent); err != nil {
			t.Fatal(err)
		}
	}
	b.p.Clock.AdvanceDays(20) // 30 March
	set("price", record.Integer(12000))
	b.p.Clock.AdvanceDays(3)
	set("title", record.Text("Mail hosting")) // a later edit of another field must not move the date
	apptest.AssertContains(t, monthlyAmounts(t, laptop, "cost?"), "100 100 120")
	laptop.GoOnline(t)
	laptop.WaitCommitted(t)
	b.assertMonths("cost?", "100 100 120")
}
