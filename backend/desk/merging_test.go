package desk_test

import (
	"testing"

	"holdfast/backend/core/fault"
	"holdfast/backend/desk"
	"holdfast/backend/engine/record"
	"holdfast/backend/itsm/ticket"
	ticketservice "holdfast/backend/itsm/ticket/service"
)

func into(id record.ID) record.Mutation {
	m := record.Mutation{Op: record.OpSet, Field: ticket.FieldMergedInto}
	if id != (record.ID{}) {
		m.Value = record.Ref(id)
	}
	return m
}

// merge has Ana find that tickets are the same matter as another one.
func (b *bench) merge(remaining record.ID, others ...record.ID) *desk.Together {
	b.t.Helper()
	var intents []desk.Intent
	for _, id := range others {
		intents = append(intents, desk.Intent{Record: id, Action: "merge", Mutations: []record.Mutation{into(remaining)}})
	}
	result, err := b.ChangeTogether(b.t.Context(), admin, intents, false)
	if err != nil {
		b.t.Fatal(err)
	}
	return result
}

// merged holds which tickets stand in one.
func (b *bench) merged(in record.ID, want ...record.ID) {
	b.t.Helper()
	state, _ := b.View(in)
	got, err := ticketservice.MergedFrom(b.Desk, state)
	if err != nil || len(got) != len(want) {
		b.t.Fatalf("%d tickets stand in it, want %d: %v", len(got), len(want), err)
	}
	for i, id := range want {
		if got[i].ID != id || b.PhaseOf(got[i]) != desk.PhaseMerged {
			b.t.Errorf("place %d has %s, %s", i, got[i].ID, b.PhaseOf(got[i]))
		}
	}
}

func TestMergedTicketsStandInTheOtherUntilThatIsTakenBack(t *testing.T) {
	b := newBench(t)
	stays, second, third := b.incident().ID, b.incident().ID, b.incident().ID
	b.merge(second, third)
	b.merge(stays, second)
	b.merged(stays, second, third)
	if steps, _ := b.Steps(b.committed[third], "status", ana); len(steps) > 0 {
		t.Errorf("a merged ticket offers %d steps", len(steps))
	}
	// Ben has not heard of it, and goes on.
	b.force("b", ben, second, "edit", record.Mutation{Op: record.OpTransition, Field: "status", From: "new", Value: record.Text("in_progress")},
		say("notes", "The switch was off", newID(t)))
	b.expect(record.Applied, "")
	b.merged(stays, second, third)

	if _, err := b.Change(t.Context(), admin, desk.Intent{Record: second, Action: "unmerge", Mutations: []record.Mutation{into(record.ID{})}}); err != nil {
		t.Fatal(err)
	}
	b.merged(stays)
	b.merged(second, third)
	if now := b.committed[second]; b.PhaseOf(now) != "open" || b.status(second) != "in_progress" || len(now.Fields["notes"].Items) != 1 {
		t.Errorf("what was done meanwhile is lost: %s", b.status(second))
	}
}

func TestTicketsMergedIntoEachOtherApartAreOne(t *testing.T) {
	b := newBench(t)
	first, second := b.incident().ID, b.incident().ID
	b.merge(second, first)
	b.force("b", ben, second, "merge", into(first))
	b.expect(record.Applied, "") // nobody has to look at it
	b.merged(second, first)
	if b.PhaseOf(b.committed[second]) != "open" {
		t.Error("nobody would go on with the matter")
	}

	// Three people, three tickets.
	third := b.incident().ID
	b.merge(third, second)
	b.force("b", ben, third, "merge", into(first))
	b.expect(record.Applied, "")
	b.merged(third, first, second)
}

// Two desktops that meet while no node is there see both merges, in either order, and show the same one.
func TestACircleThatNobodyHasDecidedLeavesOneTicketToWorkOn(t *testing.T) {
	b := newBench(t)
	first, second := b.incident().ID, b.incident().ID
	b.folded = map[record.ID]*record.State{}
	shown := func(id, in record.ID) {
		state := *b.committed[id]
		state.Fields = map[string]record.Field{"status": state.Fields["status"]}
		b.now = b.now.Add(1)
		edit := b.seal(record.Draft{Space: state.Space, Author: ana, Action: "merge", Mutations: []record.Mutation{{
			Op: record.OpSet, Record: id, Field: ticket.FieldMergedInto, Value: record.Ref(in),
		}}})
		state.Fields[ticket.FieldMergedInto] = record.Field{Values: []record.Held{{
			Origin: record.Origin{Edit: edit.ID, Author: ana, At: edit.Time}, Value: record.Ref(in),
		}}}
		b.folded[id] = &state
	}
	shown(first, second)
	shown(second, first)
	b.merged(second, first)
	b.merged(first)
	if got := b.PhaseOf(b.folded[second]); got != "open" {
		t.Errorf("the later merge counts: %s", got)
	}
}

func TestWhatCannotBeOneMatterStaysApart(t *testing.T) {
	b := twoSites(t)
	problem := b.problem().ID
	b.device = "a"
	here, other := b.incident().ID, b.incident().ID
	b.merge(other, here)
	there := *b.incident()
	there.Space = berlin
	b.committed[there.ID] = &there
	for name, m := range map[string]struct{ id, into record.ID }{
		"itself": {here, here}, "backwards": {other, here}, "a problem": {other, problem}, "another site's": {other, there.ID},
		"nothing": {other, newID(t)},
	} {
		result := b.merge(m.into, m.id)
		if len(result.Refused) != 1 || (fault.CodeOf(result.Refused[0].Why) != ticketservice.NotMergeable && name != "nothing") {
			t.Errorf("%s: %+v", name, result)
		}
	}
	b.move("c", cem, other)
	if result := b.merge(other, b.incident().ID); len(result.Refused) != 1 {
		t.Errorf("merged into one that is gone: %+v", result)
	}
}

func TestAnOpenTicketIsNotMergedIntoAFinishedOne(t *testing.T) {
	b := newBench(t)
	open, closed, inClosed, alsoClosed := b.incident().ID, b.incident().ID, b.incident().ID, b.incident().ID
	b.merge(closed, inClosed)
	for _, id := range []record.ID{closed, alsoClosed} {
		b.step(id, "new", "cancelled", record.Pair{Field: "cancel_reason", Value: record.Text("Not needed")})
	}
	for _, target := range []record.ID{closed, inClosed} {
		if result := b.merge(target, open); len(result.Refused) != 1 || fault.CodeOf(result.Refused[0].Why) != ticketservice.NotMergeable {
			t.Errorf("the device accepts it: %+v", result)
		}
		// Ben was offline, and did not know that the target had been closed.
		b.force("b", ben, open, "merge", into(target))
		b.expect(record.Parked, string(ticketservice.NotMergeable))
	}
	if phase := b.PhaseOf(b.committed[open]); phase != "open" {
		t.Errorf("the open ticket is %s", phase)
	}
	b.merge(closed, alsoClosed)
	b.merged(closed, inClosed, alsoClosed)
}
