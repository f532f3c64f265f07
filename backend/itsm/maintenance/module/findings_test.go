//holdfast:serial

package module_test

import (
	"maps"
	"strings"
	"testing"
	"time"

	"github.com/google/uuid"

	"holdfast/app/apptest"
	"holdfast/backend/core/i18n"
	"holdfast/backend/core/waittest"
	"holdfast/backend/desk"
	"holdfast/backend/engine/record"
	"holdfast/backend/format/markdown"
	"holdfast/backend/itsm/maintenance"
	"holdfast/backend/itsm/maintenance/service"
	"holdfast/backend/site"
)

func fails(note string) answers {
	return answers{maintenance.Check: {Value: maintenance.Fail, Note: note}}
}

// expectNotes waits until a record has a number of notes, and returns their text.
func expectNotes(t *testing.T, app *apptest.App, id string, want int) (text string) {
	t.Helper()
	waittest.Equal(t, "the notes", want, func() int {
		app.Settle(t)
		return len(app.Record(t, id).Fields["notes"].Items)
	})
	for _, note := range app.Record(t, id).Fields["notes"].Items {
		text += markdown.Unescape(note.Value.AsNamed()["text"].AsText()) + "\n"
	}
	return text
}

func inspectAgain(t *testing.T, app *apptest.App, plan, printer, note string) string {
	t.Helper()
	id := app.Create(t, maintenance.KindInspection, fields{"title": "Again", "maintenance_plan": plan, "inspected_asset": printer})
	submit(t, app, id, fails(note))
	return id
}

func restrict(t *testing.T, app *apptest.App, printer, inspection, team string) {
	t.Helper()
	app.Set(t, printer, "restricted_to", team)
	waittest.True(t, "the inspection to be restricted", func() bool {
		app.Settle(t)
		state := app.Record(t, inspection)
		return state.Space.IsRestricted() && !state.IsInTransit()
	})
}

func TestLaterFindingsJoinTheOpenIncident(t *testing.T) {
	app := newSite(t)
	printer, plan := addPrinter(t, app, "A"), monthlyPlan(t, app)
	first := expectOpen(t, app, "A 10-30")[0]
	app.Attach(t, first, "Gauge.png", "image/png", apptest.PNG(t))
	submit(t, app, first, fails("Worn"))
	incident := expectIncidents(t, app, 1)[0]
	id, number := incident.ID.String(), app.Record(t, first).Text("number")
	apptest.AssertContains(t, markdown.Unescape(incident.Text("description")), "Worn", "photos are attached to the inspection "+number)

	late := service.PhoneInspectionInput{Items: maintenance.FormOf(nil, nil), Answers: fails("Cold")} // it has missed the first result
	app.OnPhone(app.Actor().Person.String()).Do(t, "inspect", first, late)
	second := inspectAgain(t, app, plan, printer, "Smoking")
	apptest.AssertContains(t, expectNotes(t, app, id, 2), "Cold", "Smoking")
	apptest.AssertContains(t, app.Body(t, "/records/"+id+"/links"), second)
	apptest.AssertContains(t, app.Body(t, "/inspections/"+second), id)

	app.Edit(t, id, fields{"op": "transition", "to": "cancelled", "with": fields{"cancel_reason": "Replaced"}})
	app.Settle(t)
	inspectAgain(t, app, plan, printer, "Rattling")
	expectIncidents(t, app, 2)
	expectNotes(t, app, id, 2)

	restrict(t, app, printer, first, app.CreateTeam(t, "Security", app))
	app.CommitEdit(t, first, fields{"op": "transition", "to": maintenance.Open, "with": fields{"reopen_reason": "A second look"}})
	submit(t, app, first, fails("Tampered"))
	for _, state := range expectIncidents(t, app, 3) {
		if strings.Contains(app.Body(t, "/records/"+state.ID.String()), "Tampered") != (state.RestrictedTo() != record.ID{}) {
			t.Errorf("the restricted finding is misplaced: %+v", state)
		}
	}
}

func TestOfflineFindingsOfALaptop(t *testing.T) {
	ana, ben, _ := apptest.NewOffice(t)
	printer, vault, plan := addPrinter(t, ana, "A"), addPrinter(t, ana, "B"), monthlyPlan(t, ana)
	ids := expectOpen(t, ana, "A 10-30", "B 10-30")
	ben.CatchUpWith(t, ana)
	ben.GoOffline(t)
	submit(t, ben, ids[0], fails("Worn"))
	inspectAgain(t, ben, plan, printer, "Smoking")
	submit(t, ben, ids[1], fails("Tampered"))
	restrict(t, ana, vault, ids[1], ana.CreateTeam(t, "Security", ana))
	ben.GoOnline(t)
	apptest.AssertContains(t, expectNotes(t, ana, expectIncidents(t, ana, 1)[0].ID.String(), 1), "Smoking")
	waittest.True(t, "the team to get the refused results", func() bool { return strings.Contains(ana.Body(t, "/conflicts"), "Tampered") })
}

func TestPhoneInspectsAnAssetThatWasRestrictedMeanwhile(t *testing.T) {
	app := newSite(t)
	printer, plan := addPrinter(t, app, "A"), monthlyPlan(t, app)
	id := expectOpen(t, app, "A 10-30")[0]
	outsider := app.OnPhone(app.Create(t, "person", fields{"title": "Tom", "roles": []string{"technician"}}))
	member := app.OnPhoneAs(site.Principal{Person: app.Actor().Person, Phone: uuid.New(), Scope: &site.Scope{}})
	items := apptest.PhoneData[service.PhoneInspections](t, outsider, "inspections").Forms[plan].Items
	input := service.PhoneInspectionInput{Items: items, Answers: fails("Tampered")}
	app.Clock.Advance(time.Minute)
	restrict(t, app, printer, id, app.CreateTeam(t, "Security", app))

	action := member.NewAction("inspect", id, input)
	member.AssertRefused(t, action.Path(), action, "your team Security")
	action = outsider.NewAction("inspect", id, input)
	for range 2 {
		outsider.AssertRefused(t, action.Path(), action, "Its team has been asked to contact you")
	}
	note := expectNotes(t, app, id, 1)
	apptest.AssertContains(t, note, "Tom worked on this record")
	apptest.AssertOmits(t, note, "Tampered")
	waittest.True(t, "the team's inbox", func() bool { return strings.Contains(app.Body(t, "/inbox"), id) })
}

func TestFailedInspectionInGerman(t *testing.T) {
	for _, state := range maintenance.Workflows()[1].States {
		if got := i18n.For("de").Text(i18n.Term(state.Label)); state.Key == maintenance.Failed && got != "Nicht bestanden" {
			t.Errorf("the status is %q", got)
		}
	}
}

func TestAFindingThatWasReportedWhileTheJobReadItOpensNoIncident(t *testing.T) {
	app := newSite(t)
	printer, plan := addPrinter(t, app, "A"), monthlyPlan(t, app)
	submit(t, app, expectOpen(t, app, "A 10-30")[0], fails("Worn"))
	id := expectIncidents(t, app, 1)[0].ID.String()
	second := inspectAgain(t, app, plan, printer, "Smoking")
	expectNotes(t, app, id, 1)
	app.Edit(t, id, fields{"op": "transition", "to": "cancelled", "with": fields{"cancel_reason": "Replaced"}})
	app.Settle(t)

	outdated := *app.Record(t, second)
	outdated.Fields = maps.Clone(outdated.Fields)
	delete(outdated.Fields, maintenance.FieldReported)
	drafts, err := app.Desk().PendingWork(desk.JobContext{Reader: app.Store(), State: &outdated, Now: app.Clock.Now()})
	if err != nil || len(drafts) != 1 {
		t.Fatalf("the job proposes %d edits (error: %v), want the report", len(drafts), err)
	}
	if _, err := app.Store().Append(t.Context(), drafts...); err != nil {
		t.Fatal(err)
	}
	expectIncidents(t, app, 1)
}
