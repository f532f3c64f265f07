package module_test

import (
	"testing"

	"github.com/google/uuid"

	"holdfast/app/apptest"
	"holdfast/backend/core/waittest"
	"holdfast/backend/itsm/maintenance"
	"holdfast/backend/itsm/maintenance/service"
	"holdfast/backend/site"
)

func TestTwoPeopleInspectOffline(t *testing.T) {
	ana, ben, cem := apptest.NewOffice(t)
	printer := addPrinter(t, ana, "A")
	plan := monthlyPlan(t, ana)
	pressure := addPressure(t, ana, plan)
	seal := ana.Create(t, maintenance.KindItem, fields{"title": "Seal", "maintenance_plan": plan})
	addPrinter(t, ana, "B")
	ids := expectOpen(t, ana, "A 10-30", "B 10-30")
	good := answers{pressure: {Value: "2"}, seal: {Value: maintenance.Pass}}
	for _, laptop := range []*apptest.App{ben, cem} {
		laptop.CatchUpWith(t, ana)
		laptop.GoOffline(t)
	}
	retried := submit(t, ben, ids[0], answers{pressure: {Value: "3.5", Note: "*Hissing*"}, seal: {Value: maintenance.Pass}})
	apptest.Post[site.RecordView](t, ben, "/inspections/"+ids[0]+"/results", retried)
	if status := ben.Record(t, ids[0]).Text("status"); status != maintenance.Failed {
		t.Errorf("offline, the inspection is %s", status)
	}
	submit(t, ben, ids[1], good)
	submit(t, cem, ids[0], answers{pressure: {Value: "4"}, seal: {Value: maintenance.Pass}})
	submit(t, cem, ids[1], answers{pressure: {Value: "2"}, seal: {Value: maintenance.Fail}})
	for _, laptop := range []*apptest.App{ben, cem} {
		laptop.GoOnline(t)
		laptop.WaitCommitted(t)
	}
	ana.WaitForStatus(t, ids[1], maintenance.Failed)
	incident := expectIncidents(t, ana, 2)[0]
	apptest.AssertContains(t, incident.Text("title")+incident.Text("description"), "Pressure (A)", "3.5 bar", "Hissing")
	apptest.AssertContains(t, ana.Body(t, "/records/"+printer+"/links"), incident.ID.String())
	apptest.AssertOmits(t, ana.Body(t, "/conflicts"), ids...)

	ana.Set(t, pressure, "upper_limit", "9")
	ana.Set(t, pressure, "title", "Renamed")
	reports := apptest.Get[service.InspectionView](t, ana, "/inspections/"+ids[0]).Reports
	if len(reports) != 2 || len(reports[0].Results) != 2 {
		t.Fatalf("the reports are %+v", reports)
	}
	if r := reports[0].Results[0]; r.Label != "Pressure" || r.Max != "3" || !r.Failed || r.Incident.ID != incident.ID.String() {
		t.Errorf("the result is %+v", r)
	}
	apptest.AssertContains(t, ana.PDFText(t, "/records/"+ids[0]+"/paper", "inspection"), "Pressure: 3.5 bar")
}

func TestPhoneInspectsWhileThePlanChanges(t *testing.T) {
	app := newSite(t)
	addPrinter(t, app, "A")
	plan := monthlyPlan(t, app)
	pressure := addPressure(t, app, plan)
	photo := app.Create(t, maintenance.KindItem, fields{"title": "Gauge", "maintenance_plan": plan, "item_type": "photo"})
	id := expectOpen(t, app, "A 10-30")[0]
	phone := app.OnPhone(app.Actor().Person.String())
	data := apptest.PhoneData[service.PhoneInspections](t, phone, "inspections")
	if len(data.Inspections) != 1 || data.Inspections[0].Due != "2026-10-30" {
		t.Fatalf("the phone has %+v", data)
	}
	app.Set(t, pressure, "upper_limit", "9")
	app.Create(t, maintenance.KindItem, fields{"title": "Added", "maintenance_plan": plan})
	app.Transition(t, plan, maintenance.Paused)
	expectOpen(t, app)

	input := service.PhoneInspectionInput{Items: data.Forms[plan].Items, Answers: answers{pressure: {Value: "4"}, photo: {Value: "1"}}}
	early := phone.NewAction("inspect", id, input)
	phone.AssertRefused(t, early.Path(), early, "photo for “Gauge” is missing")
	picture := apptest.PNG(t)
	upload := phone.NewAction("inspection-photo", id, fields{"file": apptest.PhoneFile("Gauge.png", "image/png", picture)})
	phone.Upload(t, upload, picture)
	phone.Send(t, upload)
	phone.Send(t, phone.Do(t, "inspect", id, input))
	app.WaitForStatus(t, id, maintenance.Failed)
	expectIncidents(t, app, 1)
	app.Transition(t, plan, maintenance.Active)
	expectOpen(t, app)
}

func TestOutcomeNeedsTheForm(t *testing.T) {
	app := newSite(t)
	addPrinter(t, app, "A")
	addPressure(t, app, monthlyPlan(t, app))
	id := expectOpen(t, app, "A 10-30")[0]
	app.AssertRefused(t, "/records/"+id+"/changes", apptest.TransitionBody(maintenance.Passed, nil), "Fill in the inspection form")
	app.AssertRefused(t, "/inspections/"+id+"/results", service.InspectionSubmission{ID: uuid.NewString(), Answers: answers{}}, "no answer")
}

func TestRestrictedAssetStaysSecret(t *testing.T) {
	ana, ben, _ := apptest.NewOffice(t)
	team := ana.CreateTeam(t, "Security", ana)
	ana.Create(t, "asset", fields{"name": "Vault", "class": "printer", "restricted_to": team})
	monthlyPlan(t, ana)
	waittest.True(t, "the inspection", func() bool {
		schedule(t, ana)
		return len(inspections(ana, maintenance.Open)) == 1
	})
	id := expectOpen(t, ana, "Vault 10-30")[0]
	submit(t, ana, id, answers{maintenance.Check: {Value: maintenance.Fail}})
	if incident := expectIncidents(t, ana, 1)[0]; incident.RestrictedTo().String() != team {
		t.Error("the incident is not restricted")
	}
	ben.CatchUpWith(t, ana)
	apptest.AssertOmits(t, ben.Body(t, "/records?kind=inspection&view=all")+ben.Body(t, "/records?kind=incident&view=all"), "Vault")
}

func TestRequesterCannotSetUpAPlan(t *testing.T) {
	app := newSite(t)
	plan := monthlyPlan(t, app)
	requester := app.As(app.Create(t, "person", fields{"title": "Eva", "roles": []string{"requester"}}))
	requester.AssertRefused(t, "/records/maintenance_plan", fields{"fields": fields{"title": "Mine"}}, "maintenance plans")
	requester.AssertRefused(t, "/records/inspection_item", apptest.CreateBody("title", "X", "maintenance_plan", plan), "maintenance plans")
}
