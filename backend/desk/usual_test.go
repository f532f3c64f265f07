package desk_test

import (
	"testing"

	"holdfast/backend/core/clock"
	"holdfast/backend/desk"
	"holdfast/backend/engine/priority"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/itsm/ticket"
	ticketservice "holdfast/backend/itsm/ticket/service"
)

func (b *bench) holds(state *record.State, impact, urgency, priority string) {
	b.t.Helper()
	for field, want := range map[string]string{trait.FieldImpact: impact, trait.FieldUrgency: urgency, trait.FieldPriority: priority} {
		if got := state.Shown(field).AsText(); got != want {
			b.t.Errorf("%s is %q, want %q", field, got, want)
		}
	}
}

func TestANewTicketAlwaysHasAPriority(t *testing.T) {
	b := promising(t)
	created := func(action string, more map[string]record.Value) *record.State {
		fields := map[string]record.Value{"title": record.Text("VPN drops"), "caller": record.Ref(ana), "channel": record.Text("phone")}
		for name, value := range more {
			fields[name] = value
		}
		state, err := b.Create(t.Context(), admin, desk.Creation{Kind: ticket.Incident, Action: action, Fields: fields})
		if err != nil {
			t.Fatal(err)
		}
		return state
	}
	said := created("", nil)
	b.holds(said, "3", "2", "4")
	if ticketservice.NextDue(b.Desk, said) == (clock.Stamp(0)) {
		t.Error("it has no due time")
	}
	b.holds(created("", map[string]record.Value{"impact": record.Text("1")}), "1", "2", "2")
	b.holds(created("", map[string]record.Value{"priority": record.Text("1"), "priority_reason": record.Text("The director waits")}), "3", "2", "1")
	b.holds(created(desk.ActionImport, nil), "3", "2", "4")
	b.holds(created(desk.ActionImport, map[string]record.Value{"status": record.Text("closed")}), "", "", "")
	b.rules.Priorities = b.rules.Priorities.WithUsual(priority.Usual{Urgency: "1"})
	b.holds(created("", nil), "3", "1", "3")
}

// Programs from before there were usual values leave them open; the leader fills them, and changes nothing that such programs said.
func TestTheLeaderGivesATicketOfAnOlderProgramItsPriority(t *testing.T) {
	b := newBench(t)
	made := func(action string, more map[string]record.Value) *record.State {
		id := b.newTicket("b", ben, action, whole(more))
		b.expect(record.Applied, "")
		return b.committed[id]
	}
	b.holds(made("create", nil), "3", "2", "4")
	b.holds(made("create", map[string]record.Value{"urgency": record.Text("1")}), "3", "1", "3")
	b.holds(made(desk.ActionImport, nil), "3", "2", "4")
}

// A list kept by hand says "urgent: yes" and no more. Both together give the priority, so the other half is the usual one.
func TestAnImportThatSaysHalfGetsTheUsualOther(t *testing.T) {
	b := newBench(t)
	half := b.committed[b.newTicket("b", ben, desk.ActionImport, whole(map[string]record.Value{"urgency": record.Text("1"), "impact": nil, "priority": nil}))]
	if half.Shown("impact").AsText() != "3" || half.Shown("priority").AsText() == "" {
		t.Errorf("impact %q, priority %q", half.Shown("impact").AsText(), half.Shown("priority").AsText())
	}
	whole := b.committed[b.newTicket("b", ben, desk.ActionImport, whole(map[string]record.Value{"urgency": nil, "impact": nil, "priority": record.Text("2")}))]
	if whole.Shown("priority").AsText() != "2" || len(whole.Shown("impact")) > 0 {
		t.Errorf("a source that says the priority itself gets %q and the impact %q", whole.Shown("priority").AsText(), whole.Shown("impact").AsText())
	}
}
