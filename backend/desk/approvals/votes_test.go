package approvals_test

import (
	"testing"
	"time"

	"github.com/google/uuid"

	"holdfast/backend/core/fault"
	"holdfast/backend/desk"
	"holdfast/backend/desk/approvals"
	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/itsm/desktest"
	"holdfast/backend/service/approval"
)

func TestARequestIsApprovedByTheApproversOfItsForm(t *testing.T) {
	h := desktest.WithApprovers(t, "2")
	id := h.NewFormRequest()
	h.ExpectApproval(id, "awaiting_approval", 3) // Ben asked for it himself
	if err := h.CastVote("b", desktest.Ben, id, true, ""); fault.CodeOf(err) != fault.Forbidden {
		t.Errorf("Ben votes on what he asked for: %v", err)
	}
	desktest.Must(t, h.CastVote("c", desktest.Cleo, id, true, "")) // she may do nothing else with tickets
	h.Expect(record.Applied, "")
	h.ExpectApproval(id, "awaiting_approval", 2)
	desktest.Must(t, h.CastVote("a", desktest.Ana, id, true, ""))
	h.ExpectApproval(id, "approved", 0)
}

func TestARejectionRequiresAndRecordsAReason(t *testing.T) {
	h := desktest.WithApprovers(t, approval.All)
	id := h.NewFormRequest()
	if err := h.CastVote("c", desktest.Cleo, id, false, " "); fault.CodeOf(err) != desk.ReasonMissing {
		t.Errorf("a refusal without a reason: %v", err)
	}
	desktest.Must(t, h.CastVote("c", desktest.Cleo, id, false, "Last year's will do"))
	h.ExpectApproval(id, "rejected", 0)
	if reason := h.States[id].Shown("reject_reason").AsText(); reason != "Last year's will do" {
		t.Errorf("the reason is %q", reason)
	}
	if phases := h.States[id].Fields["phases"].Items; len(phases) == 0 {
		t.Error("the clocks do not hear of it")
	}
	h.MustEdit(desktest.Admin, id, record.Mutation{Op: record.OpTransition, Field: "status", From: "rejected", Value: record.Text("new")})
	h.MustEdit(desktest.Admin, id, record.Mutation{
		Op: record.OpTransition, Field: "status", From: "new", Value: record.Text("awaiting_approval"),
	})
	h.ExpectApproval(id, "awaiting_approval", 3) // the old rejection no longer applies
}

func TestEditingAFieldUnderApprovalVoidsTheVotes(t *testing.T) {
	h := desktest.WithApprovers(t, "2")
	id := h.NewFormRequest()
	desktest.Must(t, h.CastVote("c", desktest.Cleo, id, true, ""))
	offline := h.States[id]
	h.Reprice(id, "9,000")
	h.ExpectApproval(id, "awaiting_approval", 3)
	h.Tentative = map[record.ID]*record.State{id: offline} // Dora has not heard of the new price
	desktest.Must(t, h.CastVote("d", desktest.Dora, id, true, ""))
	h.Expect(record.Parked, "round_closed")
	h.Tentative = nil
	h.ExpectApproval(id, "awaiting_approval", 3)
	desktest.Must(t, h.CastVote("d", desktest.Dora, id, true, ""))
	desktest.Must(t, h.CastVote("c", desktest.Cleo, id, true, ""))
	h.ExpectApproval(id, "approved", 0)
	h.Reprice(id, "90,000")
	h.ExpectApproval(id, "awaiting_approval", 3)
}

// The answers to a form may determine what the request costs.
func TestOtherAnswersVoidTheVotes(t *testing.T) {
	h := desktest.WithApprovers(t, "2")
	id := h.NewFormRequest()
	desktest.Must(t, h.CastVote("c", desktest.Cleo, id, true, ""))
	h.ExpectApproval(id, "awaiting_approval", 2)
	h.MustEdit(desktest.Admin, id, record.Mutation{
		Op: record.OpSet, Field: trait.FieldAnswers, Value: record.Named(map[string]record.Value{"model": record.Text("the dear one")}),
		Seen: h.States[id].SeenIn(trait.FieldAnswers),
	})
	h.ExpectApproval(id, "awaiting_approval", 3)
}

func TestConcurrentVotesAreAllCounted(t *testing.T) {
	h := desktest.WithApprovers(t, "2")
	id := h.NewFormRequest()
	asked := h.States[id]
	// nobody hears of the others
	for device, person := range map[string]record.ID{"a": desktest.Ana, "c": desktest.Cleo, "d": desktest.Dora} {
		h.Tentative = map[record.ID]*record.State{id: asked}
		desktest.Must(t, h.CastVote(device, person, id, true, ""))
		h.Expect(record.Applied, "")
	}
	h.Tentative = nil
	h.ExpectApproval(id, "approved", 0)
	if votes := h.States[id].Fields["votes"].Items; len(votes) != 3 {
		t.Errorf("%d votes are kept, want 3", len(votes))
	}
}

func TestADeputyDecidesInSomebodysPlace(t *testing.T) {
	h := desktest.WithApprovers(t, approval.All)
	id := h.NewFormRequest()
	h.MustEdit(desktest.Admin, desktest.Cleo, record.Mutation{
		Op: record.OpSet, Field: identity.FieldDeputy, Value: record.Ref(desktest.Ana),
	})
	desktest.Must(t, h.CastVote("a", desktest.Ana, id, true, ""))
	desktest.Must(t, h.CastVote("d", desktest.Dora, id, true, ""))
	defer h.SwitchDevice("a")()
	_, err := approvals.Vote(t.Context(), h.Desk, desktest.Admin, id, approvals.Ballot{Seat: desktest.Cleo, Yes: true})
	desktest.Must(t, err)
	h.ExpectApproval(id, "approved", 0)
}

// Releases from before voting approve by the transition alone.
func TestATransitionCountsAsAVoteIfOneVoteDecides(t *testing.T) {
	h := desktest.WithApprovers(t, approval.Any)
	id := h.NewFormRequest()
	h.Force("a", desktest.Ana, id, "edit", desktest.ApproveMutation())
	h.Expect(record.Applied, "")
	h.ExpectApproval(id, "approved", 0)
	if votes := h.States[id].Fields["votes"].Items; len(votes) != 1 {
		t.Errorf("%d votes are kept, want 1", len(votes))
	}

	h = desktest.WithApprovers(t, "2")
	id = h.NewFormRequest()
	h.Force("a", desktest.Ana, id, "edit", desktest.ApproveMutation())
	h.Expect(record.Parked, string(approvals.ApprovalOpen))
	if err := approvals.CheckApproval(
		h.Desk, h.States[id], desktest.Ana, []record.Mutation{desktest.ApproveMutation()}, h.Clock,
	); fault.CodeOf(err) != approvals.ApprovalOpen {
		t.Errorf("Ana hears of it later only: %v", err)
	}
	steps, err := approvals.OfferedTransitionsAt(h.Desk, h.States[id], "status", desktest.Ana, h.Clock)
	desktest.Must(t, err)
	for _, step := range steps {
		if step.To == "approved" && step.Allowed {
			t.Error("the step is offered")
		}
	}
	h.Clock = h.Clock.Add(72 * time.Hour) // the deadline has passed, so whoever may take the transition decides
	h.Force("a", desktest.Ana, id, "edit", desktest.ApproveMutation())
	h.Expect(record.Applied, "")
}

func TestVotesForOthersAndManualRoundsAreRefused(t *testing.T) {
	h := desktest.WithApprovers(t, "2")
	id := h.NewFormRequest()
	round := approval.CurrentRound(h.States[id])
	vote := approval.Vote{Round: round.ID, Seat: desktest.Cleo, Yes: true}
	h.Force("a", desktest.Ana, id, "approve", record.Mutation{Op: record.OpAppend, Field: "votes", Item: uuid.New(), Value: vote.Encode()})
	h.Expect(record.Parked, "not_asked")
	own := approval.Round{Sequence: 9, Groups: []approval.Group{{Seats: []record.ID{desktest.Ana}}}}
	h.Force("a", desktest.Ana, id, "edit", record.Mutation{Op: record.OpAppend, Field: "approvals", Item: uuid.New(), Value: own.Encode()})
	h.Expect(record.Parked, "not_system")
	h.Force("a", desktest.Ana, id, "edit", record.Mutation{Op: record.OpAdd, Field: "deciders", Value: record.Ref(desktest.Ana)})
	h.Expect(record.Parked, "not_system")
	h.ExpectApproval(id, "awaiting_approval", 3)
}

// Cleo rejects on an offline laptop, and her deputy approves in her place.
func TestARejectionThatSyncsLastCountsByItsOwnTime(t *testing.T) {
	for _, first := range []bool{true, false} {
		h := desktest.WithApprovers(t, approval.All)
		id := h.NewFormRequest()
		h.MustEdit(desktest.Admin, desktest.Cleo, record.Mutation{
			Op: record.OpSet, Field: identity.FieldDeputy, Value: record.Ref(desktest.Ana),
		})
		asked, then := h.States[id], h.Clock
		desktest.Must(t, h.CastVote("a", desktest.Ana, id, true, ""))
		desktest.Must(t, h.CastVote("d", desktest.Dora, id, true, ""))
		_, err := approvals.Vote(t.Context(), h.Desk, desktest.Admin, id, approvals.Ballot{Seat: desktest.Cleo, Yes: true})
		desktest.Must(t, err)
		h.ExpectApproval(id, "approved", 0)
		if first {
			h.Clock = then
		}
		h.Tentative = map[record.ID]*record.State{id: asked}
		desktest.Must(t, h.CastVote("c", desktest.Cleo, id, false, "Too dear"))
		h.Tentative = nil
		if first {
			h.ExpectApproval(id, "rejected", 0)
		} else {
			h.Expect(record.Parked, "round_closed")
			h.ExpectApproval(id, "approved", 0)
		}
	}
}
