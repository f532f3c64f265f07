package desk_test

import (
	"testing"

	"holdfast/backend/core/clock"
	"holdfast/backend/desk"
	"holdfast/backend/engine/priority"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/itsm/desktest"
	"holdfast/backend/itsm/ticket"
	ticketservice "holdfast/backend/itsm/ticket/service"
)

func expectPriority(h *desktest.Harness, state *record.State, impact, urgency, priority string) {
	h.T.Helper()
	for field, want := range map[string]string{trait.FieldImpact: impact, trait.FieldUrgency: urgency, trait.FieldPriority: priority} {
		if got := state.Shown(field).AsText(); got != want {
			h.T.Errorf("%s is %q, want %q", field, got, want)
		}
	}
}

func TestANewTicketAlwaysHasAPriority(t *testing.T) {
	h := desktest.WithSLA(t)
	created := func(action string, more map[string]record.Value) *record.State {
		fields := map[string]record.Value{
			"title": record.Text("VPN drops"), "caller": record.Ref(desktest.Ana), "channel": record.Text("phone"),
		}
		for name, value := range more {
			fields[name] = value
		}
		state, err := h.Create(t.Context(), desktest.Admin, desk.Creation{Kind: ticket.Incident, Action: action, Fields: fields})
		if err != nil {
			t.Fatal(err)
		}
		return state
	}
	said := created("", nil)
	expectPriority(h, said, "3", "2", "4")
	if ticketservice.NextDue(h.Desk, said) == (clock.Stamp(0)) {
		t.Error("it has no due time")
	}
	expectPriority(h, created("", map[string]record.Value{"impact": record.Text("1")}), "1", "2", "2")
	expectPriority(
		h, created("", map[string]record.Value{"priority": record.Text("1"), "priority_reason": record.Text("The director waits")}), "3",
		"2", "1",
	)
	expectPriority(h, created(desk.ActionImport, nil), "3", "2", "4")
	expectPriority(h, created(desk.ActionImport, map[string]record.Value{"status": record.Text("closed")}), "", "", "")
	h.Rules.Priorities = h.Rules.Priorities.WithDefaults(priority.Defaults{Urgency: "1"})
	expectPriority(h, created("", nil), "3", "1", "3")
}

// Releases from before the default values leave them empty. The leader fills them in, and keeps every value that was set.
func TestTheLeaderPrioritisesATicketFromAnOlderRelease(t *testing.T) {
	h := desktest.New(t)
	made := func(action string, more map[string]record.Value) *record.State {
		id := h.ForceTicket("b", desktest.Ben, action, desktest.TicketFields(more))
		h.Expect(record.Applied, "")
		return h.States[id]
	}
	expectPriority(h, made("create", nil), "3", "2", "4")
	expectPriority(h, made("create", map[string]record.Value{"urgency": record.Text("1")}), "3", "1", "3")
	expectPriority(h, made(desk.ActionImport, nil), "3", "2", "4")
}

// A hand-kept list says only "urgent: yes". The priority needs impact and urgency, so the other one gets its default.
func TestAnImportWithOnlyImpactOrUrgencyGetsTheOtherDefault(t *testing.T) {
	h := desktest.New(t)
	half := h.States[h.ForceTicket(
		"b", desktest.Ben, desk.ActionImport,
		desktest.TicketFields(map[string]record.Value{"urgency": record.Text("1"), "impact": nil, "priority": nil}),
	)]
	if half.Shown("impact").AsText() != "3" || half.Shown("priority").AsText() == "" {
		t.Errorf("impact %q, priority %q", half.Shown("impact").AsText(), half.Shown("priority").AsText())
	}
	whole := h.States[h.ForceTicket(
		"b", desktest.Ben, desk.ActionImport,
		desktest.TicketFields(map[string]record.Value{"urgency": nil, "impact": nil, "priority": record.Text("2")}),
	)]
	if whole.Shown("priority").AsText() != "2" || len(whole.Shown("impact")) > 0 {
		t.Errorf(
			"a source that says the priority itself gets %q and the impact %q", whole.Shown("priority").AsText(),
			whole.Shown("impact").AsText(),
		)
	}
}
