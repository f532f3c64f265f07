package module_test

import (
	"fmt"
	"testing"
	"time"

	"holdfast/app/apptest"
	"holdfast/backend/core/testtier"
	"holdfast/backend/core/waittest"
	"holdfast/backend/desk"
	"holdfast/backend/engine/record"
	"holdfast/backend/itsm/maintenance"
	"holdfast/backend/itsm/maintenance/service"
	"holdfast/backend/site"
)

var passes = answers{maintenance.Check: {Value: maintenance.Pass}}

func TestInspectionsFollowTheCalendar(t *testing.T) {
	app := newSite(t)
	first := addPrinter(t, app, "A")
	app.Create(t, "asset", fields{"name": "Laptop", "class": "laptop"})
	plan := monthlyPlan(t, app)
	submit(t, app, expectOpen(t, app, "A 10-30")[0], passes)
	addPrinter(t, app, "B")
	expectOpen(t, app, "B 10-30")
	view := apptest.Get[service.AssetMaintenance](t, app, "/assets/"+first+"/maintenance")
	if len(view.History) != 1 || view.History[0].Status != maintenance.Passed || view.Plans[0].NextDue != "2026-11-30" {
		t.Errorf("the asset shows %+v", view)
	}

	app.Clock.AdvanceDays(24)
	addPrinter(t, app, "C")
	expectOpen(t, app, "A 11-30", "B 10-30", "B 11-30", "C 11-30")
	overdue := apptest.Get[site.Page](t, app, "/records?kind=inspection&view=overdue").Total
	if shown := apptest.Get[service.MaintenancePlanView](t, app, "/maintenance-plans/"+plan); overdue != 1 || shown.Overdue != 1 {
		t.Errorf("%d are listed as overdue, and the plan shows %+v", overdue, shown)
	}

	app.Clock.AdvanceDays(31)
	ids := expectOpen(t, app, "A 11-30", "A 12-30", "B 10-30", "B 11-30", "C 11-30", "C 12-30")
	submit(t, app, ids[2], passes)
	expectOpen(t, app, "A 11-30", "A 12-30", "B 12-30", "C 11-30", "C 12-30")
	expectIncidents(t, app, 0)
}

func TestChangedAndPausedPlan(t *testing.T) {
	app := newSite(t)
	addPrinter(t, app, "A")
	addPrinter(t, app, "B")
	plan := monthlyPlan(t, app)
	before := expectOpen(t, app, "A 10-30", "B 10-30")
	app.Edit(t, before[1], fields{"op": "transition", "to": "cancelled", "with": fields{"cancel_reason": "No access"}})
	app.Transition(t, plan, maintenance.Paused)
	expectOpen(t, app)
	app.Transition(t, plan, maintenance.Active)
	if after := expectOpen(t, app, "A 10-30"); after[0] != before[0] {
		t.Error("resuming the plan has created a second inspection")
	}
	app.Set(t, plan, "first_due_on", "2026-11-02")
	ids := expectOpen(t, app, "A 11-02", "B 11-02")

	own, one, other := app.CreateTeam(t, "Own"), app.CreateTeam(t, "One"), app.CreateTeam(t, "Other")
	app.Set(t, ids[1], "team", own)
	for _, team := range []string{one, other} {
		app.Set(t, plan, "team", team)
		schedule(t, app)
		if a, b := app.Record(t, ids[0]).Ref("team"), app.Record(t, ids[1]).Ref("team"); a.String() != team || b.String() != own {
			t.Errorf("the teams are %s and %s, want the plan's and the one that was chosen", a, b)
		}
	}
}

func TestRetiredAndMergedAssets(t *testing.T) {
	app := newSite(t)
	kept, duplicate, retired := addPrinter(t, app, "A"), addPrinter(t, app, "B"), addPrinter(t, app, "C")
	monthlyPlan(t, app)
	submit(t, app, expectOpen(t, app, "A 10-30", "B 10-30", "C 10-30")[1], passes)
	apptest.Post[site.RecordView](t, app, "/records/"+retired+"/changes", apptest.TransitionBody("retired", fields{"status_reason": "Old"}))
	apptest.Post[any](t, app, "/assets/"+duplicate+"/merge", fields{"into": kept})
	waittest.True(t, "the history to follow", func() bool {
		return apptest.Get[service.AssetMaintenance](t, app, "/assets/"+kept+"/maintenance").Total == 1
	})
	expectOpen(t, app)
}

func TestMovedAssetIsInspectedAtItsNewSite(t *testing.T) {
	app := newSite(t)
	app.Create(t, "site", fields{"title": "Paris", "code": "PAR"})
	inspected, due := addPrinter(t, app, "A"), addPrinter(t, app, "B")
	monthlyPlan(t, app)
	before := expectOpen(t, app, "A 10-30", "B 10-30")
	submit(t, app, before[0], passes)
	app.Settle(t)
	apptest.Post[site.BulkEditResult](t, app, "/moves", fields{"records": []string{inspected, due}, "site": "PAR"})
	waittest.True(t, "the inspections to follow", func() bool {
		return app.Record(t, before[0]).Ref(maintenance.FieldAsset).String() != inspected &&
			app.Record(t, before[1]).Ref(maintenance.FieldAsset).String() != due
	})
	schedule(t, app)
	open := inspections(app, maintenance.Open)
	if len(open) != 1 || open[0].Space.Site() != "PAR" || open[0].Text("title") != "Service: B" {
		t.Errorf("the open inspections are %+v", open)
	}
}

func TestMeterPlan(t *testing.T) {
	app := newSite(t)
	printer := addPrinter(t, app, "A")
	app.Create(t, maintenance.KindPlan, fields{"title": "Kit", "assets": []string{printer}, "meter_interval": 10_000}, maintenance.Active)
	read := func(pages int, want ...string) []string {
		t.Helper()
		app.Clock.Advance(time.Minute)
		app.Set(t, printer, "meter_reading", pages)
		return expectOpen(t, app, want...)
	}
	read(8_000)
	read(80_000, "A 10-23") // a typing error
	read(9_100, "A 11-06")
	read(8_100)
	id := read(9_000, "A 11-06")[0]
	app.Clock.Advance(time.Minute)
	submit(t, app, id, answers{maintenance.Meter: {Value: "12000"}, maintenance.Check: {Value: maintenance.Pass}})
	expectOpen(t, app)
	read(20_000)
	read(50) // a new meter
	read(9_500, "A 11-06")
	read(13_000, "A 10-23")
}

func TestMeterIsDueFromTheDayOnWhichItReachesTheInterval(t *testing.T) {
	app := newSite(t)
	far, near, moved := addPrinter(t, app, "A"), addPrinter(t, app, "B"), addPrinter(t, app, "C")
	app.Create(t, maintenance.KindPlan, fields{"title": "Kit", "class": "printer", "meter_interval": 500}, maintenance.Active)
	for printer, reading := range map[string]int{far: 5_000, near: 450, moved: 450} {
		app.Set(t, printer, "meter_reading", reading)
	}
	app.Set(t, far, "location", "Basement")
	app.Set(t, far, "asset_tag", "PR-1")
	app.Set(t, expectOpen(t, app, "A 10-23", "B 11-06", "C 11-06")[2], "due_on", "2026-11-20")
	for _, reading := range []int{500, 600} {
		app.Clock.AdvanceDays(1)
		app.Set(t, near, "meter_reading", reading)
		app.Set(t, moved, "meter_reading", reading)
		expectOpen(t, app, "A 10-23", "B 10-24", "C 11-20")
	}
	const overdue = "kind=inspection&view=overdue&sort=due_on"
	rows := apptest.Get[site.RecordList](t, app, "/records?"+overdue+"&fields=location&fields=asset_tag").Records
	if len(rows) != 2 || rows[0].Display["location"] != "Basement" || rows[0].Display["asset_tag"] != "PR-1" {
		t.Errorf("overdue are %+v", rows)
	}
	apptest.AssertContains(t, app.Body(t, "/records/export?"+overdue+"&columns=location&columns=asset_tag"), "Basement", "PR-1")
}

func TestAssetHasOneReadingUnderAllPlans(t *testing.T) {
	app := newSite(t)
	printer := app.Create(t, "asset", fields{"name": "A", "class": "printer", "meter_reading": 500})
	for _, interval := range []int{500, 100_000} {
		app.Create(t, maintenance.KindPlan, fields{"title": "Kit", "class": "printer", "meter_interval": interval}, maintenance.Active)
	}
	id := expectOpen(t, app, "A 10-23")[0]
	app.Clock.Advance(time.Minute)
	submit(t, app, id, answers{maintenance.Meter: {Value: "12350"}, maintenance.Check: {Value: maintenance.Pass}})
	expectOpen(t, app)
	plans := apptest.Get[service.AssetMaintenance](t, app, "/assets/"+printer+"/maintenance").Plans
	if len(plans) != 2 || plans[0].Meter != 12_350 || plans[1].Meter != 12_350 {
		t.Errorf("the asset shows %+v", plans)
	}
}

func TestConsequencesAreShownBeforehand(t *testing.T) {
	app := newSite(t)
	printer := addPrinter(t, app, "A")
	plan := app.Create(t, maintenance.KindPlan, fields{
		"title": "Service", "class": "printer", "repeat_interval": 1, "repeat_unit": "month", "first_due_on": "2026-10-15",
	})
	app.Settle(t)
	if next := apptest.Get[service.MaintenancePlanView](t, app, "/maintenance-plans/"+plan).NextDue; next != "2026-10-15" {
		t.Errorf("the draft is next due on %s", next)
	}
	app.Transition(t, plan, maintenance.Active)
	expectOpen(t, app, "A 10-15")
	for _, id := range []string{printer, plan} {
		apptest.AssertContains(t, app.Body(t, "/records/"+id+"/uses"), "Scheduled inspections are cancelled")
	}
	app.Edit(t, printer, fields{"op": "archive"})
	expectOpen(t, app)
}

func TestPlanIsValidated(t *testing.T) {
	app := newSite(t)
	plan := app.Create(t, maintenance.KindPlan, fields{"title": "Empty"})
	app.AssertRefused(t, "/records/"+plan+"/changes", apptest.TransitionBody(maintenance.Active, nil), "Choose a class")
	for field, value := range map[string]int{"repeat_interval": 0, "lead_days": -1, "meter_interval": -5} {
		edit := apptest.EditBody(fields{"op": "set", "field": field, "value": value})
		app.AssertRefused(t, "/records/"+plan+"/changes", edit, "must be between")
	}
	item := addPressure(t, app, plan)
	for value, want := range map[string]string{"5 bar": "not a valid limit", "4": "above the upper limit"} {
		edit := apptest.EditBody(fields{"op": "set", "field": "lower_limit", "value": value})
		app.AssertRefused(t, "/records/"+item+"/changes", edit, want)
	}
}

func TestEachInspectionIsCreatedOnceAcrossAChangeOfLeader(t *testing.T) {
	testtier.Slow(t)
	scheduleAcrossLeaders(t, 200)
}

func BenchmarkPlanOver10000Assets(b *testing.B) {
	for b.Loop() {
		scheduleAcrossLeaders(b, 10_000)
	}
}

// scheduleAcrossLeaders stops the leader as soon as another node has the first inspections of a plan.
func scheduleAcrossLeaders(t testing.TB, count int) {
	nodes := apptest.NewNodes(t, 3)
	first, others := nodes[0], nodes[1:]
	var drafts []record.Draft
	create := func(kind string, values map[string]record.Value) {
		values["class"] = record.Text("printer")
		draft, _, err := first.Desk().CreationDraft(desk.Actor{Site: "LYO"}, desk.Creation{Kind: kind, Fields: values})
		if drafts = append(drafts, draft); err == nil && (len(drafts) == 100 || kind == maintenance.KindPlan) {
			_, err = first.Desk().Store().Append(t.Context(), drafts...)
			first.WaitCommitted(t)
			drafts = nil
		}
		if err != nil {
			t.Fatal(err)
		}
	}
	for i := range count {
		create("asset", map[string]record.Value{"name": record.Text(fmt.Sprint("Printer ", i))})
	}
	create(maintenance.KindPlan, map[string]record.Value{"title": record.Text("Service"), "repeat_interval": record.Integer(1)})
	first.Settle(t)
	plan := first.Desk().Records().Find(maintenance.KindPlan, nil)[0]
	activation := desk.SystemDraft(plan.Space, "edit", []record.Mutation{desk.TransitionTo(plan, maintenance.Active)})
	if _, err := first.Desk().Store().Append(t.Context(), activation); err != nil {
		t.Fatal(err)
	}
	started, listed := time.Now(), func(app *apptest.App) int { return app.Tables().For(maintenance.KindInspection).Len() }
	waittest.True(t, "the first inspections", func() bool { return listed(others[0]) > 0 })
	first.Stop(t)
	t.Logf("the leader stopped after %d of %d inspections", listed(others[0]), count)
	// One more asset shows that the new leader has taken over, even if the old one had finished.
	draft, _, err := others[0].Desk().CreationDraft(desk.Actor{Site: "LYO"}, desk.Creation{Kind: "asset", Fields: map[string]record.Value{
		"name": record.Text("Late"), "class": record.Text("printer"),
	}})
	if _, failed := others[0].Desk().Store().Append(t.Context(), draft); err != nil || failed != nil {
		t.Fatal(err, failed)
	}
	waittest.Equal(t, "all inspections", count+1, func() int {
		for _, node := range others {
			node.RunJobs(t, service.SchedulingJob)
		}
		return min(listed(others[0]), listed(others[1]))
	})
	for _, node := range others {
		node.Settle(t)
	}
	t.Logf("all were committed after %v", time.Since(started))
	assets := map[record.ID]bool{}
	for _, state := range inspections(others[0], maintenance.Open) {
		assets[state.Ref(maintenance.FieldAsset)] = true
	}
	if listed(others[0]) != count+1 || len(assets) != count+1 {
		t.Errorf("%d inspections for %d assets, want %d", listed(others[0]), len(assets), count+1)
	}
	apptest.AssertOmits(t, others[0].Body(t, "/conflicts"), maintenance.KindInspection)
}
