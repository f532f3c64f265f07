package module_test

import (
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/google/uuid"

	"holdfast/app/apptest"
	continuityapi "holdfast/backend/itsm/continuity/httpapi"
	continuityservice "holdfast/backend/itsm/continuity/service"
	"holdfast/backend/site"
)

func TestMajorIncidentFromProposalToReview(t *testing.T) {
	p := apptest.New(t, apptest.FrozenAt(time.Date(2026, 10, 11, 0, 0, 0, 0, time.UTC)))
	p.PublishFile(t, "continuity/major-incidents.yaml", "parts: 2\ncontinuity_classes: [critical]\n")
	p.Publish(t)
	me, service := p.Actor().Person, p.Create(t, "service", apptest.Fields{"title": "Mail", "continuity_class": "critical"})
	reportIncident := func() string {
		return p.Create(t, "incident", apptest.Fields{
			"title": "Secret", "caller": me, "channel": "phone", "impact": "1", "urgency": "1", "service": service,
		})
	}
	incident := reportIncident()
	for range 2 {
		apptest.Post[any](t, p, "/records/"+reportIncident()+"/links", apptest.Fields{"as": "part_of", "to": incident})
	}
	candidates := func() []continuityservice.MajorCandidate {
		return apptest.Get[continuityservice.MajorCandidates](t, p, "/majors/candidates").Candidates
	}
	if found := candidates(); len(found) != 3 || !slices.Equal(found[2].Reasons, []string{"priority", "service", "parts"}) {
		t.Fatalf("proposed are %+v", found)
	}
	id := apptest.Post[site.RecordView](t, p, "/tickets/"+incident+"/major", nil).ID
	if found := candidates(); len(found) > 0 {
		t.Errorf("still proposed: %+v", found)
	}
	roles := apptest.Fields{"major_lead": me, "major_technical": me, "major_communication": me, "major_scribe": me}
	p.Edit(t, id, apptest.Fields{"op": "transition", "to": "active", "with": roles})
	if ticket, _ := p.Store().View(uuid.MustParse(incident)); !ticket.Shown("major").AsFlag() {
		t.Error("its ticket would close by itself")
	}
	postUpdate := func(text string) continuityapi.MajorView {
		apptest.Post[site.RecordView](t, p, "/majors/"+id+"/updates", apptest.Fields{
			"text": text, "callers": true, "public": true, "heading": "<b>No mail",
		})
		return apptest.Get[continuityapi.MajorView](t, p, "/majors/"+id)
	}
	if view := postUpdate("<script>x</script>\n\nWe are at it"); view.Updates[0].Tickets != 3 ||
		view.UpdateDue.Sub(view.Updates[0].At) != 30*time.Minute || !view.Yours {
		t.Errorf("%+v", view)
	}
	page := p.Body(t, "/continuity/status/page?language=de")
	apptest.AssertContains(t, page, "&lt;b&gt;No mail", "Nicht verfügbar: Mail.", "Nächste Meldung", "We are at it")
	if strings.Contains(page, "<script") || strings.Contains(page, "Secret") {
		t.Error("the status page has a script, or the title of the ticket")
	}

	p.Clock.Advance(time.Hour)
	p.Transition(t, id, "resolved")
	p.Clock.Advance(time.Hour)
	if view := postUpdate("It works"); view.Public || view.ReviewDue.IsZero() || !view.UpdateDue.IsZero() {
		t.Errorf("%+v", view)
	}
	if board := apptest.Get[continuityservice.StatusBoard](t, p, "/continuity/status"); len(board.Past) != 1 ||
		*board.Services[0].Availability != 99.587 { // one of the 242 hours since the start of its first month
		t.Errorf("%+v", board)
	}
	p.Edit(t, id, apptest.Fields{"op": "transition", "to": "reviewed", "with": apptest.Fields{"result": "The disk was full"}})
	action := p.Create(t, "task", apptest.Fields{"title": "Watch the disk", "task_for": id})
	p.AssertRefused(t, "/records/"+id+"/changes", apptest.EditBody(apptest.Fields{"op": "transition", "to": "closed"}), "Watch the disk")
	p.Transition(t, action, "done")
	p.Transition(t, id, "closed")
}

func TestAnOutageThatWasDeclaredTwiceEndsWithTheRemainingMajorIncident(t *testing.T) {
	p := apptest.New(t, apptest.Frozen())
	me, incident := p.Actor().Person, p.CreateIncident(t, apptest.Fields{"service": p.CreateLiveService(t, "Mail")})
	roles := apptest.Fields{"major_lead": me, "major_technical": me, "major_communication": me, "major_scribe": me}
	var majors [2]string
	for i := range majors {
		majors[i] = p.Create(t, "major_incident", apptest.Fields{"title": "No mail", "of_incident": incident})
		p.CommitEdit(t, majors[i], apptest.Fields{"op": "transition", "to": "active", "with": roles})
	}
	apptest.Post[any](t, p, "/majors/"+majors[1]+"/updates", apptest.Fields{"text": "Mail is down", "public": true})
	p.Transition(t, majors[1], "rejected")
	if !p.Record(t, incident).Shown("major").AsFlag() {
		t.Error("rejecting the duplicate cleared the ticket's flag")
	}
	p.Clock.Advance(time.Hour)
	p.Transition(t, majors[0], "resolved")
	p.Clock.Advance(time.Minute)
	apptest.Post[any](t, p, "/majors/"+majors[0]+"/updates", apptest.Fields{"text": "It works", "public": true})
	if board := apptest.Get[continuityservice.StatusBoard](t, p, "/continuity/status"); len(board.Current) > 0 {
		t.Errorf("the status page still shows %+v", board.Current)
	}
}

func TestReopeningAMajorIncidentResumesItsOutage(t *testing.T) {
	for pause, down := range map[time.Duration]int{10 * time.Minute: 100, 5 * time.Hour: 90} {
		p := apptest.New(t, apptest.FrozenAt(apptest.OfficeStart))
		me, incident := p.Actor().Person, p.CreateIncident(t, apptest.Fields{"service": p.CreateLiveService(t, "Mail")})
		roles := apptest.Fields{"major_lead": me, "major_technical": me, "major_communication": me, "major_scribe": me}
		id := apptest.Post[site.RecordView](t, p, "/tickets/"+incident+"/major", nil).ID
		p.Edit(t, id, apptest.Fields{"op": "transition", "to": "active", "with": roles})
		apptest.Post[any](t, p, "/majors/"+id+"/updates", apptest.Fields{"text": "We are at it", "public": true, "heading": "No mail"})
		p.Clock.Advance(time.Hour)
		p.Transition(t, id, "resolved")
		apptest.Post[any](t, p, "/majors/"+id+"/updates", apptest.Fields{"text": "It works", "public": true})
		p.Settle(t)
		p.Clock.Advance(pause)
		p.Transition(t, id, "active")
		p.Settle(t)
		p.Clock.Advance(30 * time.Minute)
		if board := apptest.Get[continuityservice.StatusBoard](t, p, "/continuity/status"); len(board.Current) != 1 ||
			int(board.Services[0].Down) != down {
			t.Errorf("after a pause of %v: %+v", pause, board)
		}
	}
}
