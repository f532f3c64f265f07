package approvals_test

import (
	"slices"
	"testing"

	"github.com/google/uuid"

	"holdfast/backend/core/fault"
	"holdfast/backend/desk"
	"holdfast/backend/desk/approvals"
	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/record"
	"holdfast/backend/itsm/desktest"
	"holdfast/backend/service/approval"
)

// withApproverGroup returns a harness whose request form asks one approver group.
func withApproverGroup(t *testing.T, group approval.GroupRule) *desktest.Harness {
	t.Helper()
	h := desktest.WithApprovers(t, approval.Any)
	h.Rules.Form("laptop").Approval.Groups = []approval.GroupRule{group}
	return h
}

// proposeReroutes proposes each reroute twice, as two successive leaders may.
func proposeReroutes(h *desktest.Harness) {
	h.T.Helper()
	drafts, err := approvals.RerouteEdits(h.Desk)
	desktest.Must(h.T, err)
	_, err = h.Append(h.T.Context(), slices.Concat(drafts, drafts)...)
	desktest.Must(h.T, err)
	h.Expect(record.Applied, "")
}

func expectPendingApprovers(h *desktest.Harness, id record.ID, want ...record.ID) {
	h.T.Helper()
	if got := h.States[id].Refs("deciders"); !slices.Equal(got, want) {
		h.T.Errorf("the record waits for %v, want %v", got, want)
	}
}

func TestAnInactiveApproverIsReplacedAndOtherVotesStay(t *testing.T) {
	h := withApproverGroup(t, approval.GroupRule{People: []string{"c", "d"}, Quorum: approval.All})
	id := h.NewFormRequest()
	desktest.Must(t, h.CastVote("c", desktest.Cleo, id, true, ""))
	h.Deactivate(desktest.Dora)
	if err := h.CastVote("d", desktest.Dora, id, true, ""); fault.CodeOf(err) != desk.PersonInactive {
		t.Errorf("she still votes: %v", err)
	}
	if seat := approvals.Of(h.Desk, h.States[id], desktest.Dora).Seat; seat != (record.ID{}) {
		t.Error("she is still offered the vote")
	}
	proposeReroutes(h)
	expectPendingApprovers(h, id, desktest.Ana)
	if rounds := len(h.States[id].Fields["approvals"].Items); rounds != 2 {
		t.Errorf("%d rounds, want the first and one reroute", rounds)
	}
	desktest.Must(t, h.CastVote("a", desktest.Ana, id, true, ""))
	h.ExpectApproval(id, "approved", 0)
}

func TestTheApprovalOfAnArchivedPersonGoesToTheirDeputy(t *testing.T) {
	h := withApproverGroup(t, approval.GroupRule{People: []string{"d"}})
	id := h.NewFormRequest()
	h.MustEdit(desktest.Admin, desktest.Dora, h.States[desktest.Dora].SetMutation(identity.FieldDeputy, record.Ref(desktest.Cleo)))
	h.MustEdit(desktest.Admin, desktest.Dora, record.Mutation{Op: record.OpArchive})
	proposeReroutes(h)
	expectPendingApprovers(h, id, desktest.Cleo)
}

func TestATeamWithoutActiveMembersIsNotAsked(t *testing.T) {
	h := withApproverGroup(t, approval.GroupRule{Team: "Purchasing"})
	team := h.MustCreate(desktest.Admin, "team", map[string]record.Value{"title": record.Text("Purchasing")})
	h.MustEdit(desktest.Admin, team, record.Mutation{Op: record.OpAdd, Field: identity.FieldMembers, Value: record.Ref(desktest.Dora)})
	h.Deactivate(desktest.Dora)
	expectPendingApprovers(h, h.NewFormRequest(), desktest.Ana)
}

func TestAnAccessRequestOutlivesTheOwnerOfItsRight(t *testing.T) {
	h := desktest.WithApprovers(t, approval.Any)
	h.Rules.Approvals = map[string]*approval.Policy{"access": {Groups: []approval.GroupRule{{Label: "Owner", Owner: true}}}}
	right := h.MustCreate(desktest.Admin, "access_right", map[string]record.Value{
		"title": record.Text("Payroll"), "owner": record.Ref(desktest.Dora),
	})
	request := func() record.ID {
		defer h.SwitchDevice("b")()
		return h.MustCreate(desktest.Technician, "access", map[string]record.Value{
			"access_holder": record.Ref(desktest.Ben), "of_right": record.Ref(right),
		})
	}
	earlier := request()
	h.Deactivate(desktest.Dora)
	expectPendingApprovers(h, request(), desktest.Ana)
	h.MustEdit(desktest.Admin, right, h.States[right].SetMutation("owner", record.Ref(desktest.Cleo)))
	proposeReroutes(h)
	expectPendingApprovers(h, earlier, desktest.Cleo)
}

func TestAnAdministratorReassignsAnApproval(t *testing.T) {
	h := withApproverGroup(t, approval.GroupRule{People: []string{"c", "d"}, Quorum: approval.All})
	id := h.NewFormRequest()
	offline := h.States[id]
	if _, err := approvals.Reassign(
		t.Context(), h.Desk, desktest.Technician, id, desktest.Dora, desktest.Ana,
	); !fault.Is(err, fault.Forbidden) {
		t.Errorf("a technician reassigns: %v", err)
	}
	for _, to := range []record.ID{desktest.Ben, desktest.Cleo, id} { // the requester, somebody of the same group, and no person
		if _, err := approvals.Reassign(t.Context(), h.Desk, desktest.Admin, id, desktest.Dora, to); !fault.Is(err, fault.Invalid) {
			t.Errorf("reassigning to %v: %v", to, err)
		}
	}
	smaller := approval.CurrentRound(offline).Amended(uuid.New(), []approval.Group{{Seats: []record.ID{desktest.Ana}}})
	h.Force("a", desktest.Ana, id, "reassign", record.Mutation{
		Op: record.OpAppend, Field: "approvals", Item: smaller.ID, Value: smaller.Encode(),
	})
	h.Expect(record.Parked, "round_closed")

	_, err := approvals.Reassign(t.Context(), h.Desk, desktest.Admin, id, desktest.Dora, desktest.Ana)
	desktest.Must(t, err)
	expectPendingApprovers(h, id, desktest.Ana, desktest.Cleo)
	h.Tentative = map[record.ID]*record.State{id: offline}
	desktest.Must(t, h.CastVote("d", desktest.Dora, id, true, ""))
	h.Expect(record.Parked, "round_closed")
	desktest.Must(t, h.CastVote("c", desktest.Cleo, id, true, ""))
	h.Expect(record.Applied, "")
	h.Tentative = nil
	desktest.Must(t, h.CastVote("a", desktest.Ana, id, true, ""))
	h.ExpectApproval(id, "approved", 0)
}

func TestAnAdministratorAssignsAMissingApprover(t *testing.T) {
	h := withApproverGroup(t, approval.GroupRule{People: []string{"d"}})
	service := h.MustCreate(desktest.Admin, "service", map[string]record.Value{"title": record.Text("Laptops")})
	id := h.MustCreate(desktest.Admin, "request", map[string]record.Value{
		"title": record.Text("A laptop"), "description": record.Text("900"), "form": record.Text("laptop"),
		"caller": record.Ref(desktest.Ben), "channel": record.Text("self_service"), "service": record.Ref(service),
	})
	var nobody record.ID
	_, refusal := approvals.Reassign(t.Context(), h.Desk, desktest.Admin, id, nobody, desktest.Cleo)
	if fault.CodeOf(refusal) != approvals.RoundClosed {
		t.Errorf("an approver is added although there is one: %v", refusal)
	}
	h.Deactivate(desktest.Dora)
	proposeReroutes(h)
	h.ExpectApproval(id, "awaiting_approval", 0)
	if drafts, err := approvals.RerouteEdits(h.Desk); err != nil || len(drafts) > 0 {
		t.Errorf("it is rerouted although nobody is eligible: %v, %v", drafts, err)
	}
	if _, err := approvals.Reassign(t.Context(), h.Desk, desktest.Technician, id, nobody, desktest.Cleo); !fault.Is(err, fault.Forbidden) {
		t.Errorf("a technician assigns an approver: %v", err)
	}
	for _, to := range []record.ID{desktest.Ana, desktest.Ben, desktest.Dora} { // the filer, the requester and an inactive person
		if _, err := approvals.Reassign(t.Context(), h.Desk, desktest.Admin, id, nobody, to); !fault.Is(err, fault.Invalid) {
			t.Errorf("assigning %v: %v", to, err)
		}
	}
	_, err := approvals.Reassign(t.Context(), h.Desk, desktest.Admin, id, nobody, desktest.Cleo)
	desktest.Must(t, err)
	expectPendingApprovers(h, id, desktest.Cleo)
	desktest.Must(t, h.CastVote("c", desktest.Cleo, id, true, ""))
	h.ExpectApproval(id, "approved", 0)
}

func TestARequestFiledWithoutAnEligibleApproverIsRoutedLater(t *testing.T) {
	h := withApproverGroup(t, approval.GroupRule{Owner: true})
	service := h.MustCreate(desktest.Admin, "service", map[string]record.Value{"title": record.Text("Laptops")})
	id := h.MustCreate(desktest.Admin, "request", map[string]record.Value{
		"title": record.Text("A laptop"), "description": record.Text("900"), "form": record.Text("laptop"),
		"caller": record.Ref(desktest.Ben), "channel": record.Text("self_service"), "service": record.Ref(service),
	})
	h.ExpectApproval(id, "awaiting_approval", 0)
	if got := approvals.Of(h.Desk, h.States[id], desktest.Ana); got == nil || !got.NoApprover {
		t.Fatalf("there is no warning: %+v", got)
	}
	h.MustEdit(desktest.Admin, service, h.States[service].SetMutation("owner", record.Ref(desktest.Cleo)))
	proposeReroutes(h)
	expectPendingApprovers(h, id, desktest.Cleo)
	if approvals.Of(h.Desk, h.States[id], desktest.Ana).NoApprover {
		t.Error("the warning stays")
	}
}
