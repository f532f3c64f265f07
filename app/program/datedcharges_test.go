package program

import (
	"strings"
	"testing"
	"time"

	"github.com/google/uuid"

	"holdfast/app/api"
	"holdfast/backend/desk"
	"holdfast/backend/engine/record"
	reportingapi "holdfast/backend/itsm/reporting/httpapi"
)

// billed is a site whose service costs 100.00 a month from January on and is charged to Ward. Today is 10 March.
type billed struct {
	audited
	service, contract, ward string
}

func billedSite(t *testing.T) billed {
	t.Helper()
	p, now := foundedOn(t, time.Date(2026, 1, 10, 10, 0, 0, 0, time.UTC))
	b := billed{audited: audited{T: t, p: p, now: now}}
	b.service = b.make("service", facts{"title": "Mail"})
	b.contract = b.make("contract", facts{
		"title": "Hosting", "supplier": b.make("supplier", facts{"title": "Brightline"}), "owner": b.me(),
		"start": "2026-01-01T00:00:00Z", "price": 10000, "price_period": "month",
	}, "under_review", "approved", "active")
	b.link(b.contract, "covers", b.service)
	b.ward = b.make("customer", facts{"title": "Ward", "services": []string{b.service}, "customer_groups": []string{"Ward"}})
	agreed(t, p)
	b.after(59)
	return b
}

func (b billed) link(from, as, to string) {
	asked[any](b.T, b.p, "POST", "/records/"+from+"/links", facts{"as": as, "to": to})
	agreed(b.T, b.p)
}

// months compares January to March of a report with three amounts.
func (b billed) months(question, want string) {
	b.Helper()
	agreed(b.T, b.p)
	if got := monthsOf(b.T, b.p, question); got != want {
		b.Errorf("%s is %s, want %s", question, got, want)
	}
}

func monthsOf(t *testing.T, p *Program, question string) string {
	t.Helper()
	var amounts []string
	for _, row := range shownBy[reportingapi.Report](t, p, "/reports/"+question+"&by=month&from=2026-01-01&to=2026-04-01").Rows {
		amounts = append(amounts, strings.TrimSuffix(row.Text, ".00 EUR"))
	}
	return strings.Join(amounts, " ")
}

func TestAPriceAppliesFromItsDate(t *testing.T) {
	t.Parallel()
	b := billedSite(t)
	setOn(t, b.p, b.contract, "price", 120000)
	setOn(t, b.p, b.contract, "price", 12000)
	b.months("charge?where=customer=Ward", "100 100 120")
	saysAll(t, ask(t, b.p, "GET", "/records/"+b.contract+"/billing-history", nil).Body.String(),
		`"100.00 EUR · A month"`, `"from":"2026-03-10"`)
	for _, one := range []struct {
		from any
		want string
	}{{"2026-02-01T00:00:00Z", "100 120 120"}, {"2026-04-01T00:00:00Z", "100 100 100"}, {nil, "120 120 120"}} {
		setOn(t, b.p, b.contract, "price_from", one.from)
		b.months("cost?", one.want)
	}
	changeOn(t, b.p, b.contract, facts{"op": "archive"})
	b.months("cost?", "120 120 0")
	changeOn(t, b.p, b.contract, facts{"op": "restore"})
	b.months("cost?", "120 120 120")
}

func TestCustomersShareOnlyTheMonthsInWhichTheyUsedAService(t *testing.T) {
	t.Parallel()
	b := billedSite(t)
	lab := b.make("customer", facts{"title": "Lab", "services": []string{b.service}})
	b.months("charge?where=customer=Ward", "100 100 50")
	setOn(t, b.p, lab, "charged_from", "2026-02-01T00:00:00Z")
	b.months("charge?where=customer=Ward", "100 50 50")
	changeOn(t, b.p, lab, facts{"op": "remove", "field": "services", "value": b.service})
	b.months("charge?where=customer=Lab", "0 50 0")
	changeOn(t, b.p, b.ward, facts{"op": "archive"})
	b.months("charge?where=customer=Ward", "100 50 0")
}

func TestHeadCountsAndTheSplitAreThoseOfEachMonth(t *testing.T) {
	t.Parallel()
	b := billedSite(t)
	eva, tom := b.make("person", facts{"title": "Eva", "department": "Ward"}), b.make("person", facts{"title": "Tom", "department": "Ward"})
	b.make("person", facts{"title": "Ida", "department": "Ward"})
	lab := b.make("customer", facts{
		"title": "Lab", "services": []string{b.service}, "members": []any{b.me()}, "customer_groups": []string{"Lab"},
		"charged_from": "2026-01-01T00:00:00Z",
	})
	budget := b.make("budget", facts{"title": "Year", "service": b.service, "amount": 1,
		"valid_from": "2026-01-01T00:00:00Z", "charged_by": "people"})
	b.months("charge?where=customer=Ward", "75 75 75")
	b.after(30)
	setOn(t, b.p, eva, "department", "Lab")
	changeOn(t, b.p, tom, facts{"op": "archive"})
	b.make("person", facts{"title": "New", "department": "Lab"})
	changeOn(t, b.p, lab, facts{"op": "add", "field": "members", "value": b.make("person", facts{"title": "Guest"})})
	saysAll(t, figured(t, b.p, "charge?period=month&where=customer=Ward"), "|20.00 EUR|")
	setOn(t, b.p, budget, "charged_by", "equally")
	b.months("charge?where=customer=Ward", "75 75 75")
}

func TestALinkIsDatedEvenIfItIsCommittedBeforeItsService(t *testing.T) {
	t.Parallel()
	b := billedSite(t)
	chat := uuid.Must(uuid.NewV7())
	covers := record.Mutation{Op: record.OpAdd, Field: record.FieldLinks, Value: record.Link{As: "covers", To: chat}.Value()}
	edited(t, b.p, uuid.MustParse(b.contract), covers)
	agreed(t, b.p)
	asked[any](t, b.p, "POST", "/records/service", facts{"id": chat, "fields": facts{"title": "Chat"}})
	b.months("cost?where=service=Mail", "100 100 50")
}

func TestServicesOfAContractAreDatedFromWhicheverSideTheyAreLinked(t *testing.T) {
	t.Parallel()
	b := billedSite(t)
	b.link(b.make("service", facts{"title": "Chat"}), "covered_by", b.contract)
	b.months("cost?where=service=Mail", "100 100 50")

	licence := b.make("licence", facts{
		"title": "DB", "program": "DB", "seats": 1, "price": 12000,
		"valid_from": "2026-01-01T00:00:00Z", "valid_until": "2026-12-31T00:00:00Z",
	})
	files := uuid.MustParse(b.make("service", facts{"title": "Files"}))
	held := record.Mutation{Op: record.OpAdd, Field: record.FieldLinks,
		Value: record.Link{As: "relates_to", To: uuid.MustParse(licence)}.Value()}
	edited(t, b.p, files, held) // as older releases stored a link that was made on the service's page
	b.months("cost?where=service=Files", "10 10 10")
	setOn(t, b.p, licence, "valid_until", "2027-12-31T00:00:00Z")
	b.months("cost?where=service=Files", "10 10 10")
	if _, err := b.p.site.desk.Unlink(t.Context(), b.p.site.actor(), files, "relates_to", uuid.MustParse(licence)); err != nil {
		t.Fatal(err)
	}
	b.months("cost?where=service=Files", "10 10 0")
}

func TestWorkAndPartsCostWhatTheyCostOnTheirDay(t *testing.T) {
	t.Parallel()
	b := billedSite(t)
	budget := b.make("budget", facts{"title": "Year", "service": b.service, "amount": 1,
		"valid_from": "2026-01-01T00:00:00Z", "hourly_rate": 5000})
	cable := b.make("supply", facts{"title": "Cable", "price": 200})
	job := b.make("incident", facts{"title": "Move", "caller_name": "Eva", "channel": "phone", "service": b.service})
	for _, day := range []string{"2026-02-04", "2026-03-10"} {
		b.make("visit", facts{"title": "Move", "visit_for": job,
			"arrived_at": day + "T08:00:00Z", "left_at": day + "T09:00:00Z", "parts": []string{"1 × Cable"}})
	}
	setOn(t, b.p, budget, "hourly_rate", 6000)
	setOn(t, b.p, cable, "price", 300)
	b.months("cost?", "100 152 163")
}

func TestAPriceRaisedOfflineLeavesPastMonthsAloneBeforeItIsSynced(t *testing.T) {
	t.Parallel()
	b := billedSite(t)
	laptop := atNoon(t, b.now)
	if _, err := laptop.Join(t.Context(), api.Joining{Invite: inviteFor(t, b.p, "desktop"), Person: "Ben"}); err != nil {
		t.Fatal(err)
	}
	caughtUp(t, laptop, b.p)
	asked[api.SyncStatus](t, laptop, "POST", "/sync/pause", nil)
	state, _ := laptop.site.store.View(uuid.MustParse(b.contract))
	rise := desk.Intent{Record: state.ID, Mutations: []record.Mutation{state.Setting("price", record.Integer(12000))}}
	if _, err := laptop.site.desk.Change(t.Context(), laptop.site.actor(), rise); err != nil {
		t.Fatal(err)
	}
	saysAll(t, monthsOf(t, laptop, "cost?"), "100 100 120")
	asked[api.SyncStatus](t, laptop, "POST", "/sync/resume", nil)
	agreed(t, laptop)
	b.months("cost?", "100 100 120")
}
