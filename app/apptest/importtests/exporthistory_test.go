package importtests_test

import (
	"strings"
	"testing"
	"time"

	"github.com/google/uuid"

	"holdfast/app/apptest"
	"holdfast/backend/engine/record"
	reportingservice "holdfast/backend/itsm/reporting/service"
	"holdfast/backend/site"
)

// siteWithTicketHistories returns a site with a ticket that was reassigned and reopened, one whose resolution was undone, one with a work
// log that was closed a day after its resolution, and a phone call.
func siteWithTicketHistories(t *testing.T) *apptest.App {
	t.Helper()
	options := site.SiteOptions{Name: "Lyon", Code: "LYO", Person: "Ana", Zone: "Europe/Paris"}
	p := apptest.New(t, apptest.WithSite(options), apptest.FrozenAt(exportDay.AddDate(0, 0, -5)))
	service, first, second := p.CreateLiveService(t, "Mail"), p.CreateTeam(t, "Desk"), p.CreateTeam(t, "Network")
	create := func() string {
		return p.CreateIncident(t, apptest.Fields{"title": "No mail", "team": first, "channel": "email"})
	}
	reopened, undone, closed := create(), create(), create()
	p.CreateIncident(t, apptest.Fields{"title": "Answered on the phone", "channel": "phone", "caller_name": "Zoe"})
	setStatus := func(action, id, to string) {
		state := p.Record(t, id)
		m := apptest.StatusMutation(state.Text("status"), to)
		m.Record, m.Seen = state.ID, state.SeenIn("status")
		appendEdit(t, p, action, m)
	}
	for _, step := range []func(){
		func() {
			appendEdit(t, p, "edit", p.Record(t, reopened).SetMutation("team", record.Ref(uuid.MustParse(second))))
		},
		func() { p.Resolve(t, reopened, service) },
		func() { p.Comment(t, closed, "work", "Restarted the server") },
		func() { p.Resolve(t, closed, service) },
		func() { setStatus("import", reopened, "in_progress") },
		func() { p.Resolve(t, reopened, service) },
		func() { setStatus("import", undone, "in_progress") },
		func() { p.Resolve(t, undone, service) },
		func() { setStatus(record.ActionUndo, undone, "in_progress") },
		func() { p.Clock.AdvanceDays(1); p.Transition(t, closed, "closed") },
	} {
		p.Clock.Advance(time.Hour)
		step()
		p.Settle(t)
	}
	return p
}

func metricOf(t *testing.T, p *apptest.App, name string) string {
	t.Helper()
	return apptest.Get[reportingservice.Report](t, p, "/reports/"+name+"?from=2026-03-01&to=2026-03-09").Text
}

func TestReportsAreTheSameAfterAFullExport(t *testing.T) {
	from, into := siteWithTicketHistories(t), emptySite(t, "LYO")
	export := exportOf(t, from)
	importWhole(t, into, export)
	assertSameRecords(t, export, from, into)
	for name, want := range map[string]string{"resolved": "3", "reopened": "1", "reassigned": "1"} {
		if got := metricOf(t, from, name); got != want {
			t.Errorf("%s is %s in the original, want %s", name, got, want)
		}
	}
	for _, name := range []string{
		"resolved", "reopened", "reassigned", "resolution", "first_contact", "first_response", "mtta", "backlog", "sla", "breached",
	} {
		if got, want := metricOf(t, into, name), metricOf(t, from, name); got != want {
			t.Errorf("%s is %s, want %s", name, got, want)
		}
	}
}

func TestAnExportWithoutHistoryGivesTheTimeOfResolution(t *testing.T) {
	from, into := siteWithTicketHistories(t), emptySite(t, "LYO")
	var earlier strings.Builder
	for raw := range strings.Lines(exportOf(t, from)) {
		if before, _, found := strings.Cut(raw, `,"history":`); found {
			raw = before + "}\n"
		}
		earlier.WriteString(raw)
	}
	importWhole(t, into, earlier.String())
	if got, want := metricOf(t, into, "resolution"), metricOf(t, from, "resolution"); got != want {
		t.Errorf("the time to resolution is %s, want %s", got, want)
	}
}

func TestAnExportHasNoEarlierTexts(t *testing.T) {
	p := emptySite(t, "LYO")
	id := p.CreateIncident(t, apptest.Fields{"title": "The password is quokka"})
	p.Settle(t)
	appendEdit(t, p, "edit", p.Record(t, id).SetMutation("title", record.Text("A password was posted")))
	apptest.AssertOmits(t, exportOf(t, p), "quokka")
}
