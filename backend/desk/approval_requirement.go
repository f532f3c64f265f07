package desk

import (
	"slices"

	"holdfast/backend/core/fault"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/engine/workflow"
	"holdfast/backend/service/approval"
)

// Actions of the edits that change who is asked for an approval.
const (
	ActionReroute  = "reroute"  // by the system, because an approver is inactive or one has become eligible
	ActionReassign = "reassign" // by an administrator
)

// IsReassignment reports whether a mutation reassigns an approval, which is the only way in which people add a round.
func IsReassignment(action string, m *record.Mutation) bool {
	return action == ActionReassign && m.Field == trait.FieldApprovals && m.Op == record.OpAppend
}

// DutiesNotSeparated is the code of an edit that the rules for the separation of duties forbid.
const DutiesNotSeparated fault.Code = "duties_not_separated"

// HasApprovals reports whether the kind of a record is one whose records can need approval.
func (d *Desk) HasApprovals(state *record.State) bool {
	kind, known := d.Kinds().Kind(state.Kind)
	return known && kind.Has(trait.HasApprovals)
}

// IsRequest reports whether a record is a ticket that can need approval.
func (d *Desk) IsRequest(state *record.State) bool {
	return d.RulesOf(state.Kind).IsTicket && d.HasApprovals(state)
}

// IsApprovalRequired reports whether a record may not go around its approval: it has a form, whose policy decides, its service or its area
// asks for one, or it has ever been submitted.
func (d *Desk) IsApprovalRequired(machine *workflow.Machine, state *record.State) bool {
	_, _, awaits := machine.Decision(state.Text(trait.FieldStatus))
	byArea := d.RulesOf(state.Kind).Approval.IsRequired
	return awaits || WasRejected(state) || IsFilled(state, trait.FieldForm) || len(state.Fields[trait.FieldApprovals].Items) > 0 ||
		state.Text(trait.FieldStatus) == machine.Initial() && wasClosed(state) && !d.finishable[state.Kind] ||
		len(d.ApproversOfService(state)) > 0 ||
		byArea != nil && byArea(d, state)
}

// wasClosed reports whether a record has been closed before. Unlike an emptied field, that survives a move and an export.
func wasClosed(state *record.State) bool {
	return slices.ContainsFunc(state.Fields[trait.FieldPhases].Items, func(item record.Item) bool {
		return item.Value.AsNamed()[trait.ItemText].AsText() == string(workflow.Closed)
	})
}

// ApproversOfService returns the approvers whom a request's service asks for. A tentative edit of a committed service does not count,
// because the leader may refuse it.
func (d *Desk) ApproversOfService(state *record.State) []approval.GroupRule {
	id := state.Ref(trait.FieldService)
	if id == (record.ID{}) {
		return nil
	}
	for _, r := range []record.Reader{d.store, d.Views()} {
		if service, err := r.Committed(id); err == nil && service != nil {
			return approval.GroupsOfService(service)
		}
	}
	return nil
}

// AwaitsApproval reports whether a record is in a state that waits for approval.
func (d *Desk) AwaitsApproval(state *record.State) bool {
	kind, known := d.Kinds().Kind(state.Kind)
	machine, hasWorkflow := d.WorkflowOf(state)
	if !known || !hasWorkflow || !kind.Has(trait.HasApprovals) {
		return false
	}
	_, _, asks := machine.Decision(state.Shown(WorkflowField(kind)).AsText())
	return asks
}
