package program

import (
	"net/http"
	"strings"
	"testing"
	"time"

	"github.com/google/uuid"

	"holdfast/backend/desk"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/itsm/ticket"
	ticketapi "holdfast/backend/itsm/ticket/httpapi"
	"holdfast/backend/service/sla"
)

// writeConfig puts a file into the draft and publishes it.
func writeConfig(t *testing.T, p *Program, name, text string) {
	t.Helper()
	edited, err := p.Services().Config.Edit(t.Context(), name, text, commitOf(t, p, name))
	if err != nil || len(edited.Problems) > 0 {
		t.Fatalf("%v, %+v", err, edited.Problems)
	}
	if got := publish(t, p); got.State != "published" {
		t.Fatalf("the publication is %s", got.State)
	}
}

func clocksOf(t *testing.T, p *Program, id record.ID, now time.Time) map[sla.Metric]sla.Clock {
	t.Helper()
	state, err := p.site.store.View(id)
	if err != nil {
		t.Fatal(err)
	}
	clocks := map[sla.Metric]sla.Clock{}
	for _, clock := range p.site.desk.Clocks(state, now) {
		clocks[clock.Metric] = clock
	}
	return clocks
}

func TestAStoppedClockKeepsTheVersionThatItStoppedUnder(t *testing.T) {
	p, clock := dated(t)
	defer shutAt(t, p)
	writeConfig(t, p, "sla/standard.yaml", "label: Standard\nkind: incident\ndefault: true\npromises:\n"+promisesOf("4 hours", "24 hours"))
	made, err := p.site.desk.Create(t.Context(), p.site.actor(), desk.Creation{Kind: ticket.Incident, Fields: map[string]record.Value{
		"title": record.Text("No signal"), "caller_name": record.Text("Ben"), "channel": record.Text("phone"),
	}})
	if err != nil {
		t.Fatal(err)
	}
	id := made.ID
	clock.pass(2 * time.Hour)
	edited(t, p, id, record.Mutation{
		Op: record.OpAppend, Field: trait.FieldReplies, Item: uuid.New(),
		Value: record.Named(map[string]record.Value{trait.ItemText: record.Text("Look at the cable")}),
	})
	clock.pass(time.Hour)
	writeConfig(t, p, "sla/standard.yaml", "label: Standard\nkind: incident\ndefault: true\npromises:\n"+promisesOf("1 hour", "2 hours"))
	clock.pass(time.Minute)
	got := clocksOf(t, p, id, clock.wall())
	if c := got[sla.FirstResponse]; c.Condition != sla.Met || len(c.Breaches) > 0 || c.Deadline.Explanation.Target.String() != "4 hours" {
		t.Errorf("answered in time by what was promised then: %+v", c)
	}
	if c := got[sla.Resolution]; len(c.Breaches) != 1 || c.Deadline.Explanation.Target.String() != "2 hours" {
		t.Errorf("what is open goes by what is promised now: %+v", c)
	}
}

// promisesOf promises the same for all priorities.
func promisesOf(response, resolution string) string {
	var lines strings.Builder
	for _, priority := range []string{"1", "2", "3", "4", "5"} {
		lines.WriteString("  - {priority: \"" + priority + "\", first_response: " + response + ", resolution: " + resolution + "}\n")
	}
	return lines.String()
}

func TestStepsOfAServiceLevelAreNotedOnce(t *testing.T) {
	p, clock := dated(t)
	defer shutAt(t, p)
	writeConfig(t, p, "sla/standard.yaml", "label: Standard\nkind: incident\ndefault: true\npromises:\n"+promisesOf("4 hours", "10 hours"))
	id := report(t, p)
	look := func(want int) {
		t.Helper()
		followed(t, p)
		for range 2 {
			if err := p.site.sharing.noteReminders(t.Context()); err != nil {
				t.Fatal(err)
			}
			until(t, p, func() bool { return p.site.store.PendingCount() == 0 })
		}
		state, err := p.site.store.Committed(id)
		if err != nil || len(state.Fields[ticket.FieldReminders].Items) != want {
			t.Errorf("%d steps are noted, want %d; %v", len(state.Fields[ticket.FieldReminders].Items), want, err)
		}
	}
	clock.pass(6 * time.Hour)
	look(0)
	writeConfig(t, p, "levels/standard.yaml", "keep_informed: true\n")
	look(1)
	told := func(want string) {
		t.Helper()
		var notices ticketapi.ClockNotices
		asker(t, p)(http.MethodGet, "/clock-notices", "", &notices)
		got := ""
		for _, one := range notices.Notices {
			got += one.Clock + " " + one.Step + ";"
		}
		if got != want {
			t.Errorf("whoever has it is told %q, want %q", got, want)
		}
	}
	told("")
	edited(t, p, id, record.Mutation{Op: record.OpSet, Field: trait.FieldAssignee, Value: record.Ref(p.site.actor().Person)})
	followed(t, p)
	told("resolution 50%;")
	clock.pass(2 * time.Hour)
	look(2)
	told("resolution 75%;")
}

func TestWhatADraftWouldChangeForOpenTickets(t *testing.T) {
	p, _ := dated(t)
	defer shutAt(t, p)
	const file = "sla/standard.yaml"
	level := func(resolution string) string {
		return "label: Standard\nkind: incident\ndefault: true\npromises:\n" + promisesOf("4 hours", resolution)
	}
	writeConfig(t, p, file, level("10 hours"))
	report(t, p)
	followed(t, p)
	configuration := p.Services().Config
	for resolution, want := range map[string][2]int{"10 hours": {0, 0}, "3 hours": {1, 0}, "90 hours": {0, 0}} { // the answer is due before the solution
		got, err := configuration.Effects(t.Context(), file, level(resolution), false)
		if err != nil || got.Tickets != 1 || [2]int{got.Earlier, got.Later} != want {
			t.Errorf("with %s: %+v, %v", resolution, got, err)
		}
	}
	none, err := configuration.Effects(t.Context(), file, "label: Standard\nkind: incident\ndefault: true\npromises: []\n", false)
	if err != nil || none.Later != 1 || none.Examples[0].After != nil {
		t.Errorf("with nothing promised: %+v, %v", none, err)
	}
	if _, err := configuration.Effects(t.Context(), file, "label: 1\n", false); err == nil {
		t.Error("a draft with mistakes has effects")
	}
}

func TestACalendarsFormShowsWhenItOpensNext(t *testing.T) {
	p, _ := dated(t)
	defer shutAt(t, p)
	configuration := p.Services().Config
	file, err := configuration.File(t.Context(), "calendars/office.yaml", "")
	if err != nil {
		t.Fatal(err)
	}
	form, err := configuration.Form(t.Context(), file.Path, file.Text, nil)
	if err != nil || form.Text != file.Text || len(form.Opens) != opensShown || form.Value["zone"] != "Europe/Berlin" {
		t.Fatalf("%+v, %v", form, err)
	}
	form.Value["zone"] = "Europe/Berlim"
	wrong, err := configuration.Form(t.Context(), file.Path, file.Text, form.Value)
	if err != nil || len(wrong.Problems) != 1 || !strings.Contains(wrong.Text, "# Single dates") {
		t.Errorf("%+v, %v", wrong, err)
	}
}
