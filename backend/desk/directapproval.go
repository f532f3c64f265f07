package desk

import (
	"slices"

	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/engine/workflow"
	"holdfast/backend/service/approval"
)

// DirectApproval is an approval that a ticket still needs although it has no configured approvers, as for a request without a form.
// Anybody whose role allows the transition gives it.
type DirectApproval struct {
	Request workflow.Transition // asks for the approval; zero if the ticket awaits it already
	Approve workflow.Transition
	Reject  workflow.Transition // zero unless the ticket awaits the approval and can be rejected
	People  []record.ID         // the active people who have one of the roles of Approve
}

// DirectApprovalOf returns the direct approval that a ticket awaits, or that is the only way forward from its initial status, or else nil.
func (d *Desk) DirectApprovalOf(state *record.State) *DirectApproval {
	machine, hasWorkflow := d.WorkflowOf(state)
	kind, known := d.Kinds().Kind(state.Kind)
	if !hasWorkflow || !known || !kind.Has(trait.HasApprovals) || state.Archived || d.ApprovalPolicy(state) != nil ||
		d.IsWorkedOnElsewhere(d.Views(), state) {
		return nil
	}
	var direct DirectApproval
	if status := state.Text(trait.FieldStatus); d.IsUnasked(state) {
		direct.Approve, direct.Reject, _ = machine.Decision(status)
	} else if status == machine.Initial() {
		direct.Request, direct.Approve = requiredApprovalAfter(machine, status)
	}
	if direct.Approve.To == "" {
		return nil
	}
	direct.People = d.DirectApprovers(direct.Approve)
	return &direct
}

// DirectApprovers returns the active people who have one of the roles of an approving transition.
func (d *Desk) DirectApprovers(approve workflow.Transition) (people []record.ID) {
	for _, role := range approve.Roles {
		for _, person := range d.PeopleWithRole(d.Views(), role) {
			if !slices.Contains(people, person) {
				people = append(people, person)
			}
		}
	}
	return people
}

// requiredApprovalAfter returns the transitions that request and give an approval after a status. Both are zero if none is required.
func requiredApprovalAfter(machine *workflow.Machine, status string) (request, approve workflow.Transition) {
	for _, next := range machine.Next(status) {
		if decision, _, asks := machine.Decision(next.To); asks {
			request, approve = next, decision
		} else if phase := machine.Phase(next.To); phase == workflow.Open || phase == workflow.Resolved {
			return workflow.Transition{}, workflow.Transition{}
		}
	}
	return request, approve
}

// IsUnasked reports whether a record awaits approval although no approvers are configured for it, as for a request without a form. Nobody
// is notified then, and anybody whose role allows the transition decides.
func (d *Desk) IsUnasked(state *record.State) bool {
	return !state.Archived && d.AwaitsApproval(state) && approval.CurrentRound(state) == nil && d.ApprovalPolicy(state) == nil &&
		!d.IsWorkedOnElsewhere(d.Views(), state)
}
