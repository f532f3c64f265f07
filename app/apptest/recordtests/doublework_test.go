package recordtests_test

import (
	"fmt"
	"maps"
	"testing"
	"time"

	"github.com/google/uuid"

	"holdfast/app/apptest"
	"holdfast/backend/core/waittest"
	"holdfast/backend/desk"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/itsm"
	"holdfast/backend/site"
	"holdfast/backend/site/conflict"
)

// twoDesktops is an office in which Ben and Cem may edit everything. Ana's device is the node.
type twoDesktops struct {
	*testing.T
	ana, ben, cem *apptest.App
}

func newTwoDesktops(t *testing.T) *twoDesktops {
	t.Helper()
	o := &twoDesktops{T: t}
	o.ana, o.ben, o.cem = apptest.NewOffice(t)
	o.sync()
	for _, a := range []*apptest.App{o.ben, o.cem} {
		o.add(o.ana, a.Actor().Person.String(), "roles", "administrator")
	}
	return o
}

func (o *twoDesktops) sync() {
	devices := []*apptest.App{o.ana, o.ben, o.cem}
	for _, a := range devices {
		a.WaitCommitted(o.T)
	}
	for _, a := range devices {
		a.CatchUpWith(o.T, o.ana)
		a.Settle(o.T)
	}
}

// apart lets Ben and then Cem work offline, and reconnects first before the other.
func (o *twoDesktops) apart(first *apptest.App, work func(a *apptest.App, turn int)) {
	o.sync()
	o.ben.GoOffline(o.T)
	o.cem.GoOffline(o.T)
	for turn, a := range []*apptest.App{o.ben, o.cem} {
		a.Clock.Advance(time.Second)
		work(a, turn)
	}
	for _, a := range []*apptest.App{first, o.ben, o.cem} {
		a.GoOnline(o.T)
		a.WaitCommitted(o.T)
	}
	o.sync()
}

func (o *twoDesktops) add(a *apptest.App, id, field string, value any) {
	a.Edit(o.T, id, apptest.Fields{"op": "add", "field": field, "value": value})
}

func (o *twoDesktops) set(a *apptest.App, id, field string, value any) {
	seen := []string{}
	for _, edit := range a.Record(o.T, id).SeenIn(field) {
		seen = append(seen, edit.String())
	}
	a.Edit(o.T, id, apptest.Fields{"op": "set", "field": field, "value": value, "seen": seen})
}

func (o *twoDesktops) incident(a *apptest.App, fields apptest.Fields) string {
	maps.Copy(fields, apptest.Fields{"title": "No connection", "caller_name": "Eva", "channel": "phone"})
	return a.Create(o.T, "incident", fields)
}

// visitIn returns the fields of a visit of one hour by Ben.
func (o *twoDesktops) visitIn(minutes int) apptest.Fields {
	return apptest.Fields{
		"assignee": o.ben.Actor().Person.String(), "visit_start": apptest.OfficeStart.Add(time.Duration(minutes) * time.Minute),
	}
}

func (o *twoDesktops) book(a *apptest.App, supply string, amount int) {
	apptest.Post[any](o.T, a, "/supplies/"+supply+"/book", apptest.Fields{"amount": amount})
}

func (o *twoDesktops) contract() string {
	return o.ana.Create(o.T, "contract", apptest.Fields{
		"title": "Support", "price": 1000, "start": apptest.OfficeStart, "end": apptest.OfficeStart.AddDate(1, 0, -1),
		"owner": o.ana.Actor().Person.String(), "supplier": o.ana.Create(o.T, "supplier", apptest.Fields{"title": "Acme"}),
	})
}

func (o *twoDesktops) renew(a *apptest.App, id string) string {
	return apptest.Post[site.RecordView](o.T, a, "/contracts/"+id+"/renew", nil).ID
}

func (o *twoDesktops) declare(a *apptest.App, incident string) string {
	return apptest.Post[site.RecordView](o.T, a, "/tickets/"+incident+"/major", nil).ID
}

// expect checks that every device has count findings and no other conflicts, and that they are Ben's and Cem's.
func (o *twoDesktops) expect(count int) []conflict.DoubleWork {
	o.Helper()
	o.sync()
	for a, own := range map[*apptest.App]int{o.ana: 0, o.ben: count, o.cem: count} {
		mine := apptest.Get[conflict.ConflictReview](o.T, a, "/conflicts?mine=true")
		if len(mine.DoubleWork) != own || mine.Total != own || apptest.Get[site.SyncStatus](o.T, a, "/sync").Decisions != count {
			o.Fatalf("want %d findings, %d of them the reader's own: %s", count, own, a.Body(o.T, "/conflicts"))
		}
	}
	return apptest.Get[conflict.DoubleWorkList](o.T, o.ana, "/double-work").DoubleWork
}

// doubleWorkCase is what Ben (turn 0) and Cem (turn 1) do, and how Ana corrects it.
type doubleWorkCase struct {
	work    func(a *apptest.App, turn int)
	correct func(records []site.RecordSummary)
}

func lastSeatCase(metric, field string, holder func(*twoDesktops) string) func(*twoDesktops) doubleWorkCase {
	return func(o *twoDesktops) doubleWorkCase {
		id := o.ana.Create(o.T, "licence", apptest.Fields{"title": "CAD", "program": "CAD", "seats": 2, "metric": metric})
		o.add(o.ana, id, field, holder(o))
		holders := []string{holder(o), holder(o)}
		return doubleWorkCase{
			func(a *apptest.App, turn int) { o.add(a, id, field, holders[turn]) },
			func([]site.RecordSummary) { o.set(o.ana, id, "seats", 3) },
		}
	}
}

func (o *twoDesktops) person() string {
	return o.ana.Create(o.T, "person", apptest.Fields{"title": "Eva"})
}

func (o *twoDesktops) server() string {
	return o.ana.Create(o.T, "asset", apptest.Fields{"name": "Server", "class": "server"})
}

func (o *twoDesktops) mergeTickets(records []site.RecordSummary) {
	o.ana.Merge(o.T, uuid.MustParse(records[3].ID), records[2].ID)
}

var doubleWorkCases = map[string]func(*twoDesktops) doubleWorkCase{
	"renewal": func(o *twoDesktops) doubleWorkCase {
		id := o.contract()
		return doubleWorkCase{
			func(a *apptest.App, turn int) {
				if turn == 1 {
					o.set(a, id, "price", 1200)
				}
				o.renew(a, id)
			},
			func(records []site.RecordSummary) { o.ana.Edit(o.T, records[0].ID, apptest.Fields{"op": "archive"}) },
		}
	},
	"address": func(o *twoDesktops) doubleWorkCase {
		people := []apptest.Fields{
			{"title": "Eva", "email": "Eva@Example.org", "other_emails": "eva@example.com"},
			{"title": "E. Roth", "other_emails": "roth@example.org; eva@example.ORG, EVA@example.com"},
		}
		return doubleWorkCase{
			func(a *apptest.App, turn int) { a.Create(o.T, "person", people[turn]) },
			func(records []site.RecordSummary) { o.set(o.ana, records[1].ID, "active", false) },
		}
	},
	"technician": func(o *twoDesktops) doubleWorkCase {
		return doubleWorkCase{
			func(a *apptest.App, turn int) { o.incident(a, o.visitIn(60+30*turn)) },
			func(records []site.RecordSummary) {
				o.set(o.ana, records[1].ID, "visit_start", o.visitIn(120)["visit_start"])
			},
		}
	},
	"seat of a person": lastSeatCase("person", "users", (*twoDesktops).person),
	"seat of a device": lastSeatCase("device", "devices", (*twoDesktops).server),
	"stock": func(o *twoDesktops) doubleWorkCase {
		id := o.ana.Create(o.T, "supply", apptest.Fields{"title": "Toner"})
		o.book(o.ana, id, 3)
		o.book(o.ana, id, -1)
		return doubleWorkCase{
			func(a *apptest.App, _ int) {
				o.book(a, id, -1)
				o.book(a, id, -1)
			},
			func([]site.RecordSummary) { o.book(o.ana, id, 2) },
		}
	},
	"outage of a service": func(o *twoDesktops) doubleWorkCase {
		service := o.ana.Create(o.T, "service", apptest.Fields{"title": "Email"})
		return doubleWorkCase{func(a *apptest.App, _ int) {
			o.declare(a, o.incident(a, apptest.Fields{"service": service}))
		}, o.mergeTickets}
	},
	"outage of an asset": func(o *twoDesktops) doubleWorkCase {
		affects := record.Link{As: "affects", To: uuid.MustParse(o.server())}.Value()
		return doubleWorkCase{func(a *apptest.App, _ int) {
			id := o.incident(a, apptest.Fields{})
			a.Mutate(o.T, uuid.MustParse(id), record.Mutation{Op: record.OpAdd, Field: record.FieldLinks, Value: affects})
			o.declare(a, id)
		}, o.mergeTickets}
	},
}

func TestDoubleWorkIsFlaggedToBothPeople(t *testing.T) {
	for name, prepare := range doubleWorkCases {
		t.Run(name+"/Ben first, then corrected", func(t *testing.T) {
			o := newTwoDesktops(t)
			c := prepare(o)
			o.apart(o.ben, c.work)
			found := o.expect(1)[0]
			apptest.AssertContains(t, o.cem.Body(t, "/double-work"), "Ben and Cem")
			c.correct(found.Records)
			o.expect(0)
		})
		t.Run(name+"/Cem first, then accepted", func(t *testing.T) {
			o := newTwoDesktops(t)
			o.apart(o.cem, prepare(o).work)
			path := "/double-work/" + o.expect(1)[0].ID + "/accept"
			apptest.Post[conflict.DoubleWorkList](t, o.ben, path, nil)
			o.expect(0)
			o.cem.AssertRefused(t, path, nil, "has been resolved")
		})
	}
}

func TestDoubleWorkIgnoresWhatItsAuthorCouldSee(t *testing.T) {
	for name, prepare := range doubleWorkCases {
		t.Run(name, func(t *testing.T) {
			o := newTwoDesktops(t)
			c := prepare(o)
			o.sync()
			c.work(o.ben, 0)
			o.sync()
			o.cem.GoOffline(t)
			c.work(o.cem, 1)
			o.cem.GoOnline(t)
			o.expect(0)
		})
	}
}

func TestDoubleWorkIgnoresCooperationAndImports(t *testing.T) {
	o := newTwoDesktops(t)
	toner := o.ana.Create(t, "supply", apptest.Fields{"title": "Toner"})
	o.book(o.ana, toner, 2)
	licence := o.ana.Create(t, "licence", apptest.Fields{"title": "CAD", "program": "CAD", "seats": 2, "metric": "person"})
	o.apart(o.cem, func(a *apptest.App, turn int) {
		o.book(a, toner, -1)
		o.add(a, licence, "users", a.Create(t, "person", apptest.Fields{"title": "Eva", "email": fmt.Sprint(turn, "@example.org")}))
		o.declare(a, o.incident(a, o.visitIn(60+60*turn)))
		imported := map[string]record.Value{"title": record.Text("Desk"), "email": record.Text("desk@example.org")}
		creation := desk.Creation{Kind: "person", Action: desk.ActionImport, Fields: imported}
		if _, err := a.Desk().Create(t.Context(), a.Actor(), creation); err != nil {
			t.Fatal(err)
		}
	})
	o.expect(0)
	// A later, deliberate shortage is not blamed on that work.
	o.book(o.ana, toner, -1)
	o.add(o.ana, licence, "users", o.person())
	o.expect(0)
}

func TestDoubleWorkOfIdenticalRenewalsHappensOnce(t *testing.T) {
	o := newTwoDesktops(t)
	for _, first := range []*apptest.App{o.ben, o.cem} {
		id, renewals := o.contract(), [2]string{}
		o.apart(first, func(a *apptest.App, turn int) {
			if renewals[turn] = o.renew(a, id); turn == 1 {
				o.set(a, renewals[turn], "price", 1200)
				a.Transition(t, renewals[turn], "under_review")
			}
		})
		o.expect(0)
		if price := o.ana.Record(t, renewals[0]).Integer("price"); renewals[0] != renewals[1] || price != 1200 {
			t.Fatalf("the renewals are %v, and the first costs %d", renewals, price)
		}
		o.ana.RequireStatus(t, renewals[0], "under_review")
		o.ana.Edit(t, renewals[0], apptest.Fields{"op": "archive"})
		if o.renew(o.ana, id) == renewals[0] {
			t.Error("renewing again returned the archived renewal")
		}
	}
}

func TestDoubleWorkOfRenewalsWithDifferentPricesIsOneConflict(t *testing.T) {
	o := newTwoDesktops(t)
	id := o.contract()
	o.apart(o.cem, func(a *apptest.App, turn int) { o.set(a, o.renew(a, id), "price", 1100+turn) })
	for _, a := range []*apptest.App{o.ben, o.cem} {
		if mine := apptest.Get[conflict.ConflictReview](t, a, "/conflicts?mine=true"); mine.Total != 1 || len(mine.Conflicts) != 1 {
			t.Errorf("want one conflict of the price: %s", a.Body(t, "/conflicts"))
		}
	}
}

func TestDoubleWorkHidesRestrictedRecords(t *testing.T) {
	o := newTwoDesktops(t)
	team := o.ana.CreateTeam(t, "HR", o.ben)
	var tickets [2]string
	o.apart(o.ben, func(a *apptest.App, turn int) {
		fields := o.visitIn(60)
		if a == o.ben {
			fields[record.FieldRestrictedTo] = team
		}
		tickets[turn] = o.incident(a, fields)
	})
	o.ben.WaitForText(t, "/double-work", tickets[0])
	path := "/double-work/" + apptest.Get[conflict.DoubleWorkList](t, o.ben, "/double-work").DoubleWork[0].ID + "/accept"
	for _, outsider := range []*apptest.App{o.ana, o.cem} {
		apptest.AssertOmits(t, outsider.Body(t, "/conflicts"), tickets[:]...)
		outsider.AssertRefused(t, path, nil, "has been resolved")
	}
	apptest.Post[conflict.DoubleWorkList](t, o.ben, path, nil)
	o.expect(0)
	if marks := o.cem.Record(t, tickets[1]).Texts(trait.FieldIntendedWork); len(marks) > 0 {
		t.Errorf("the open ticket hints at the restricted one: %v", marks)
	}
}

func TestDoubleWorkEndsWithTheVisit(t *testing.T) {
	o := newTwoDesktops(t)
	o.apart(o.ben, doubleWorkCases["technician"](o).work)
	o.expect(1)
	o.ana.Clock.Advance(2 * time.Hour)
	apptest.AssertOmits(t, o.ben.Body(t, "/double-work"), "technician")
}

func TestDoubleWorkRulesFitTheirKindsAndTheSample(t *testing.T) {
	a := apptest.New(t, apptest.WithSample())
	apptest.AssertOmits(t, a.Body(t, "/double-work"), "sentence")
	for _, area := range itsm.Areas() {
		if area.Extension.DoubleWork == nil {
			continue
		}
		for _, rule := range area.Extension.DoubleWork(a.Services()) {
			for _, name := range rule.Kinds {
				kind, _ := itsm.Kinds().Kind(name)
				if _, isDefined := kind.Field(trait.FieldIntendedWork); !isDefined {
					t.Errorf("the kind %s lacks trait.IntendedWork", name)
				}
			}
		}
	}
}

func TestDoubleWorkOfTwoPhonesIsFlagged(t *testing.T) {
	o := newTwoDesktops(t)
	toner := o.ana.Create(t, "supply", apptest.Fields{"title": "Toner"})
	o.book(o.ana, toner, 1)
	for _, a := range []*apptest.App{o.ben, o.cem} {
		person := a.Actor().Person.String()
		job := o.incident(o.ana, apptest.Fields{"assignee": person})
		visit := o.ana.Create(t, "visit", apptest.Fields{"title": "Visit", "visit_for": job, "technician": person})
		o.sync()
		o.ana.OnPhone(person).Do(t, "book-part", visit, apptest.Fields{"supply": toner, "used": 1})
	}
	o.expect(1)
	o.ana.OnPhone(o.ben.Actor().Person.String()).WaitForText(t, "/phone/data/jobs", "The last stock")
	waittest.True(t, "the flag to name the job", func() bool {
		found := apptest.PhoneData[conflict.DoubleWorkList](t, o.ana.OnPhone(o.ben.Actor().Person.String()), "jobs").DoubleWork
		return len(found) == 1 && len(found[0].Records) == 2 && found[0].Records[1].Kind == "incident"
	})
	apptest.AssertOmits(t, o.ana.OnPhone(o.ana.Actor().Person.String()).Body(t, "/phone/data/jobs"), "doubleWork")
}

func TestDoubleWorkReachesTheTechnicianAndAfterADayTheLead(t *testing.T) {
	o := newTwoDesktops(t)
	team, technician := o.ana.CreateTeam(t, "Field service", o.ben), o.ana.Actor().Person.String()
	dora := o.ana.Create(t, "person", apptest.Fields{"title": "Dora"})
	o.ana.Set(t, team, "team_lead", dora)
	o.apart(o.ben, func(a *apptest.App, _ int) {
		o.incident(a, apptest.Fields{"team": team, "assignee": technician, "visit_start": apptest.OfficeStart.AddDate(0, 0, 7)})
	})
	o.ana.OnPhone(technician).WaitForText(t, "/phone/data/jobs", "two overlapping visits")
	lead := o.ana.As(dora)
	o.ana.Clock.Advance(23 * time.Hour)
	apptest.AssertOmits(t, lead.Body(t, "/conflicts?mine=true"), "doubleWork")
	o.ana.Clock.Advance(2 * time.Hour)
	lead.WaitForText(t, "/conflicts?mine=true", `"escalated":true`)
	lead.WaitForText(t, "/notifications", `"escalated":true`)
	apptest.AssertOmits(t, o.ana.Body(t, "/conflicts?mine=true"), "doubleWork")
}
