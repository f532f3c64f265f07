package approvals_test

import (
	"slices"
	"testing"

	"holdfast/backend/core/fault"
	"holdfast/backend/desk"
	"holdfast/backend/desk/approvals"
	"holdfast/backend/engine/record"
	"holdfast/backend/itsm/desktest"
	"holdfast/backend/service/approval"
)

// withTwoGroups returns a harness whose request form asks one person for each of two groups.
func withTwoGroups(t *testing.T, first, second string) *desktest.Harness {
	t.Helper()
	h := desktest.WithApprovers(t, approval.Any)
	h.Rules.Form("laptop").Approval.Groups = []approval.GroupRule{{People: []string{first}}, {People: []string{second}}}
	return h
}

func TestDeactivatingBothApproversLeavesTooFew(t *testing.T) {
	h := withTwoGroups(t, "c", "d")
	id := h.NewFormRequest()
	h.Deactivate(desktest.Cleo)
	h.Deactivate(desktest.Dora)
	proposeReroutes(h)
	desktest.Must(t, h.CastVote("a", desktest.Ana, id, true, ""))
	h.Force("a", desktest.Ana, id, "transition", desk.TransitionTo(h.States[id], "approved"))
	h.Expect(record.Parked, string(approvals.ApprovalOpen))
	if !approvals.Of(h.Desk, h.States[id], desktest.Ana).TooFew {
		t.Error("there is no warning")
	}
	if _, err := approvals.Reassign(t.Context(), h.Desk, desktest.Admin, id, record.ID{}, desktest.Ana); !fault.Is(err, fault.Invalid) {
		t.Errorf("she is assigned to both groups: %v", err)
	}
	h.MustEdit(desktest.Admin, desktest.Cleo, h.ActiveMutation(desktest.Cleo, true))
	_, err := approvals.Reassign(t.Context(), h.Desk, desktest.Admin, id, record.ID{}, desktest.Cleo)
	desktest.Must(t, err)
	desktest.Must(t, h.CastVote("c", desktest.Cleo, id, true, ""))
	h.ExpectApproval(id, "approved", 0)
}

func TestAnOverdueApprovalReplacesOneGroupAtMost(t *testing.T) {
	h := withTwoGroups(t, "c", "d")
	id := h.NewFormRequest()
	late := approval.CurrentRound(h.States[id]).Until.Time().AddDate(0, 0, 1)
	approve := []record.Mutation{desktest.ApproveMutation()}
	if err := approvals.CheckApproval(h.Desk, h.States[id], desktest.Ana, approve, late); !fault.Is(err, approvals.ApprovalOpen) {
		t.Errorf("she decides for both groups: %v", err)
	}
	if _, err := approvals.Reassign(t.Context(), h.Desk, desktest.Admin, id, desktest.Dora, desktest.Cleo); !fault.Is(err, fault.Invalid) {
		t.Errorf("one person gets both seats: %v", err)
	}
	desktest.Must(t, h.CastVote("c", desktest.Cleo, id, true, ""))
	desktest.Must(t, approvals.CheckApproval(h.Desk, h.States[id], desktest.Ana, approve, late))
}

func TestTheRuleAppliesToOpenRoundsButNotToDecidedOnes(t *testing.T) {
	h := withTwoGroups(t, "c", "c")
	h.Rules.Duties.SharedApprover = true
	decided, open := h.NewFormRequest(), h.NewFormRequest()
	desktest.Must(t, h.CastVote("c", desktest.Cleo, decided, true, ""))
	h.Rules.Duties.SharedApprover = false
	desktest.Must(t, h.CastVote("c", desktest.Cleo, open, true, ""))
	proposeReroutes(h)
	if got := h.States[open].Refs("deciders"); !slices.Equal(got, []record.ID{desktest.Ana}) {
		t.Errorf("the open request waits for %v", got)
	}
	if got := approvals.Of(h.Desk, h.States[decided], desktest.Ana).Result.Outcome; got != approval.Approved {
		t.Errorf("the earlier decision is now %s", got)
	}
}
