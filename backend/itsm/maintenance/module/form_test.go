package module_test

import (
	"slices"
	"testing"
	"time"

	"github.com/google/uuid"

	"holdfast/app/apptest"
	"holdfast/backend/core/waittest"
	"holdfast/backend/engine/attachment"
	"holdfast/backend/itsm/maintenance"
	"holdfast/backend/itsm/maintenance/service"
	"holdfast/backend/site"
	"holdfast/backend/site/phone"
)

func TestAmbiguousLimitIsRefused(t *testing.T) {
	app := newSite(t)
	plan := monthlyPlan(t, app)
	item := func(limit string) fields {
		return fields{"title": "Load", "maintenance_plan": plan, "item_type": "reading", "upper_limit": limit}
	}
	for _, limit := range []string{"1.600", "1,600"} {
		app.AssertRefused(t, "/records/inspection_item", fields{"fields": item(limit)}, "Enter 1600 or "+limit+"0.")
	}
	for _, limit := range []string{"1600", "1,6000", "0.125"} {
		app.Create(t, maintenance.KindItem, item(limit))
	}
}

func TestFormKnowsThePreviousInspection(t *testing.T) {
	app := newSite(t)
	printer := addPrinter(t, app, "A")
	plan := monthlyPlan(t, app)
	app.Set(t, plan, "meter_interval", 5000)
	first := expectOpen(t, app, "A 10-30")[0]
	last := func() *service.LastMeterReading {
		return apptest.Get[service.InspectionMeter](t, app, "/inspections/"+first+"/meter").Last
	}
	if got := last(); got != nil {
		t.Errorf("a meter that was never read has %+v", got)
	}
	app.Set(t, printer, "meter_reading", 100)
	if got := last(); got == nil || *got != (service.LastMeterReading{Reading: 100, MaxIncrease: 10000}) {
		t.Errorf("the last reading is %+v", got)
	}
	app.Clock.Advance(time.Minute)
	submit(t, app, first, answers{maintenance.Meter: {Value: "250"}, maintenance.Check: {Value: maintenance.Pass}})
	app.Create(t, maintenance.KindInspection, fields{"title": "Again", "maintenance_plan": plan, "inspected_asset": printer})
	app.Settle(t)
	next := apptest.PhoneData[service.PhoneInspections](t, app.OnPhone(app.Actor().Person.String()), "inspections").Inspections[0]
	if next.Meter == nil || next.Meter.Reading != 250 || !next.LastInspected.Equal(app.Record(t, first).Time("inspected_at")) {
		t.Errorf("the phone has %+v with the meter %+v", next, next.Meter)
	}
}

func TestRequiredCustomField(t *testing.T) {
	app := newSite(t)
	for _, name := range []string{"A", "B", "C"} {
		addPrinter(t, app, name)
	}
	plan := monthlyPlan(t, app)
	ids := expectOpen(t, app, "A 10-30", "B 10-30", "C 10-30")
	before, unaware, asked := ids[0], ids[1], ids[2]
	passed := answers{maintenance.Check: {Value: maintenance.Pass}}
	submit(t, app, before, passed)
	app.Clock.Advance(time.Minute)
	const path, file = "fields/inspection.yaml", "kinds: [inspection]\nfields: [{key: permit, label: Permit, type: text, required: true}]\n"
	edited, err := app.Parts().Config.Edit(t.Context(), path, file, app.DraftCommit(t, path))
	if err != nil || len(edited.Problems) > 0 {
		t.Fatal(err, edited)
	}
	app.Publish(t)
	app.Clock.Advance(time.Minute)
	incomplete := func(id string) []string { return apptest.Get[site.RecordView](t, app, "/records/"+id).Incomplete }
	waittest.True(t, "the field", func() bool { return len(incomplete(asked)) > 0 })
	app.AssertRefused(t, "/inspections/"+asked+"/results", service.InspectionSubmission{ID: uuid.NewString(), Answers: passed}, "Permit")

	phone := app.OnPhone(app.Actor().Person.String())
	data := apptest.PhoneData[service.PhoneInspections](t, phone, "inspections")
	if len(data.Fields) != 1 || !slices.Equal(data.Inspections[0].Missing, []string{"own_permit"}) {
		t.Fatalf("the phone has %+v", data)
	}
	input := service.PhoneInspectionInput{Items: data.Forms[plan].Items, Answers: passed}
	phone.Do(t, "inspect", unaware, input)
	input.Fields = fields{"title": "Renamed"}
	other := phone.NewAction("inspect", asked, input)
	phone.AssertRefused(t, other.Path(), other, "not available in the phone app")
	input.Fields = fields{"own_permit": "P-7"}
	phone.Do(t, "inspect", asked, input)
	for id, want := range map[string][]string{before: nil, unaware: {"own_permit"}, asked: nil} {
		app.WaitForStatus(t, id, maintenance.Passed)
		if got := incomplete(id); !slices.Equal(got, want) {
			t.Errorf("%s lacks %q, want %q", app.Record(t, id).Text("title"), got, want)
		}
	}
	if got := app.Record(t, asked).Text("own_permit"); got != "P-7" {
		t.Errorf("the permit is %q", got)
	}
	if app.Set(t, unaware, "own_permit", "P-8"); len(incomplete(unaware)) > 0 {
		t.Error("the mark outlasts the value")
	}
}

func TestPhotosArriveWithTheResults(t *testing.T) {
	app := newSite(t)
	addPrinter(t, app, "A")
	plan := monthlyPlan(t, app)
	gauge := app.Create(t, maintenance.KindItem, fields{"title": "Gauge", "maintenance_plan": plan, "item_type": "photo"})
	id := expectOpen(t, app, "A 10-30")[0]
	handset := app.OnPhone(app.Actor().Person.String())
	text, picture := []byte("no photo"), apptest.PNG(t)
	attach := handset.NewAction("inspection-photo", id, fields{"file": apptest.PhoneFile("Gauge.txt", "text/plain", text)})
	handset.Upload(t, attach, text)
	handset.Send(t, attach)
	given := answers{gauge: {Value: "1"}}
	app.AssertRefused(t, "/inspections/"+id+"/results", service.InspectionSubmission{ID: uuid.NewString(), Answers: given}, "is missing")

	photo := phone.PhonePhoto{ID: uuid.NewString(), PhoneFile: apptest.PhoneFile("Gauge.png", "image/png", picture)}
	items := apptest.PhoneData[service.PhoneInspections](t, handset, "inspections").Forms[plan].Items
	action := handset.NewAction(
		"inspect", id, service.PhoneInspectionInput{Items: items, Answers: given, Photos: []phone.PhonePhoto{photo}},
	)
	handset.AssertRefused(t, action.Path(), action, `"upload_incomplete"`)
	upload := action
	upload.ID = photo.ID
	handset.Upload(t, upload, picture)
	handset.Send(t, action)
	handset.Send(t, action)
	app.WaitForStatus(t, id, maintenance.Passed)
	if files := attachment.Of(app.Record(t, id)); len(files) != 2 || files[1].Name != "Gauge.png" {
		t.Errorf("the files are %+v", files)
	}
}

func TestAMeterReadingThatIsCorrectedOnTheAssetSchedulesFromTheRightValue(t *testing.T) {
	for _, mistyped := range []string{"500000", "5000"} {
		app := newSite(t)
		printer := addPrinter(t, app, "A")
		app.Set(t, monthlyPlan(t, app), "meter_interval", 10000)
		first := expectOpen(t, app, "A 10-30")[0]
		app.Clock.Advance(time.Minute)
		submit(t, app, first, answers{maintenance.Meter: {Value: mistyped}, maintenance.Check: {Value: maintenance.Pass}})
		for _, step := range []struct{ reading, open int }{{50000, 0}, {58000, 0}, {60000, 1}} {
			schedule(t, app)
			app.Clock.Advance(time.Hour)
			app.Set(t, printer, "meter_reading", step.reading)
			if schedule(t, app); len(inspections(app, maintenance.Open)) != step.open {
				t.Errorf("after %s, %d opens %d inspections", mistyped, step.reading, len(inspections(app, maintenance.Open)))
			}
		}
	}
}
