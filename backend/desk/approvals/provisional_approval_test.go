package approvals_test

import (
	"testing"

	"github.com/google/uuid"

	"holdfast/backend/desk/approvals"
	"holdfast/backend/engine/record"
	"holdfast/backend/itsm/desktest"
)

func TestAProvisionalApprovalApprovesNothingWithoutTheVotes(t *testing.T) {
	h := desktest.WithApprovers(t, "1")
	id := h.NewFormRequest()
	h.Force("a", desktest.Ana, id, approvals.ActionAdvance, desktest.ApproveMutation())
	h.Expect(record.Applied, "")
	h.ExpectApproval(id, "awaiting_approval", 3)
}

func TestTransitionsThatRepeatTheLeaderHaveNoEffect(t *testing.T) {
	h := desktest.WithApprovers(t, "1")
	id := h.NewFormRequest()
	desktest.Must(t, h.CastVote("c", desktest.Cleo, id, true, ""))
	approved := h.States[id]
	h.Force("b", desktest.Ben, id, "transition", record.Mutation{
		Op: record.OpTransition, Field: "status", From: "new", Value: record.Text("awaiting_approval"),
		Seen: []record.EditID{approved.Created.Edit},
	})
	h.Expect(record.Applied, "")
	h.Force("a", desktest.Ana, id, "transition", desktest.ApproveMutation())
	h.Expect(record.Applied, "")
	if h.States[id] != approved {
		t.Error("the repeated transitions modified the request")
	}
	h.Force("b", desktest.Ben, id, "transition", desktest.ApproveMutation()) // he neither voted nor has the role
	h.Expect(record.Parked, "transition_refused")
}

func TestAProvisionalApprovalOverridesNoRejection(t *testing.T) {
	h := desktest.WithApprovers(t, "all")
	id := h.NewFormRequest()
	desktest.Must(t, h.CastVote("a", desktest.Ana, id, true, ""))
	h.Force("a", desktest.Ana, id, "transition", desktest.ApproveMutation())
	h.Expect(record.Parked, "approval_open")
	desktest.Must(t, h.CastVote("c", desktest.Cleo, id, false, "Too expensive"))
	h.Force("a", desktest.Ana, id, approvals.ActionAdvance, desktest.ApproveMutation())
	h.Force("a", desktest.Ana, id, approvals.ActionAdvance, desktest.ApproveMutation(), desktest.ApproveMutation())
	h.Expect(record.Parked, "transition_refused")
	h.ExpectApproval(id, "rejected", 0)
}

func TestOneEditCannotBothSubmitAndApprove(t *testing.T) {
	h := desktest.WithApprovers(t, "all")
	first := h.States[h.NewFormRequest()]
	next := uuid.New()
	mutations := []record.Mutation{{Op: record.OpCreate, Record: next, Kind: "request"}}
	for _, name := range []string{"title", "form", "caller", "channel", "service"} {
		mutations = append(mutations, record.Mutation{Op: record.OpSet, Record: next, Field: name, Value: first.Shown(name)})
	}
	from := ""
	for _, to := range []string{"new", "awaiting_approval", "approved"} {
		mutations = append(mutations, record.Mutation{
			Op: record.OpTransition, Record: next, Field: "status", From: from, Value: record.Text(to),
		})
		from = to
	}
	_, err := h.Append(t.Context(), record.Draft{Space: first.Space, Author: desktest.Ana, Action: "create", Mutations: mutations})
	desktest.Must(t, err)
	h.Expect(record.Parked, "approval_open")
}
