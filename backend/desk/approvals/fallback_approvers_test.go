package approvals_test

import (
	"testing"

	"holdfast/backend/desk/approvals"
	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/record"
	"holdfast/backend/itsm/desktest"
	"holdfast/backend/service/approval"
)

// withFinanceApprover returns a harness in which Cleo is a service manager, and Dora has the role finance and is all of a team.
func withFinanceApprover(t *testing.T, group approval.GroupRule) (h *desktest.Harness, team record.ID) {
	t.Helper()
	h = withApproverGroup(t, group)
	for person, role := range map[record.ID]string{desktest.Cleo: "service-manager", desktest.Dora: "finance"} {
		h.MustEdit(desktest.Admin, person, record.Mutation{Op: record.OpAdd, Field: identity.FieldRoles, Value: record.Text(role)})
	}
	team = h.MustCreate(desktest.Admin, "team", map[string]record.Value{"title": record.Text("Finance")})
	h.MustEdit(desktest.Admin, team, record.Mutation{Op: record.OpAdd, Field: identity.FieldMembers, Value: record.Ref(desktest.Dora)})
	return h, team
}

func TestOnlyAdministratorsReplaceAnApproverUntilSheIsReactivated(t *testing.T) {
	for name, group := range map[string]approval.GroupRule{
		"role": {Label: "Finance", Role: "finance"}, "team": {Label: "Finance", Team: "Finance"}, "name": {People: []string{"d"}},
	} {
		t.Run(name, func(t *testing.T) {
			h, _ := withFinanceApprover(t, group)
			earlier, decided, reassigned := h.NewFormRequest(), h.NewFormRequest(), h.NewFormRequest()
			h.Deactivate(desktest.Dora)
			proposeReroutes(h)
			later := h.NewFormRequest()
			expectPendingApprovers(h, earlier, desktest.Ana)
			expectPendingApprovers(h, later, desktest.Ana)
			desktest.Must(t, h.CastVote("a", desktest.Ana, decided, true, ""))
			_, err := approvals.Reassign(t.Context(), h.Desk, desktest.Admin, reassigned, desktest.Ana, desktest.Cleo)
			desktest.Must(t, err)

			h.MustEdit(desktest.Admin, desktest.Dora, h.ActiveMutation(desktest.Dora, true))
			proposeReroutes(h)
			expectPendingApprovers(h, earlier, desktest.Dora)
			expectPendingApprovers(h, later, desktest.Dora)
			expectPendingApprovers(h, reassigned, desktest.Cleo)
			h.ExpectApproval(decided, "approved", 0)
			if drafts, err := approvals.RerouteEdits(h.Desk); err != nil || len(drafts) > 0 {
				t.Errorf("rerouting does not end: %v, %v", drafts, err)
			}
		})
	}
}

func TestEmptyingATeamOfApproversGivesAManagerNoVote(t *testing.T) {
	h, team := withFinanceApprover(t, approval.GroupRule{Team: "Finance"})
	h.MustEdit(desktest.Admin, team, record.Mutation{Op: record.OpRemove, Field: identity.FieldMembers, Value: record.Ref(desktest.Dora)})
	expectPendingApprovers(h, h.NewFormRequest(), desktest.Ana)
}

func TestManagersDecideForARoleThatNobodyHas(t *testing.T) {
	h, _ := withFinanceApprover(t, approval.GroupRule{Role: "auditor"})
	id := h.NewFormRequest()
	desktest.Must(t, h.CastVote("c", desktest.Cleo, id, true, ""))
	h.ExpectApproval(id, "approved", 0)
}

func TestAManagerCannotStandInForARemovedApprover(t *testing.T) {
	h, _ := withFinanceApprover(t, approval.GroupRule{Role: "finance"})
	h.Deactivate(desktest.Dora)
	service := h.MustCreate(desktest.Admin, "service", map[string]record.Value{"title": record.Text("Laptops")})
	id := h.MustCreate(desktest.Admin, "request", map[string]record.Value{ // the only administrator files it, so nobody is eligible
		"title": record.Text("A laptop"), "description": record.Text("900"), "form": record.Text("laptop"),
		"caller": record.Ref(desktest.Ben), "channel": record.Text("self_service"), "service": record.Ref(service),
	})
	h.Force("c", desktest.Cleo, id, "edit", desktest.ApproveMutation())
	h.Expect(record.Parked, "approval_open")
}
