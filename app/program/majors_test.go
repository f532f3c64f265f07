package program

import (
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/google/uuid"

	"holdfast/app/api"
	continuityapi "holdfast/backend/itsm/continuity/httpapi"
)

func TestAMajorIncidentFromItsRuleToItsReview(t *testing.T) {
	p, now := dated(t)
	writeConfig(t, p, "continuity/major-incidents.yaml", "parts: 2\ncontinuity_classes: [critical]\n")
	publish(t, p)
	me, service := p.site.actor().Person, made(t, p, "service", facts{"title": "Mail", "continuity_class": "critical"})
	reported := func() string {
		return made(t, p, "incident", facts{"title": "Secret", "caller": me, "channel": "phone", "impact": "1", "urgency": "1", "service": service})
	}
	incident := reported()
	for range 2 {
		asked[any](t, p, "POST", "/records/"+reported()+"/links", facts{"as": "part_of", "to": incident})
	}
	candidates := func() []continuityapi.MajorCandidate {
		return shownBy[continuityapi.MajorCandidates](t, p, "/majors/candidates").Candidates
	}
	if found := candidates(); len(found) != 3 || !slices.Equal(found[2].Reasons, []string{"priority", "service", "parts"}) {
		t.Fatalf("proposed are %+v", found)
	}
	id := asked[api.RecordView](t, p, "POST", "/tickets/"+incident+"/major", nil).ID
	if found := candidates(); len(found) > 0 {
		t.Errorf("still proposed: %+v", found)
	}
	roles := facts{"major_lead": me, "major_technical": me, "major_communication": me, "major_scribe": me}
	changeOn(t, p, id, facts{"op": "transition", "to": "active", "with": roles})
	if ticket, _ := p.site.store.View(uuid.MustParse(incident)); !ticket.Shown("major").AsFlag() {
		t.Error("its ticket would close by itself")
	}
	tell := func(text string) continuityapi.MajorView {
		asked[api.RecordView](t, p, "POST", "/majors/"+id+"/updates", facts{"text": text, "callers": true, "public": true, "heading": "<b>No mail"})
		return shownBy[continuityapi.MajorView](t, p, "/majors/"+id)
	}
	if view := tell("<script>x</script>\n\nWe are at it"); view.Updates[0].Tickets != 3 || view.UpdateDue.Sub(view.Updates[0].At) != 30*time.Minute || !view.Yours {
		t.Errorf("%+v", view)
	}
	page := ask(t, p, "GET", "/continuity/status/page?language=de", nil).Body.String()
	saysAll(t, page, "&lt;b&gt;No mail", "Geht nicht: Mail.", "Nächste Meldung", "We are at it")
	if strings.Contains(page, "<script") || strings.Contains(page, "Secret") {
		t.Error("the status page has a script, or the title of the ticket")
	}

	now.now.Add(time.Hour.Milliseconds())
	takeSteps(t, p, id, "resolved")
	now.now.Add(time.Hour.Milliseconds())
	if view := tell("It works"); view.Public || view.ReviewDue.IsZero() || !view.UpdateDue.IsZero() {
		t.Errorf("%+v", view)
	}
	if board := shownBy[continuityapi.StatusBoard](t, p, "/continuity/status"); len(board.Past) != 1 || *board.Services[0].Availability != 99.861 {
		t.Errorf("%+v", board)
	}
	changeOn(t, p, id, facts{"op": "transition", "to": "reviewed", "with": facts{"result": "The disk was full"}})
	action := made(t, p, "task", facts{"title": "Watch the disk", "task_for": id})
	refusedWith(t, p, "/records/"+id+"/changes", oneChange(facts{"op": "transition", "to": "closed"}), "Watch the disk")
	takeSteps(t, p, action, "done")
	takeSteps(t, p, id, "closed")
}
