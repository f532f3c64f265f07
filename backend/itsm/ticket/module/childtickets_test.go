package module_test

import (
	"encoding/json"
	"testing"

	"holdfast/app/apptest"
	"holdfast/backend/engine/record"
	ticketservice "holdfast/backend/itsm/ticket/service"
	"holdfast/backend/site"
)

func childTickets(t *testing.T, p *apptest.App, id record.ID) []ticketservice.ChildTicket {
	t.Helper()
	var list ticketservice.ChildTickets
	answer := p.Request(t, "GET", "/tickets/"+id.String()+"/parts", nil)
	if err := json.Unmarshal(answer.Body.Bytes(), &list); err != nil || answer.Code != 200 {
		t.Fatalf("the parts answered %d: %s", answer.Code, answer.Body)
	}
	return list.Parts
}

// A major incident has three child tickets, one of them already cancelled. The others are resolved with it in one step, and undoing
// that restores them.
func TestOpenChildTicketsAreResolvedTogetherAndUndone(t *testing.T) {
	p := apptest.New(t)
	major, first, second, cancelled := p.ReportIncident(t), p.ReportIncident(t), p.ReportIncident(t), p.ReportIncident(t)
	service := record.ID{1}
	created := p.Request(t, "POST", "/records/service", map[string]any{
		"id": service.String(), "fields": map[string]any{"title": "Network"},
	})
	if created.Code != 200 {
		t.Fatalf("the service answered %d: %s", created.Code, created.Body)
	}
	p.CommitMutations(t, major, record.Mutation{Op: record.OpSet, Field: "service", Value: record.Ref(service)})
	for _, id := range []record.ID{first, second, cancelled} {
		if answer := p.Request(
			t, "POST", "/records/"+id.String()+"/links", map[string]any{"as": "part_of", "to": major.String()},
		); answer.Code != 200 {
			t.Fatalf("linking answered %d: %s", answer.Code, answer.Body)
		}
	}
	p.CommitMutations(
		t, cancelled, apptest.StatusMutation("new", "cancelled", record.Pair{Field: "cancel_reason", Value: record.Text("Twice")}),
	)
	p.Settle(t)
	if parts := childTickets(t, p, major); len(parts) != 3 || parts[0].Caller == "" || parts[0].Place == "" {
		t.Fatalf("%+v", parts)
	}
	path := "/tickets/" + major.String() + "/parts/answer"
	request := map[string]any{"text": "The switch was replaced", "resolve": "solved", "itself": true, "dry": true}
	if plan := apptest.Post[site.BulkEditResult](t, p, path, request); plan.Changed != 3 || plan.Refused != 0 {
		t.Fatalf("%+v", plan)
	}
	delete(request, "dry")
	done := apptest.Post[site.BulkEditResult](t, p, path, request)
	for _, id := range []record.ID{major, first, second} {
		page := ticketView(t, p, id)
		if page.Status.Key != "resolved" || len(page.Conversation) != 1 || page.Conversation[0].Kind != "reply" {
			t.Errorf("it is %s, and its caller heard %+v", page.Status.Key, page.Conversation)
		}
	}
	p.WaitCommitted(t)
	if back := apptest.Post[site.BulkEditResult](t, p, "/records/changes/undo", map[string]any{"edits": done.Edits}); back.Changed != 3 {
		t.Errorf("%+v", back)
	}
	p.WaitCommitted(t)
	for _, id := range []record.ID{major, first, second} {
		page := ticketView(t, p, id)
		if page.Status.Key != "new" || len(page.Conversation) != 1 || !page.Conversation[0].TakenBack {
			t.Errorf("it is %s again, and shows %+v", page.Status.Key, page.Conversation)
		}
	}
	apptest.AssertContains(t, p.PDFText(t, "/records/"+major.String()+"/paper?notes=true", "withdrawn"), "Withdrawn")
}
