//holdfast:serial

package module_test

import (
	"net/url"
	"strings"
	"testing"

	"holdfast/app/apptest"
	"holdfast/backend/core/waittest"
	problemapi "holdfast/backend/itsm/problem/httpapi"
	problemservice "holdfast/backend/itsm/problem/service"
	ticketservice "holdfast/backend/itsm/ticket/service"
	"holdfast/backend/site"
)

// Two similar incidents on one day are proposed as a problem. Its workaround is sent to their requesters and suggested to whoever
// reports the same symptom.
func TestFromSimilarIncidentsToAKnownError(t *testing.T) {
	p := apptest.New(t)
	me := p.Actor().Person.String()
	service := apptest.Post[site.RecordView](t, p, "/records/service", apptest.CreateBody("title", "Remote access"))
	for _, title := range []string{"VPN drops every hour", "VPN drops when moving office", "Printer jam"} {
		apptest.Post[site.RecordView](
			t, p, "/records/incident", apptest.CreateBody("title", title, "caller", me, "channel", "phone", "service", service.ID),
		)
	}
	candidates := func() []problemservice.ProblemCandidate {
		return apptest.Get[problemservice.ProblemCandidates](t, p, "/problems/candidates").Candidates
	}
	waittest.Equal(t, "the number of problem candidates", 1, func() int { return len(candidates()) })
	found := candidates()[0]
	if len(found.Incidents) != 2 || found.Reason.String() != "2 incidents for Remote access within one day mention “vpn drops”." {
		t.Fatalf("proposed %+v", found)
	}

	problem := apptest.Post[site.RecordView](t, p, "/problems/behind", map[string]any{
		"incidents": []string{found.Incidents[0].ID, found.Incidents[1].ID},
	})
	waittest.Equal(t, "the number of problem candidates", 0, func() int { return len(candidates()) })
	if links := apptest.Get[site.LinkList](t, p, "/records/"+found.Incidents[0].ID+"/links").Links; len(links) != 1 ||
		links[0].Record.ID != problem.ID ||
		links[0].As != "caused_by" {
		t.Errorf("the incident's links are %+v", links)
	}
	for field, value := range map[string]string{"cause": "A timer", "workaround": "Dial in **again**"} {
		apptest.Post[site.RecordView](t, p, "/records/"+problem.ID+"/changes", map[string]any{
			"changes": []any{map[string]any{"op": "text", "field": field, "value": value}},
		})
	}
	known := func(text, service string) []problemservice.KnownError {
		path := "/problems/known-errors?service=" + service + "&text=" + url.QueryEscape(text)
		return apptest.Get[problemservice.KnownErrorList](t, p, path).Errors
	}
	waittest.Equal(t, "the number of matching known errors", 1, func() int { return len(known("my VPN drops again", "")) })
	if shown := known("", service.ID); len(shown) != 1 || !strings.Contains(shown[0].Workaround, "<strong>again</strong>") ||
		shown[0].Problem.ID != problem.ID {
		t.Errorf("of the service: %+v", shown)
	}
	if others := known("The coffee machine is broken", ""); len(others) != 0 {
		t.Errorf("shown for something else: %+v", others)
	}
	sending := func() problemservice.WorkaroundView {
		return apptest.Get[problemservice.WorkaroundView](t, p, "/problems/"+problem.ID+"/workaround")
	}
	if seen := sending(); len(seen.To) != 2 || seen.To[0].Caller == "" || seen.Told != 0 ||
		!strings.Contains(seen.HTML, "<strong>again</strong>") {
		t.Errorf("before it is sent, it reads %+v", seen)
	}
	if result := apptest.Post[problemapi.WorkaroundSent](t, p, "/problems/"+problem.ID+"/workaround", map[string]any{}); result.Told != 2 {
		t.Errorf("%d callers were told", result.Told)
	}
	if seen := sending(); len(seen.To) != 0 || seen.Told != 2 {
		t.Errorf("who was told is offered again: %+v", seen)
	}
	later := apptest.Post[site.RecordView](
		t, p, "/records/incident", apptest.CreateBody("title", "VPN down", "caller", me, "channel", "phone"),
	)
	apptest.Post[site.LinkList](t, p, "/records/"+later.ID+"/links", map[string]string{"as": "caused_by", "to": problem.ID})
	waittest.Equal(t, "the number of requesters to notify", 1, func() int { return len(sending().To) })
	if result := apptest.Post[problemapi.WorkaroundSent](t, p, "/problems/"+problem.ID+"/workaround", map[string]any{}); result.Told != 1 {
		t.Errorf("%d callers were told, only the later one had not been", result.Told)
	}
	if conversation := apptest.Get[ticketservice.TicketView](
		t, p, "/tickets/"+found.Incidents[1].ID,
	).Conversation; len(conversation) != 1 ||
		!strings.Contains(conversation[0].HTML, "again") {
		t.Errorf("the caller reads %+v", conversation)
	}
}
