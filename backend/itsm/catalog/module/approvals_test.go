//holdfast:serial

package module_test

import (
	"net/http"
	"strings"
	"testing"

	"holdfast/app/apptest"
	"holdfast/backend/desk"
	"holdfast/backend/engine/record"
	ticketservice "holdfast/backend/itsm/ticket/service"
	"holdfast/backend/site"
)

// requestLaptop creates a service request whose description is a price, and submits it for approval.
func requestLaptop(t *testing.T, p *apptest.App, price string) record.ID {
	t.Helper()
	service, err := p.Desk().Create(
		t.Context(),
		p.Actor(),
		desk.Creation{Kind: "service", Fields: map[string]record.Value{"title": record.Text("Laptops")}},
	)
	if err != nil {
		t.Fatal(err)
	}
	state, err := p.Desk().Create(t.Context(), p.Actor(), desk.Creation{Kind: "request", Fields: map[string]record.Value{
		"title": record.Text("A laptop"), "description": record.Text(price),
		"caller": record.Ref(p.Actor().Person), "channel": record.Text("phone"), "service": record.Ref(service.ID),
	}})
	if err != nil {
		t.Fatal(err)
	}
	transition(t, p, state.ID, "awaiting_approval")
	return state.ID
}

func transition(t *testing.T, p *apptest.App, id record.ID, status string) {
	t.Helper()
	state, err := p.Store().View(id)
	if err != nil {
		t.Fatal(err)
	}
	p.Mutate(t, id, record.Mutation{
		Op: record.OpTransition, Field: "status", From: state.Shown("status").AsText(), Value: record.Text(status),
	})
}

func reprice(t *testing.T, p *apptest.App, id record.ID, price string) {
	t.Helper()
	state, err := p.Store().View(id)
	if err != nil {
		t.Fatal(err)
	}
	p.Mutate(t, id, record.Mutation{
		Op:    record.OpText,
		Field: "description",
		Value: record.Text(price),
		Base:  state.Shown("description"),
		Seen:  state.SeenIn("description"),
	})
}

func statusOf(t *testing.T, p *apptest.App, id record.ID) string {
	t.Helper()
	return p.Record(t, id.String()).Text("status")
}

// One person approves a request for 900 offline while another raises the price to 9,000.
func TestEditedRequestNeedsNewApproval(t *testing.T) {
	p := apptest.New(t, apptest.Joinable())
	q := p.AddDesktop(t, "Ben")
	p.Promote(t, q)
	id := requestLaptop(t, p, "900")
	q.WaitForStatus(t, id.String(), "awaiting_approval")
	p.WaitCommitted(t)
	q.GoOffline(t)
	transition(t, q, id, "approved")
	reprice(t, p, id, "9,000")
	p.WaitCommitted(t)
	q.GoOnline(t)
	q.WaitCommitted(t)
	ticket := apptest.Get[ticketservice.TicketView](t, q, "/tickets/"+id.String())
	if ticket.Status.Key != "awaiting_approval" || len(ticket.Parked) != 1 {
		t.Fatalf("the request is %s with %d parked changes", ticket.Status.Key, len(ticket.Parked))
	}
	if changed := ticket.Parked[0].Changed; len(changed) != 1 || changed[0].Then != "900" || changed[0].Now != "9,000" {
		t.Errorf("it says that this changed: %+v", changed)
	}

	q.Request(t, http.MethodPost, "/sync/retry", map[string]string{"edit": ticket.Parked[0].Edit})
	p.WaitForStatus(t, id.String(), "approved")
	p.WaitCommitted(t)
	reprice(t, p, id, "90,000")
	q.WaitForStatus(t, id.String(), "awaiting_approval")
	if changed := apptest.Get[ticketservice.TicketView](t, q, "/tickets/"+id.String()).SinceDecided; len(changed) != 1 ||
		changed[0].Then != "9,000" ||
		changed[0].Now != "90,000" {
		t.Errorf("since the approval, it says, this changed: %+v", changed)
	}
}

// An approval from a page that still shows 900 is refused once the price is 9,000.
func TestAnApprovalIsBoundToWhatThePageShowed(t *testing.T) {
	p := apptest.New(t)
	id := requestLaptop(t, p, "900")
	page := apptest.Get[ticketservice.TicketView](t, p, "/tickets/"+id.String())
	approve := func(sight string) map[string]any {
		return map[string]any{"changes": []map[string]any{{"op": "transition", "to": "approved", "sight": sight}}}
	}
	path := "/records/" + id.String() + "/changes"
	reprice(t, p, id, "9,000")
	if answer := p.Request(t, http.MethodPost, path, approve(page.Sight)); answer.Code != http.StatusConflict ||
		!strings.Contains(answer.Body.String(), string(desk.SubjectChanged)) || statusOf(t, p, id) != "awaiting_approval" {
		t.Errorf("an approval of what it said before gave %d %s, and it is %s", answer.Code, answer.Body, statusOf(t, p, id))
	}
	if answer := p.Request(t, http.MethodPost, path, approve("nonsense")); answer.Code != http.StatusUnprocessableEntity {
		t.Errorf("something else than a sight gave %d %s", answer.Code, answer.Body)
	}
	p.Request(t, http.MethodPost, path, approve(apptest.Get[ticketservice.TicketView](t, p, "/tickets/"+id.String()).Sight))
	p.WaitForStatus(t, id.String(), "approved")
	p.WaitCommitted(t)

	earlier := requestLaptop(t, p, "900") // clients that send no "sight" keep working
	apptest.Post[site.RecordView](t, p, "/records/"+earlier.String()+"/changes", approve(""))
	p.WaitForStatus(t, earlier.String(), "approved")
}
