package module_test

import (
	"testing"

	"holdfast/backend/core/fault"
	"holdfast/backend/desk"
	"holdfast/backend/engine/record"
	"holdfast/backend/itsm/desktest"
	"holdfast/backend/itsm/ticket"
	ticketservice "holdfast/backend/itsm/ticket/service"
)

func mergeMutation(id record.ID) record.Mutation {
	m := record.Mutation{Op: record.OpSet, Field: ticket.FieldMergedInto}
	if id != (record.ID{}) {
		m.Value = record.Ref(id)
	}
	return m
}

// mergeTickets merges other tickets into one as Ana.
func mergeTickets(h *desktest.Harness, remaining record.ID, others ...record.ID) *desk.BulkResult {
	h.T.Helper()
	var intents []desk.Intent
	for _, id := range others {
		intents = append(intents, desk.Intent{Record: id, Action: "merge", Mutations: []record.Mutation{mergeMutation(remaining)}})
	}
	result, err := h.BulkEdit(h.T.Context(), desktest.Admin, intents, false)
	if err != nil {
		h.T.Fatal(err)
	}
	return result
}

// expectMerged checks which tickets are merged into one.
func expectMerged(h *desktest.Harness, in record.ID, want ...record.ID) {
	h.T.Helper()
	state, _ := h.View(in)
	got, err := h.Desk.MergedFrom(state)
	if err != nil || len(got) != len(want) {
		h.T.Fatalf("%d tickets stand in it, want %d: %v", len(got), len(want), err)
	}
	for i, id := range want {
		if got[i].ID != id || h.PhaseOf(got[i]) != desk.PhaseMerged {
			h.T.Errorf("place %d has %s, %s", i, got[i].ID, h.PhaseOf(got[i]))
		}
	}
}

func TestTicketsStayMergedUntilTheMergeIsUndone(t *testing.T) {
	h := desktest.New(t)
	stays, second, third := h.NewIncident().ID, h.NewIncident().ID, h.NewIncident().ID
	mergeTickets(h, second, third)
	mergeTickets(h, stays, second)
	expectMerged(h, stays, second, third)
	if steps, _ := h.OfferedTransitions(h.States[third], "status", desktest.Ana); len(steps) > 0 {
		t.Errorf("a merged ticket offers %d steps", len(steps))
	}
	// Ben has not heard of it, and keeps working.
	h.Force("b", desktest.Ben, second, "edit",
		record.Mutation{Op: record.OpTransition, Field: "status", From: "new", Value: record.Text("in_progress")},
		desktest.CommentMutation("notes", "The switch was off", desktest.NewID(t)))
	h.Expect(record.Applied, "")
	expectMerged(h, stays, second, third)

	if _, err := h.Edit(t.Context(), desktest.Admin, desk.Intent{
		Record: second, Action: "unmerge", Mutations: []record.Mutation{mergeMutation(record.ID{})},
	}); err != nil {
		t.Fatal(err)
	}
	expectMerged(h, stays)
	expectMerged(h, second, third)
	if now := h.States[second]; h.PhaseOf(now) != "open" || h.Status(second) != "in_progress" || len(now.Fields["notes"].Items) != 1 {
		t.Errorf("what was done meanwhile is lost: %s", h.Status(second))
	}
}

func TestConcurrentOppositeMergesLeaveOneTicket(t *testing.T) {
	h := desktest.New(t)
	first, second := h.NewIncident().ID, h.NewIncident().ID
	mergeTickets(h, second, first)
	h.Force("b", desktest.Ben, second, "merge", mergeMutation(first))
	h.Expect(record.Applied, "") // nobody has to look at it
	expectMerged(h, second, first)
	if h.PhaseOf(h.States[second]) != "open" {
		t.Error("nobody would keep working on the issue")
	}

	// Three people, three tickets.
	third := h.NewIncident().ID
	mergeTickets(h, third, second)
	h.Force("b", desktest.Ben, third, "merge", mergeMutation(first))
	h.Expect(record.Applied, "")
	expectMerged(h, third, first, second)
}

// Two desktops that sync without a node see both merges, in either order, and show the same ticket.
func TestATentativeMergeCycleLeavesOneTicketToWorkOn(t *testing.T) {
	h := desktest.New(t)
	first, second := h.NewIncident().ID, h.NewIncident().ID
	h.Tentative = map[record.ID]*record.State{}
	shown := func(id, in record.ID) {
		state := *h.States[id]
		state.Fields = map[string]record.Field{"status": state.Fields["status"]}
		h.Clock = h.Clock.Add(1)
		edit := h.Seal(record.Draft{Space: state.Space, Author: desktest.Ana, Action: "merge", Mutations: []record.Mutation{{
			Op: record.OpSet, Record: id, Field: ticket.FieldMergedInto, Value: record.Ref(in),
		}}})
		state.Fields[ticket.FieldMergedInto] = record.Field{Values: []record.Held{{
			Origin: record.Origin{Edit: edit.ID, Author: desktest.Ana, At: edit.Time}, Value: record.Ref(in),
		}}}
		h.Tentative[id] = &state
	}
	shown(first, second)
	shown(second, first)
	expectMerged(h, second, first)
	expectMerged(h, first)
	if got := h.PhaseOf(h.Tentative[second]); got != "open" {
		t.Errorf("the later merge counts: %s", got)
	}
}

func TestInvalidMergesAreRefused(t *testing.T) {
	h := withTwoSites(t)
	problem := h.NewProblem().ID
	h.Device = "a"
	here, other := h.NewIncident().ID, h.NewIncident().ID
	mergeTickets(h, other, here)
	there := *h.NewIncident()
	there.Space = berlin
	h.States[there.ID] = &there
	for name, m := range map[string]struct{ id, into record.ID }{
		"itself": {here, here}, "backwards": {other, here}, "a problem": {other, problem}, "another site's": {other, there.ID},
		"nothing": {other, desktest.NewID(t)},
	} {
		result := mergeTickets(h, m.into, m.id)
		if len(result.Refused) != 1 || (fault.CodeOf(result.Refused[0].Why) != ticketservice.NotMergeable && name != "nothing") {
			t.Errorf("%s: %+v", name, result)
		}
	}
	moveToBerlin(h, "c", cem, other)
	if result := mergeTickets(h, other, h.NewIncident().ID); len(result.Refused) != 1 {
		t.Errorf("merged into one that is gone: %+v", result)
	}
}

func TestAnOpenTicketIsNotMergedIntoAFinishedOne(t *testing.T) {
	h := desktest.New(t)
	open, closed, inClosed, alsoClosed := h.NewIncident().ID, h.NewIncident().ID, h.NewIncident().ID, h.NewIncident().ID
	mergeTickets(h, closed, inClosed)
	for _, id := range []record.ID{closed, alsoClosed} {
		h.ForceTransition(id, "new", "cancelled", record.Pair{Field: "cancel_reason", Value: record.Text("Not needed")})
	}
	for _, target := range []record.ID{closed, inClosed} {
		if result := mergeTickets(h, target, open); len(result.Refused) != 1 ||
			fault.CodeOf(result.Refused[0].Why) != ticketservice.NotMergeable {
			t.Errorf("the device accepts it: %+v", result)
		}
		// Ben was offline, and did not know that the target had been closed.
		h.Force("b", desktest.Ben, open, "merge", mergeMutation(target))
		h.Expect(record.Parked, string(ticketservice.NotMergeable))
	}
	if phase := h.PhaseOf(h.States[open]); phase != "open" {
		t.Errorf("the open ticket is %s", phase)
	}
	mergeTickets(h, closed, alsoClosed)
	expectMerged(h, closed, inClosed, alsoClosed)
}
