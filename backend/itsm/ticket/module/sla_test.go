package module_test

import (
	"strings"
	"testing"
	"time"

	"github.com/google/uuid"

	"holdfast/app/apptest"
	"holdfast/backend/desk"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/itsm/ticket"
	ticketservice "holdfast/backend/itsm/ticket/service"
	"holdfast/backend/service/sla"
)

func clocksOf(t *testing.T, p *apptest.App, id record.ID, now time.Time) map[sla.Metric]sla.Clock {
	t.Helper()
	state, err := p.Store().View(id)
	if err != nil {
		t.Fatal(err)
	}
	clocks := map[sla.Metric]sla.Clock{}
	for _, clock := range ticketservice.Clocks(p.Desk(), state, now) {
		clocks[clock.Metric] = clock
	}
	return clocks
}

func TestStoppedSLAKeepsTheTargetInForceWhenItStopped(t *testing.T) {
	p := apptest.New(t, apptest.Frozen())
	p.PublishFile(t, "sla/standard.yaml", "label: Standard\nkind: incident\ndefault: true\npromises:\n"+slaTargets("4 hours", "24 hours"))
	created, err := p.Desk().Create(t.Context(), p.Actor(), desk.Creation{Kind: ticket.Incident, Fields: map[string]record.Value{
		"title": record.Text("No signal"), "caller_name": record.Text("Ben"), "channel": record.Text("phone"),
	}})
	if err != nil {
		t.Fatal(err)
	}
	id := created.ID
	p.Clock.Advance(2 * time.Hour)
	p.CommitMutations(t, id, record.Mutation{
		Op: record.OpAppend, Field: trait.FieldReplies, Item: uuid.New(),
		Value: record.Named(map[string]record.Value{trait.ItemText: record.Text("Look at the cable")}),
	})
	p.Clock.Advance(time.Hour)
	p.PublishFile(t, "sla/standard.yaml", "label: Standard\nkind: incident\ndefault: true\npromises:\n"+slaTargets("1 hour", "2 hours"))
	p.Clock.Advance(time.Minute)
	got := clocksOf(t, p, id, p.Clock.Now())
	if c := got[sla.FirstResponse]; c.Status != sla.Met || len(c.Breaches) > 0 || c.Deadline.Explanation.Target.String() != "4 hours" {
		t.Errorf("answered in time by what was promised then: %+v", c)
	}
	if c := got[sla.Resolution]; len(c.Breaches) != 1 || c.Deadline.Explanation.Target.String() != "2 hours" {
		t.Errorf("what is open goes by what is promised now: %+v", c)
	}
}

// slaTargets returns the YAML list that gives every priority the same targets.
func slaTargets(response, resolution string) string {
	var lines strings.Builder
	for _, priority := range []string{"1", "2", "3", "4", "5"} {
		lines.WriteString("  - {priority: \"" + priority + "\", first_response: " + response + ", resolution: " + resolution + "}\n")
	}
	return lines.String()
}

func TestSLARemindersAreRecordedOnce(t *testing.T) {
	p := apptest.New(t, apptest.Frozen())
	p.PublishFile(t, "sla/standard.yaml", "label: Standard\nkind: incident\ndefault: true\npromises:\n"+slaTargets("4 hours", "10 hours"))
	id := p.ReportIncident(t)
	assertReminders := func(want int) {
		t.Helper()
		p.RunJobs(t, "sla-reminders")
		state, err := p.Store().Committed(id)
		if err != nil || len(state.Fields[trait.FieldReminders].Items) != want {
			t.Errorf("%d steps are noted, want %d; %v", len(state.Fields[trait.FieldReminders].Items), want, err)
		}
	}
	p.Clock.Advance(6 * time.Hour)
	assertReminders(0)
	p.PublishFile(t, "levels/standard.yaml", "keep_informed: true\n")
	assertReminders(1)
	assertNotices := func(want string) {
		t.Helper()
		notices := apptest.Get[ticketservice.SLANotices](t, p, "/clock-notices")
		got := ""
		for _, one := range notices.Notices {
			got += one.Clock + " " + one.Step + ";"
		}
		if got != want {
			t.Errorf("whoever has it is told %q, want %q", got, want)
		}
	}
	assertNotices("")
	p.CommitMutations(t, id, record.Mutation{Op: record.OpSet, Field: trait.FieldAssignee, Value: record.Ref(p.Actor().Person)})
	p.AwaitLists(t.Context())
	assertNotices("first_response ;resolution 50%;") // the breach is shown before the leader records it
	p.Clock.Advance(2 * time.Hour)
	assertReminders(2)
	assertNotices("first_response ;resolution 75%;")
}

func TestSLADraftPreviewsItsEffectOnOpenTickets(t *testing.T) {
	p := apptest.New(t, apptest.Frozen())
	const file = "sla/standard.yaml"
	level := func(resolution string) string {
		return "label: Standard\nkind: incident\ndefault: true\npromises:\n" + slaTargets("4 hours", resolution)
	}
	p.PublishFile(t, file, level("10 hours"))
	p.ReportIncident(t)
	p.AwaitLists(t.Context())
	// The first response is due before the resolution, which moves all the same.
	for resolution, want := range map[string][2]int{"10 hours": {0, 0}, "3 hours": {1, 0}, "90 hours": {0, 1}} {
		got, err := ticketservice.PreviewSLAs(t.Context(), p.Services(), p.Parts().Config, file, level(resolution), false)
		if err != nil || got.Tickets != 1 || [2]int{got.Earlier, got.Later} != want {
			t.Errorf("with %s: %+v, %v", resolution, got, err)
		}
	}
	none, err := ticketservice.PreviewSLAs(
		t.Context(), p.Services(), p.Parts().Config, file, "label: Standard\nkind: incident\ndefault: true\npromises: []\n", false,
	)
	if err != nil || none.Later != 1 || none.Examples[0].After != nil {
		t.Errorf("with nothing promised: %+v, %v", none, err)
	}
	if _, err := ticketservice.PreviewSLAs(t.Context(), p.Services(), p.Parts().Config, file, "label: 1\n", false); err == nil {
		t.Error("a draft with mistakes has effects")
	}
}

func TestACalendarsFormShowsWhenItOpensNext(t *testing.T) {
	p := apptest.New(t, apptest.Frozen())
	configuration := p.Parts().Config
	file, err := configuration.File(t.Context(), "calendars/office.yaml", "")
	if err != nil {
		t.Fatal(err)
	}
	form, err := configuration.Form(t.Context(), file.Path, file.Text, nil)
	if err != nil || form.Text != file.Text || len(form.Opens) != 10 || form.Value["zone"] != "Europe/Berlin" {
		t.Fatalf("%+v, %v", form, err)
	}
	form.Value["zone"] = "Europe/Berlim"
	wrong, err := configuration.Form(t.Context(), file.Path, file.Text, form.Value)
	if err != nil || len(wrong.Problems) != 1 || !strings.Contains(wrong.Text, "# Dates with different hours") {
		t.Errorf("%+v, %v", wrong, err)
	}
}
