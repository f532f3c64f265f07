package desk

import (
	"slices"

	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/engine/workflow"
	"holdfast/backend/service/approval"
)

// isRequest reports whether a record is a ticket that can need approval.
func (d Approvals) isRequest(state *record.State) bool {
	return d.rules.RulesOf(state.Kind).IsTicket && d.hasApprovals(state)
}

// isRequired reports whether a record may not go around its approval: it has a form, whose policy decides, its service or its area asks
// for one, or it has ever been submitted.
func (d Approvals) isRequired(machine *workflow.Machine, state *record.State) bool {
	_, _, awaits := machine.Decision(state.Text(trait.FieldStatus))
	byArea := d.rules.RulesOf(state.Kind).Approval.IsRequired
	return awaits || wasRejected(state) || isFilled(state, trait.FieldForm) || len(state.Fields[trait.FieldApprovals].Items) > 0 ||
		state.Text(trait.FieldStatus) == machine.Initial() && wasClosed(state) || len(d.groupsOfService(state)) > 0 ||
		byArea != nil && byArea(d.records.RecordsFrom(d.records.Views()).Desk(), state)
}

// IsOrder reports whether a ticket is a request that was made with a form, or that has or needs an approval.
func (d Approvals) IsOrder(state *record.State) bool {
	return d.isRequest(state) &&
		(isFilled(state, trait.FieldForm) || d.awaitsApproval(state) || everHadApprovers(state) || len(d.groupsOfService(state)) > 0)
}

// wasClosed reports whether a record has been closed before. Unlike an emptied field, that survives a move and an export.
func wasClosed(state *record.State) bool {
	return slices.ContainsFunc(state.Fields[trait.FieldPhases].Items, func(item record.Item) bool {
		return item.Value.AsNamed()[trait.ItemText].AsText() == string(workflow.Closed)
	})
}

// groupsOfService returns the approvers whom a request's service asks for. A tentative edit of a committed service does not count,
// because the leader may refuse it.
func (d Approvals) groupsOfService(state *record.State) []approval.GroupRule {
	id := state.Ref(trait.FieldService)
	if id == (record.ID{}) {
		return nil
	}
	for _, r := range []record.Reader{d.store, d.records.Views()} {
		if service, err := r.Committed(id); err == nil && service != nil {
			return approval.GroupsOfService(service)
		}
	}
	return nil
}

// gainsApprovers reports whether an edit gives a request that was never put to approvers a service or a form that has some.
func (d Approvals) gainsApprovers(before, after *record.State) bool {
	if !d.isRequest(after) || !fieldDiffers(before, after, trait.FieldService) && !fieldDiffers(before, after, trait.FieldForm) {
		return false
	}
	return d.asksSomebody(after) && !everHadApprovers(after)
}

// guardGainedApprovers refuses an edit that works on a request and also makes it need another approval.
func guardGainedApprovers(c *GuardContext) (*record.Reason, error) {
	approvals := c.Desk.Approvals()
	for i := range c.Mutations {
		m := &c.Mutations[i]
		if m.Op != record.OpTransition || c.Action == ActionImport && c.IsAdministrator || !c.Desk.RulesOf(c.KindOf(m.Record)).IsTicket {
			continue
		}
		before, after := c.Existing(m.Record), editedRecord(c, m.Record)
		if before == nil {
			before = &record.State{}
		}
		isExempt := c.IsAutomated && c.IsAdministrator
		if !approvals.gainsApprovers(before, after) && (isExempt || !approvals.outgrowsApproval(c.Reader, before, after)) {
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
func (d Approvals) isAskedByAgent(e *record.Edit, state *record.State, approve workflow.Transition) bool {
	machine, _ := d.rules.WorkflowOf(state)
	addsForm := state.Origin(trait.FieldForm).Edit == e.ID && state.Origin(trait.FieldStatus).Edit != e.ID &&
		state.Text(trait.FieldStatus) == approve.From
	return d.isRequest(state) && (addsForm || e.Action != ActionUndo && slices.ContainsFunc(e.Mutations, func(m record.Mutation) bool {
		return movesTo(state.ID, approve.From)(m) && m.From != "" && isWorkingStatus(machine, m.From)
	})) && d.needsNoApproval(state)
}

// followRouteTaken chooses the workflow by which a change of a request's status is compared with what its author has missed. whole is the
// one with the way around the approval. A start on that way stays a start, and a request that was put to approvers did not take it.
func (c *statusChange) followRouteTaken(whole *workflow.Machine) {
	wasSubmitted := func(row record.Change) bool {
		_, _, asks := whole.Decision(row.To.AsText())
		return asks && row.Field == c.first.Field && row.Result != "" && row.Result != record.Parked
	}
	if c.machine = whole; c.from != c.current && !c.isStart(c.from, c.to) && slices.ContainsFunc(c.history(), wasSubmitted) {
		c.machine = whole.RequiringApproval()
	}
}

// GrantOf returns the edit by which people approved a request that is now waiting for its fulfilment or in it. It reports false for
// every other record, and if the approval was automatic or imported.
func (d Approvals) GrantOf(state *record.State) (record.Origin, bool) {
	if !d.isRequest(state) || state.Archived || !d.rules.IsActive(state) {
		return record.Origin{}, false
	}
	machine, _ := d.rules.Workflow(state.Kind)
	_, _, awaits := machine.Decision(state.Text(trait.FieldStatus))
	if awaits || !machine.IsPastApproval(state.Text(trait.FieldStatus)) || d.needsNoApproval(state) {
		return record.Origin{}, false
	}
	rows, _ := d.lifecycle.History(state.ID)
	for _, row := range slices.Backward(rows) {
		approve, _, asks := machine.Decision(row.From.AsText())
		if row.Field == trait.FieldStatus && asks && row.Result != "" && row.Result != record.Parked && row.Action != ActionAdvance {
			isGrant := row.To.AsText() == approve.To && row.Action != ActionImport && row.Edit != state.Created.Edit
			return record.Origin{Edit: row.Edit, Author: row.Author, At: row.At}, isGrant
		}
	}
	return record.Origin{}, false
}
