package desk_test

import (
	"strings"
	"testing"

	"holdfast/backend/desk"
	"holdfast/backend/engine/record"
)

// asked makes a request of Ben's for something at a price, up for approval.
func (b *bench) asked(price string) record.ID {
	b.t.Helper()
	service, err := b.Create(
		b.t.Context(),
		admin,
		desk.Creation{Kind: "service", Fields: map[string]record.Value{"title": record.Text("Laptops"), "description": record.Text("x")}},
	)
	if err != nil {
		b.t.Fatal(err)
	}
	b.device = "b"
	defer func() { b.device = "a" }()
	state, err := b.Create(b.t.Context(), tech, desk.Creation{Kind: "request", Fields: map[string]record.Value{
		"title": record.Text("A laptop"), "description": record.Text(price),
		"caller": record.Ref(ben), "channel": record.Text("phone"), "service": record.Ref(service.ID),
	}})
	if err != nil {
		b.t.Fatal(err)
	}
	b.change(tech, state.ID, record.Mutation{Op: record.OpTransition, Field: "status", From: "new", Value: record.Text("awaiting_approval")})
	b.expect(record.Applied, "")
	return state.ID
}

func (b *bench) change(actor desk.Actor, id record.ID, mutations ...record.Mutation) {
	b.t.Helper()
	if _, err := b.Change(b.t.Context(), actor, desk.Intent{Record: id, Mutations: mutations}); err != nil {
		b.t.Fatal(err)
	}
}

// reprice is Ben's change of what the request says, on his own device.
func (b *bench) reprice(id record.ID, price string) {
	b.t.Helper()
	state := b.committed[id]
	b.force(
		"b",
		ben,
		id,
		"edit",
		record.Mutation{
			Op:    record.OpText,
			Field: "description",
			Value: record.Text(price),
			Base:  state.Shown("description"),
			Seen:  state.SeenIn("description"),
		},
	)
}

func approve() record.Mutation {
	return record.Mutation{Op: record.OpTransition, Field: "status", From: "awaiting_approval", Value: record.Text("approved")}
}

func (b *bench) status(id record.ID) string { return b.committed[id].Shown("status").AsText() }

func TestAnApprovalHoldsForWhatItsAuthorSaw(t *testing.T) {
	b := newBench(t)
	id := b.asked("900")
	b.folded = map[record.ID]*record.State{id: b.committed[id]} // Ana is offline from here on
	b.reprice(id, "9,000")
	b.change(admin, id, approve())
	b.expect(record.Parked, string(desk.JudgedChanged))
	if sentence := b.last().Reason.Sentence; !strings.Contains(sentence, "description") {
		t.Errorf("the reason does not say what changed: %s", sentence)
	}
	if b.status(id) != "awaiting_approval" {
		t.Errorf("the request is %s", b.status(id))
	}
	b.folded = nil // she has seen the new price
	b.change(admin, id, approve())
	b.expect(record.Applied, "")
}

func TestWhatIsChangedAfterItsApprovalIsAskedAgain(t *testing.T) {
	b := newBench(t)
	id := b.asked("900")
	b.change(admin, id, approve())
	b.force("b", ben, id, "edit", record.Mutation{Op: record.OpAdd, Field: "tags", Value: record.Text("hardware")})
	if b.status(id) != "approved" {
		t.Errorf("after a tag the request is %s", b.status(id))
	}
	b.reprice(id, "9,000")
	if b.status(id) != "awaiting_approval" {
		t.Errorf("at another price the request is %s", b.status(id))
	}
	b.change(admin, id, approve())
	b.expect(record.Applied, "")
	state := b.committed[id]
	b.change(admin, id, record.Mutation{Op: record.OpSet, Field: "title", Value: record.Text("Two laptops"), Seen: state.SeenIn("title")})
	if b.status(id) != "approved" {
		t.Errorf("after a change of who approved it the request is %s", b.status(id))
	}
}

// Programs from before do not say what their people saw.
func TestAnApprovalOfAnOlderProgramStands(t *testing.T) {
	b := newBench(t)
	id := b.asked("900")
	b.reprice(id, "9,000")
	b.force("a", ana, id, "edit", approve())
	b.expect(record.Applied, "")
}
