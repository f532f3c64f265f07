package module_test

import (
	"fmt"
	"slices"
	"testing"

	"github.com/google/uuid"

	"holdfast/app/apptest"
	"holdfast/backend/core/waittest"
	"holdfast/backend/engine/record"
	"holdfast/backend/itsm/maintenance"
	"holdfast/backend/itsm/maintenance/service"
	"holdfast/backend/site"
)

type (
	fields  = apptest.Fields
	answers = map[string]maintenance.InspectionAnswer
)

// newSite returns a site on 23 October 2026.
func newSite(t *testing.T) *apptest.App {
	return apptest.New(t, apptest.FrozenAt(apptest.OfficeStart), apptest.WithSite(apptest.Office))
}

func addPrinter(t testing.TB, app *apptest.App, name string) string {
	return app.Create(t, "asset", fields{"name": name, "class": "printer"})
}

// monthlyPlan activates a plan for all printers that is due on the 30th.
func monthlyPlan(t testing.TB, app *apptest.App) string {
	return app.Create(t, maintenance.KindPlan, fields{
		"title": "Service", "class": "printer", "repeat_interval": 1, "repeat_unit": "month", "first_due_on": "2026-10-30",
	}, maintenance.Active)
}

func addPressure(t testing.TB, app *apptest.App, plan string) string {
	return app.Create(t, maintenance.KindItem, fields{
		"title": "Pressure", "maintenance_plan": plan, "item_type": "reading",
		"lower_limit": "1,5", "upper_limit": "3", "reading_unit": "bar",
	})
}

func schedule(t testing.TB, app *apptest.App) {
	t.Helper()
	app.Settle(t)
	app.RunJobs(t, service.SchedulingJob)
	app.Settle(t)
}

func inspections(app *apptest.App, statuses ...string) []*record.State {
	return app.Desk().Records().Find(maintenance.KindInspection, map[string][]string{"status": statuses})
}

// expectOpen runs the job, and compares the open inspections, each as its asset and due date. It returns their ids in that order.
func expectOpen(t *testing.T, app *apptest.App, want ...string) (ids []string) {
	t.Helper()
	schedule(t, app)
	found, got := map[string]string{}, []string{}
	for _, state := range inspections(app, maintenance.Open) {
		name := app.Record(t, state.Ref(maintenance.FieldAsset).String()).Text("name")
		line := name + " " + state.Time("due_on").In(app.Services().Zone()).Format("01-02")
		found[line], got = state.ID.String(), append(got, line)
	}
	if slices.Sort(got); !slices.Equal(got, want) {
		t.Fatalf("open inspections: got %q, want %q", got, want)
	}
	for _, line := range want {
		ids = append(ids, found[line])
	}
	return ids
}

func submit(t *testing.T, app *apptest.App, id string, given answers) service.InspectionSubmission {
	t.Helper()
	body := service.InspectionSubmission{ID: uuid.NewString(), Answers: given}
	apptest.Post[site.RecordView](t, app, "/inspections/"+id+"/results", body)
	return body
}

func expectIncidents(t *testing.T, app *apptest.App, want int) []*record.State {
	t.Helper()
	waittest.For(t, "the incidents", func() (string, bool) {
		app.Settle(t)
		got := len(app.Desk().Having("incident", nil))
		return fmt.Sprint(got), got == want
	})
	return app.Desk().Records().Find("incident", nil)
}
