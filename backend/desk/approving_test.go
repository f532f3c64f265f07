package desk_test

import (
	"testing"
	"time"

	"github.com/google/uuid"

	"holdfast/backend/core/fault"
	"holdfast/backend/desk"
	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/service/approval"
	"holdfast/backend/service/form"
)

var (
	cleo = uuid.MustParse("01890000-0000-7000-8000-00000000000c")
	dora = uuid.MustParse("01890000-0000-7000-8000-00000000000d")
)

// approvers is a bench with a form whose approvers are Ana, Cleo and Dora, who works on the device "d". Cleo works on "c" and has no role at all.
func approvers(t *testing.T, quorum approval.Quorum) *bench {
	t.Helper()
	b := newBench(t)
	for device, person := range map[string]record.ID{"c": cleo, "d": dora} {
		facts := desk.DeviceFacts{Key: b.key(device), Name: device, Role: identity.RoleDesktop, Site: "LYO", Person: person}
		if _, err := b.Cluster().Admit(t.Context(), facts, device, false); err != nil {
			t.Fatal(err)
		}
	}
	role := b.committed[cleo].Fields[identity.FieldRoles]
	b.change(admin, cleo, record.Mutation{Op: record.OpRemove, Field: identity.FieldRoles, Value: role.Elements[0].Value})
	b.expect(record.Applied, "")
	laptop := &form.Form{Key: "laptop", Approval: &approval.Policy{Days: 3, Groups: []approval.Asked{
		{Label: "Board", People: []string{"Ana", "Ben", "c", "d"}, Quorum: quorum},
	}}}
	b.rules.Form = func(key string) *form.Form {
		if key != "laptop" {
			return nil
		}
		return laptop
	}
	return b
}

// wanted is Ben's request with the form, up for approval.
func (b *bench) wanted() record.ID {
	b.t.Helper()
	service, err := b.Create(b.t.Context(), admin, desk.Creation{Kind: "service", Fields: map[string]record.Value{"title": record.Text("Laptops")}})
	if err != nil {
		b.t.Fatal(err)
	}
	defer b.on("b")()
	state, err := b.Create(b.t.Context(), tech, desk.Creation{Kind: "request", Fields: map[string]record.Value{
		"title": record.Text("A laptop"), "description": record.Text("900"), "form": record.Text("laptop"),
		"caller": record.Ref(ben), "channel": record.Text("self_service"), "service": record.Ref(service.ID),
	}})
	if err != nil {
		b.t.Fatal(err)
	}
	b.expect(record.Applied, "") // it is put before them by itself
	return state.ID
}

func (b *bench) on(device string) (back func()) {
	before := b.device
	b.device = device
	return func() { b.device = before }
}

func (b *bench) vote(device string, person, id record.ID, yes bool, reason string) error {
	defer b.on(device)()
	_, err := b.Approvals().Vote(b.t.Context(), desk.Actor{Person: person, Site: "LYO"}, id, desk.Ballot{Yes: yes, Reason: reason})
	return err
}

func (b *bench) says(id record.ID, status string, deciders int) {
	b.t.Helper()
	if got := len(b.committed[id].Fields["deciders"].Elements); b.status(id) != status || got != deciders {
		b.t.Errorf("the request is %s, and %d people have to decide; want %s, %d", b.status(id), got, status, deciders)
	}
}

func must(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

func TestARequestIsApprovedByThoseWhomItsFormNames(t *testing.T) {
	b := approvers(t, "2")
	id := b.wanted()
	b.says(id, "awaiting_approval", 3) // Ben asked for it himself
	if err := b.vote("b", ben, id, true, ""); fault.CodeOf(err) != fault.Forbidden {
		t.Errorf("Ben votes on what he asked for: %v", err)
	}
	must(t, b.vote("c", cleo, id, true, "")) // she may do nothing else with tickets
	b.expect(record.Applied, "")
	b.says(id, "awaiting_approval", 2)
	must(t, b.vote("a", ana, id, true, ""))
	b.says(id, "approved", 0)
}

func TestARefusalNeedsAReasonAndGivesIt(t *testing.T) {
	b := approvers(t, approval.All)
	id := b.wanted()
	if err := b.vote("c", cleo, id, false, " "); fault.CodeOf(err) != desk.ReasonMissing {
		t.Errorf("a refusal without a reason: %v", err)
	}
	must(t, b.vote("c", cleo, id, false, "Last year's will do"))
	b.says(id, "rejected", 0)
	if reason := b.committed[id].Shown("reject_reason").AsText(); reason != "Last year's will do" {
		t.Errorf("the reason is %q", reason)
	}
	if phases := b.committed[id].Fields["phases"].Items; len(phases) == 0 {
		t.Error("the clocks do not hear of it")
	}
	b.change(admin, id, record.Mutation{Op: record.OpTransition, Field: "status", From: "rejected", Value: record.Text("new")})
	b.change(admin, id, record.Mutation{Op: record.OpTransition, Field: "status", From: "new", Value: record.Text("awaiting_approval")})
	b.says(id, "awaiting_approval", 3) // the old refusal is no matter any more
}

func TestAChangeOfWhatIsJudgedVoidsTheVotes(t *testing.T) {
	b := approvers(t, "2")
	id := b.wanted()
	must(t, b.vote("c", cleo, id, true, ""))
	offline := b.committed[id]
	b.reprice(id, "9,000")
	b.says(id, "awaiting_approval", 3)
	b.folded = map[record.ID]*record.State{id: offline} // Dora has not heard of the new price
	must(t, b.vote("d", dora, id, true, ""))
	b.expect(record.Parked, "round_closed")
	b.folded = nil
	b.says(id, "awaiting_approval", 3)
	must(t, b.vote("d", dora, id, true, ""))
	must(t, b.vote("c", cleo, id, true, ""))
	b.says(id, "approved", 0)
	b.reprice(id, "90,000")
	b.says(id, "awaiting_approval", 3)
}

// What a form asks may be what it costs.
func TestOtherAnswersVoidTheVotes(t *testing.T) {
	b := approvers(t, "2")
	id := b.wanted()
	must(t, b.vote("c", cleo, id, true, ""))
	b.says(id, "awaiting_approval", 2)
	b.change(admin, id, record.Mutation{
		Op: record.OpSet, Field: trait.FieldAnswers, Value: record.Named(map[string]record.Value{"model": record.Text("the dear one")}),
		Seen: b.committed[id].SeenIn(trait.FieldAnswers),
	})
	b.says(id, "awaiting_approval", 3)
}

func TestVotesOfPeopleApartMeet(t *testing.T) {
	b := approvers(t, "2")
	id := b.wanted()
	asked := b.committed[id]
	for device, person := range map[string]record.ID{"a": ana, "c": cleo, "d": dora} { // nobody hears of the others
		b.folded = map[record.ID]*record.State{id: asked}
		must(t, b.vote(device, person, id, true, ""))
		b.expect(record.Applied, "")
	}
	b.folded = nil
	b.says(id, "approved", 0)
	if votes := b.committed[id].Fields["votes"].Items; len(votes) != 3 {
		t.Errorf("%d votes are kept, want 3", len(votes))
	}
}

func TestADeputyDecidesInSomebodysPlace(t *testing.T) {
	b := approvers(t, approval.All)
	id := b.wanted()
	b.change(admin, cleo, record.Mutation{Op: record.OpSet, Field: identity.FieldDeputy, Value: record.Ref(ana)})
	must(t, b.vote("a", ana, id, true, ""))
	must(t, b.vote("d", dora, id, true, ""))
	defer b.on("a")()
	_, err := b.Approvals().Vote(t.Context(), admin, id, desk.Ballot{Seat: cleo, Yes: true})
	must(t, err)
	b.says(id, "approved", 0)
}

// Programs from before the votes decide by the step alone.
func TestTheStepAloneDecidesWhereOneVoteDoes(t *testing.T) {
	b := approvers(t, approval.Any)
	id := b.wanted()
	b.force("a", ana, id, "edit", approve())
	b.expect(record.Applied, "")
	b.says(id, "approved", 0)
	if votes := b.committed[id].Fields["votes"].Items; len(votes) != 1 {
		t.Errorf("%d votes are kept, want 1", len(votes))
	}

	b = approvers(t, "2")
	id = b.wanted()
	b.force("a", ana, id, "edit", approve())
	b.expect(record.Parked, string(desk.ApprovalOpen))
	if err := b.Approvals().HeldBack(b.committed[id], ana, []record.Mutation{approve()}, b.now); fault.CodeOf(err) != desk.ApprovalOpen {
		t.Errorf("Ana hears of it later only: %v", err)
	}
	steps, err := b.StepsAt(b.committed[id], "status", ana, b.now)
	must(t, err)
	for _, step := range steps {
		if step.To == "approved" && step.Allowed {
			t.Error("the step is offered")
		}
	}
	b.now = b.now.Add(72 * time.Hour) // nobody has decided in time: whoever may take the step does
	b.force("a", ana, id, "edit", approve())
	b.expect(record.Applied, "")
}

func TestNobodyVotesForOthersOrAsksByHand(t *testing.T) {
	b := approvers(t, "2")
	id := b.wanted()
	round := approval.RoundOn(b.committed[id])
	vote := approval.Vote{Round: round.ID, Seat: cleo, Yes: true}
	b.force("a", ana, id, "approve", record.Mutation{Op: record.OpAppend, Field: "votes", Item: uuid.New(), Value: vote.Entry()})
	b.expect(record.Parked, "not_asked")
	own := approval.Round{Turn: 9, Groups: []approval.Group{{Seats: []record.ID{ana}}}}
	b.force("a", ana, id, "edit", record.Mutation{Op: record.OpAppend, Field: "approvals", Item: uuid.New(), Value: own.Entry()})
	b.expect(record.Parked, "not_system")
	b.force("a", ana, id, "edit", record.Mutation{Op: record.OpAdd, Field: "deciders", Value: record.Ref(ana)})
	b.expect(record.Parked, "not_system")
	b.says(id, "awaiting_approval", 3)
}

// Cleo refuses on a cut-off laptop, and her deputy approves in her place.
func TestARefusalThatArrivesLastCountsByItsOwnTime(t *testing.T) {
	for _, first := range []bool{true, false} {
		b := approvers(t, approval.All)
		id := b.wanted()
		b.change(admin, cleo, record.Mutation{Op: record.OpSet, Field: identity.FieldDeputy, Value: record.Ref(ana)})
		asked, then := b.committed[id], b.now
		must(t, b.vote("a", ana, id, true, ""))
		must(t, b.vote("d", dora, id, true, ""))
		_, err := b.Approvals().Vote(t.Context(), admin, id, desk.Ballot{Seat: cleo, Yes: true})
		must(t, err)
		b.says(id, "approved", 0)
		if first {
			b.now = then
		}
		b.folded = map[record.ID]*record.State{id: asked}
		must(t, b.vote("c", cleo, id, false, "Too dear"))
		b.folded = nil
		if first {
			b.says(id, "rejected", 0)
		} else {
			b.expect(record.Parked, "round_closed")
			b.says(id, "approved", 0)
		}
	}
}
