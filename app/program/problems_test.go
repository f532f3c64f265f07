package program

import (
	"net/http"
	"net/url"
	"strings"
	"testing"

	"holdfast/app/api"
	problemapi "holdfast/backend/itsm/problem/httpapi"
	ticketapi "holdfast/backend/itsm/ticket/httpapi"
)

// Two incidents of a day that say the same are proposed, become a problem with one step, and their callers hear of the workaround; who types the same again is
// shown it.
func TestFromSimilarIncidentsToAKnownError(t *testing.T) {
	p := founded(t, t.TempDir())
	defer shutAt(t, p)
	me := p.site.actor().Person.String()
	service := asked[api.RecordView](t, p, http.MethodPost, "/records/service", fields("title", "Remote access"))
	for _, title := range []string{"VPN drops every hour", "VPN drops when moving office", "Printer jam"} {
		asked[api.RecordView](t, p, http.MethodPost, "/records/incident", fields("title", title, "caller", me, "channel", "phone", "service", service.ID))
	}
	candidates := func() []problemapi.Candidate {
		return asked[problemapi.CandidateList](t, p, http.MethodGet, "/problems/candidates", nil).Candidates
	}
	come(t, func() bool { return len(candidates()) == 1 })
	found := candidates()[0]
	if len(found.Incidents) != 2 || found.Reason != "2 incidents within a day with Remote access that all say “vpn drops”." {
		t.Fatalf("proposed %+v", found)
	}

	made := asked[api.RecordView](
		t,
		p,
		http.MethodPost,
		"/problems/behind",
		map[string]any{"incidents": []string{found.Incidents[0].ID, found.Incidents[1].ID}},
	)
	come(t, func() bool { return len(candidates()) == 0 })
	if links := asked[api.LinkList](t, p, http.MethodGet, "/records/"+found.Incidents[0].ID+"/links", nil).Links; len(links) != 1 ||
		links[0].Record.ID != made.ID ||
		links[0].As != "caused_by" {
		t.Errorf("the incident's links are %+v", links)
	}
	for field, value := range map[string]string{"cause": "A timer", "workaround": "Dial in **again**"} {
		asked[api.RecordView](
			t,
			p,
			http.MethodPost,
			"/records/"+made.ID+"/changes",
			map[string]any{"changes": []any{map[string]any{"op": "text", "field": field, "value": value}}},
		)
	}
	known := func(text, service string) []problemapi.KnownError {
		return asked[problemapi.KnownErrorList](t, p, http.MethodGet, "/problems/known-errors?service="+service+"&text="+url.QueryEscape(text), nil).Errors
	}
	come(t, func() bool { return len(known("my VPN drops again", "")) == 1 })
	if shown := known("", service.ID); len(shown) != 1 || !strings.Contains(shown[0].Workaround, "<strong>again</strong>") || shown[0].Problem.ID != made.ID {
		t.Errorf("of the service: %+v", shown)
	}
	if others := known("The coffee machine is broken", ""); len(others) != 0 {
		t.Errorf("shown for something else: %+v", others)
	}
	sending := func() problemapi.WorkaroundView {
		return asked[problemapi.WorkaroundView](t, p, http.MethodGet, "/problems/"+made.ID+"/workaround", nil)
	}
	if seen := sending(); len(seen.To) != 2 || seen.To[0].Caller == "" || seen.Told != 0 || !strings.Contains(seen.HTML, "<strong>again</strong>") {
		t.Errorf("before it is sent, it reads %+v", seen)
	}
	if told := asked[problemapi.Told](t, p, http.MethodPost, "/problems/"+made.ID+"/workaround", map[string]any{}); told.Told != 2 {
		t.Errorf("%d callers were told", told.Told)
	}
	if seen := sending(); len(seen.To) != 0 || seen.Told != 2 {
		t.Errorf("who was told is offered again: %+v", seen)
	}
	later := asked[api.RecordView](t, p, http.MethodPost, "/records/incident", fields("title", "VPN down", "caller", me, "channel", "phone"))
	asked[api.LinkList](t, p, http.MethodPost, "/records/"+later.ID+"/links", map[string]string{"as": "caused_by", "to": made.ID})
	come(t, func() bool { return len(sending().To) == 1 })
	if told := asked[problemapi.Told](t, p, http.MethodPost, "/problems/"+made.ID+"/workaround", map[string]any{}); told.Told != 1 {
		t.Errorf("%d callers were told, only the later one had not been", told.Told)
	}
	if said := asked[ticketapi.TicketView](t, p, http.MethodGet, "/tickets/"+found.Incidents[1].ID, nil).Conversation; len(said) != 1 ||
		!strings.Contains(said[0].HTML, "again") {
		t.Errorf("the caller reads %+v", said)
	}
}
