package approvals

import (
	"slices"

	"holdfast/backend/desk"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/engine/workflow"
)

// LacksApproval reports whether a request awaits an approval, or cannot start without one that somebody has to give.
func LacksApproval(d *desk.Desk, state *record.State) bool {
	machine, hasWorkflow := d.Workflow(state.Kind)
	if !hasWorkflow || !d.HasApprovals(state) || machine.IsPastApproval(state.Text(trait.FieldStatus)) {
		return false
	}
	machine = machine.For(func(field string) string { return state.Shown(field).AsText() })
	isAlwaysAsked := machine.RequiringApproval() == machine && d.ApprovalPolicy(state) != nil
	return d.AwaitsApproval(state) || !needsNoApproval(d, state) && (isAlwaysAsked || d.IsApprovalRequired(machine, state))
}

// IsOrder reports whether a ticket is a request that was made with a form, or that has or needs an approval.
func IsOrder(d *desk.Desk, state *record.State) bool {
	return d.IsRequest(state) &&
		(desk.IsFilled(state, trait.FieldForm) || d.AwaitsApproval(state) || desk.EverHadApprovers(state) ||
			len(d.ApproversOfService(state)) > 0)
}

// gainsApprovers reports whether an edit gives a request that was never put to approvers a service or a form that has some.
func gainsApprovers(d *desk.Desk, before, after *record.State) bool {
	if !d.IsRequest(after) || !fieldDiffers(before, after, trait.FieldService) && !fieldDiffers(before, after, trait.FieldForm) {
		return false
	}
	return asksSomebody(d, after) && !desk.EverHadApprovers(after)
}

// guardGainedApprovers refuses an edit that works on a request and also makes it need another approval.
func guardGainedApprovers(c *desk.GuardContext) (*record.Reason, error) {
	for i := range c.Mutations {
		m := &c.Mutations[i]
		if m.Op != record.OpTransition || c.Action == desk.ActionImport && c.IsAdministrator ||
			!c.Desk.RulesOf(c.KindOf(m.Record)).IsTicket {
			continue
		}
		before, after := c.Existing(m.Record), editedRecord(c, m.Record)
		if before == nil {
			before = &record.State{}
		}
		isExempt := c.IsAutomated && c.IsAdministrator
		if !gainsApprovers(c.Desk, before, after) && (isExempt || !outgrowsApproval(c.Desk, c.Reader, before, after)) {
			continue
		}
		machine, hasWorkflow := c.Desk.WorkflowOf(after)
		if to := m.Value.AsText(); hasWorkflow && firstApprovalState(machine) != "" && machine.IsPastApproval(to) &&
			machine.Phase(to) != workflow.Closed {
			return record.NewReason(ApprovalOpen, statusNeedsApprovalMessage, nil), nil
		}
	}
	return nil, nil
}

// isAskedByAgent reports whether an agent wants approval of a request whose form would approve it at once: the edit asks for it after the
// work has begun, or adds the form while the request awaits it.
func isAskedByAgent(d *desk.Desk, e *record.Edit, state *record.State, approve workflow.Transition) bool {
	machine, _ := d.WorkflowOf(state)
	addsForm := state.Origin(trait.FieldForm).Edit == e.ID && state.Origin(trait.FieldStatus).Edit != e.ID &&
		state.Text(trait.FieldStatus) == approve.From
	return d.IsRequest(state) && (addsForm || e.Action != desk.ActionUndo && slices.ContainsFunc(e.Mutations, func(m record.Mutation) bool {
		return movesTo(state.ID, approve.From)(m) && m.From != "" && desk.IsWorkingStatus(machine, m.From)
	})) && needsNoApproval(d, state)
}

// GrantOf returns the edit by which people approved a request that is now waiting for its fulfilment or in it. It reports false for
// every other record, and if the approval was automatic or imported.
func GrantOf(d *desk.Desk, state *record.State) (record.Origin, bool) {
	if !d.IsRequest(state) || state.Archived || !d.IsActive(state) {
		return record.Origin{}, false
	}
	machine, _ := d.Workflow(state.Kind)
	_, _, awaits := machine.Decision(state.Text(trait.FieldStatus))
	if awaits || !machine.IsPastApproval(state.Text(trait.FieldStatus)) || needsNoApproval(d, state) {
		return record.Origin{}, false
	}
	rows, _ := d.History(state.ID)
	for _, row := range slices.Backward(rows) {
		approve, _, asks := machine.Decision(row.From.AsText())
		if row.Field == trait.FieldStatus && asks && row.Result != "" && row.Result != record.Parked && row.Action != ActionAdvance {
			isGrant := row.To.AsText() == approve.To && row.Action != desk.ActionImport && row.Edit != state.Created.Edit
			return record.Origin{Edit: row.Edit, Author: row.Author, At: row.At}, isGrant
		}
	}
	return record.Origin{}, false
}

// Resubmitted reports whether a request awaits approval after a rejection. The explanation is the Markdown of the reply that was saved
// with the resubmission, if any, which is the only reply meant for the approvers.
func Resubmitted(d *desk.Desk, state *record.State) (explanation string, isResubmitted bool) {
	if !desk.WasRejected(state) || !d.IsRequest(state) || !d.AwaitsApproval(state) {
		return "", false
	}
	replies := state.Fields[trait.FieldReplies].Items
	retracted := trait.Retracted(replies)
	for _, reply := range replies {
		_, isRetracted := retracted[reply.ID]
		if !isRetracted && reply.On == 0 && reply.Edit == state.Origin(trait.FieldStatus).Edit {
			explanation, _ = trait.SplitComment(reply.Value)
		}
	}
	return explanation, true
}
