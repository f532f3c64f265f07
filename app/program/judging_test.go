package program

import (
	"net/http"
	"strings"
	"testing"

	"holdfast/app/api"
	"holdfast/backend/desk"
	"holdfast/backend/engine/record"
	ticketapi "holdfast/backend/itsm/ticket/httpapi"
)

// asks makes a request for something at a price, up for approval.
func asks(t *testing.T, p *Program, price string) record.ID {
	t.Helper()
	service, err := p.site.desk.Create(
		t.Context(),
		p.site.actor(),
		desk.Creation{Kind: "service", Fields: map[string]record.Value{"title": record.Text("Laptops")}},
	)
	if err != nil {
		t.Fatal(err)
	}
	state, err := p.site.desk.Create(t.Context(), p.site.actor(), desk.Creation{Kind: "request", Fields: map[string]record.Value{
		"title": record.Text("A laptop"), "description": record.Text(price),
		"caller": record.Ref(p.site.actor().Person), "channel": record.Text("phone"), "service": record.Ref(service.ID),
	}})
	if err != nil {
		t.Fatal(err)
	}
	take(t, p, state.ID, "awaiting_approval")
	return state.ID
}

func take(t *testing.T, p *Program, id record.ID, status string) {
	t.Helper()
	state, err := p.site.store.View(id)
	if err != nil {
		t.Fatal(err)
	}
	alter(t, p, id, record.Mutation{Op: record.OpTransition, Field: "status", From: state.Shown("status").AsText(), Value: record.Text(status)})
}

func alter(t *testing.T, p *Program, id record.ID, m record.Mutation) {
	t.Helper()
	if _, err := p.site.desk.Change(t.Context(), p.site.actor(), desk.Intent{Record: id, Mutations: []record.Mutation{m}}); err != nil {
		t.Fatal(err)
	}
}

func reprice(t *testing.T, p *Program, id record.ID, price string) {
	t.Helper()
	state, err := p.site.store.View(id)
	if err != nil {
		t.Fatal(err)
	}
	alter(
		t,
		p,
		id,
		record.Mutation{
			Op:    record.OpText,
			Field: "description",
			Value: record.Text(price),
			Base:  state.Shown("description"),
			Seen:  state.SeenIn("description"),
		},
	)
}

func statusAt(t *testing.T, p *Program, id record.ID) string {
	t.Helper()
	state, err := p.site.store.View(id)
	if err != nil || state == nil {
		return ""
	}
	return state.Shown("status").AsText()
}

// Somebody approves a request for 900 without a network, while others make it 9,000.
func TestARequestThatChangedIsApprovedAgain(t *testing.T) {
	p := founded(t, t.TempDir())
	defer shutAt(t, p)
	q := joined(t, p, t.TempDir())
	defer shutAt(t, q)
	promote(t, p, q)
	id := asks(t, p, "900")
	come(t, func() bool { return statusAt(t, q, id) == "awaiting_approval" && p.site.store.PendingCount() == 0 })
	if err := q.Services().Sync.Pause(); err != nil {
		t.Fatal(err)
	}
	take(t, q, id, "approved")
	reprice(t, p, id, "9,000")
	come(t, func() bool { return p.site.store.PendingCount() == 0 })
	if err := q.Services().Sync.Resume(); err != nil {
		t.Fatal(err)
	}
	come(t, func() bool { return q.site.store.PendingCount() == 0 })
	ticket := asked[ticketapi.TicketView](t, q, http.MethodGet, "/tickets/"+id.String(), nil)
	if ticket.Status.Key != "awaiting_approval" || len(ticket.Parked) != 1 {
		t.Fatalf("the request is %s with %d parked changes", ticket.Status.Key, len(ticket.Parked))
	}
	if changed := ticket.Parked[0].Changed; len(changed) != 1 || changed[0].Then != "900" || changed[0].Now != "9,000" {
		t.Errorf("it says that this changed: %+v", changed)
	}

	ask(t, q, http.MethodPost, "/sync/retry", map[string]string{"edit": ticket.Parked[0].Edit})
	come(t, func() bool { return statusAt(t, p, id) == "approved" && p.site.store.PendingCount() == 0 })
	reprice(t, p, id, "90,000")
	come(t, func() bool { return statusAt(t, q, id) == "awaiting_approval" })
	if changed := asked[ticketapi.TicketView](t, q, http.MethodGet, "/tickets/"+id.String(), nil).SinceDecided; len(changed) != 1 || changed[0].Then != "9,000" ||
		changed[0].Now != "90,000" {
		t.Errorf("since the approval, it says, this changed: %+v", changed)
	}
}

// A page still shows a request for 900 when somebody approves it there; the device holds by then that it costs 9,000.
func TestAnApprovalIsBoundToWhatThePageShowed(t *testing.T) {
	p := founded(t, t.TempDir())
	defer shutAt(t, p)
	id := asks(t, p, "900")
	page := asked[ticketapi.TicketView](t, p, http.MethodGet, "/tickets/"+id.String(), nil)
	approve := func(sight string) map[string]any {
		return map[string]any{"changes": []map[string]any{{"op": "transition", "to": "approved", "sight": sight}}}
	}
	path := "/records/" + id.String() + "/changes"
	reprice(t, p, id, "9,000")
	if answer := ask(t, p, http.MethodPost, path, approve(page.Sight)); answer.Code != http.StatusConflict ||
		!strings.Contains(answer.Body.String(), string(desk.JudgedChanged)) || statusAt(t, p, id) != "awaiting_approval" {
		t.Errorf("an approval of what it said before gave %d %s, and it is %s", answer.Code, answer.Body, statusAt(t, p, id))
	}
	if answer := ask(t, p, http.MethodPost, path, approve("nonsense")); answer.Code != http.StatusUnprocessableEntity {
		t.Errorf("something else than a sight gave %d %s", answer.Code, answer.Body)
	}
	ask(t, p, http.MethodPost, path, approve(asked[ticketapi.TicketView](t, p, http.MethodGet, "/tickets/"+id.String(), nil).Sight))
	come(t, func() bool { return statusAt(t, p, id) == "approved" && p.site.store.PendingCount() == 0 })

	earlier := asks(t, p, "900") // clients that know of no sight go on working
	asked[api.RecordView](t, p, http.MethodPost, "/records/"+earlier.String()+"/changes", approve(""))
	come(t, func() bool { return statusAt(t, p, earlier) == "approved" })
}
