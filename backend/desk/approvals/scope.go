package approvals

import (
	"maps"
	"slices"

	"holdfast/backend/desk"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/engine/workflow"
	"holdfast/backend/service/approval"
)

// orderFields say what a request orders, and for whom.
var orderFields = []string{trait.FieldForm, trait.FieldAnswers, trait.FieldCaller}

// keepApproval returns the mutations that keep a record's approval in step with an edit.
func keepApproval(c *desk.EffectContext) []record.Mutation {
	d, r, e, state := c.Desk, c.Reader, c.Edit, c.State
	if len(c.Computed) > 0 && d.HasApprovals(state) { // they can select the approvers
		state = withDerivedValues(state, e, c.Computed)
	}
	back := revertApproval(d, r, e, state)
	back = append(back, recallForApproval(d, r, e, state, slices.Concat(c.Derived, back))...)
	return append(back, advanceApproval(d, r, e, state, slices.Concat(c.Derived, back))...)
}

// withDerivedValues returns a copy of a record with the single values that the leader derives from an edit.
func withDerivedValues(state *record.State, e *record.Edit, derived []record.Mutation) *record.State {
	after := *state
	after.Fields = maps.Clone(state.Fields)
	for _, m := range derived {
		if m.Op == record.OpSet && m.Record == state.ID {
			held := record.Held{Origin: record.Origin{Edit: e.ID, Author: e.Author, At: e.Time}, Value: m.Value}
			after.Fields[m.Field] = record.Field{Rule: record.RuleRegister, Values: []record.Held{held}}
		}
	}
	return &after
}

// isPreapproved reports whether a record with an approval policy, such as a standard change, may take its workflow's way around it.
func isPreapproved(d *desk.Desk, state *record.State) bool {
	whole, hasWorkflow := d.Workflow(state.Kind)
	if !hasWorkflow || d.Rulebook().Approvals[state.Kind] == nil || d.IsRequest(state) {
		return false
	}
	bypass := whole.Bypass(state.Text)
	return bypass != nil && !d.IsApprovalRequired(whole, state) && !slices.ContainsFunc(bypass, func(step workflow.Transition) bool {
		return slices.ContainsFunc(step.Required, func(field string) bool { return !desk.IsFilled(state, field) })
	})
}

// outgrowsApproval reports whether an edit makes a record need an approval that it did not need before: that of another group or of other
// people, or for a request, that of another order.
func outgrowsApproval(d *desk.Desk, r record.Reader, before, after *record.State) bool {
	if before.Kind == "" || !d.HasApprovals(after) || isPreapproved(d, after) {
		return false
	}
	if slices.ContainsFunc(orderFields, func(field string) bool { return fieldDiffers(before, after, field) }) && asksSomebody(d, after) {
		return true
	}
	had, wasPreapproved := d.ApprovalPolicy(before), isPreapproved(d, before)
	return slices.ContainsFunc(d.SelectedApprovalPolicy(after).Rules(), func(rule approval.GroupRule) bool {
		named := approval.GroupRule{Owner: rule.Owner, AssetOwner: rule.AssetOwner, Manager: rule.Manager}
		known := append(d.ResolveApprovers(r, before, &named), record.ID{})
		namesOthers := slices.ContainsFunc(d.ResolveApprovers(r, after, &named), func(id record.ID) bool {
			return !slices.Contains(known, id)
		})
		isLowerRisk := rule.Colleagues && len(had.Rules()) > 0
		return !rule.Advisory && (wasPreapproved || namesOthers || !had.Covers(rule) && !isLowerRisk)
	})
}

// asksSomebody reports whether a record has an approval policy with approver groups.
func asksSomebody(d *desk.Desk, state *record.State) bool {
	return len(d.ApprovalPolicy(state).Rules()) > 0
}

// keepsApproval reports whether an edit is the system's or an administrator's automation, which no approver has to confirm.
func keepsApproval(d *desk.Desk, r record.Reader, e *record.Edit) bool {
	return !desk.IsPersonsAction(e.Author, e.Action) && d.HasFullAuthority(r, e)
}

// exceedsApproval reports whether an edit leaves a record approved or in progress, although no approval covers what it now says. Once the
// work is over, its description can be corrected; a request that is reopened after that is checked then.
func exceedsApproval(d *desk.Desk, r record.Reader, e *record.Edit, before, after *record.State) bool {
	whole, hasWorkflow := d.Workflow(after.Kind)
	was, now := before.Text(trait.FieldStatus), after.Text(trait.FieldStatus)
	if !hasWorkflow || !whole.FollowsApproval(now) || e.Action == record.ActionRedact {
		return false
	}
	isRequest := d.IsRequest(after)
	if isRequest && !d.IsActive(before) && slices.ContainsFunc(append(orderFields, trait.FieldService), func(field string) bool {
		return before.Origin(field).When() > before.Origin(trait.FieldStatus).When() && before.Origin(field).Author != record.ID{}
	}) && asksSomebody(d, after) {
		return true
	}
	approve, _, _ := whole.Decision(whole.ApprovalState())
	isOver := !isRequest && was == now && now != approve.To && whole.Allowed(approve.To, now) != nil
	if isOver || keepsApproval(d, r, e) {
		return false
	}
	if isRequest || whole.FollowsApproval(was) || !desk.IsPersonsAction(e.Author, e.Action) || e.Action == desk.ActionUndo ||
		d.AwaitsApproval(before) || slices.ContainsFunc(e.Mutations, movesTo(after.ID, approve.From)) {
		return outgrowsApproval(d, r, before, after)
	}
	// The edit took the way around the approval, which must still be open to the values that it leaves.
	machine, _ := d.WorkflowOf(after)
	return machine.ShortestPath(was, now, nil) == nil
}

// movesTo returns a test for the mutation that gives a record a status.
func movesTo(id record.ID, status string) func(record.Mutation) bool {
	return func(m record.Mutation) bool {
		return m.Op == record.OpTransition && m.Record == id && m.Value.AsText() == status
	}
}

// recallForApproval returns the mutations that send an unfinished record to its approvers, even if the work has begun. Otherwise making
// an edit last would avoid them. derived holds the edit's consequences so far.
func recallForApproval(d *desk.Desk, r record.Reader, e *record.Edit, state *record.State, derived []record.Mutation) []record.Mutation {
	movesIt := func(m record.Mutation) bool { return m.Op == record.OpTransition && m.Record == state.ID }
	if !d.HasApprovals(state) || slices.ContainsFunc(derived, movesIt) || desk.KeepsMeaning(e.Responsible(), e.Action) {
		return nil
	}
	before, err := r.Committed(state.ID)
	if err != nil || before == nil || before.Text(trait.FieldStatus) == "" || !d.IsActive(state) ||
		d.AwaitsApproval(state) || d.IsMigration(r, e) {
		return nil
	}
	whole, _ := d.Workflow(state.Kind)
	isMoved := slices.ContainsFunc(e.Mutations, movesIt)
	if (isMoved || !gainsApprovers(d, before, state)) && !exceedsApproval(d, r, e, before, state) {
		return nil
	}
	step := desk.TransitionTo(state, whole.ApprovalState())
	switch {
	case len(step.Value) == 0:
		return nil
	case isMoved: // The edit's own transition records the phase.
		return []record.Mutation{step}
	}
	return slices.Concat([]record.Mutation{step}, d.PhaseMutations(r, e, state, &step), d.ClearExpiredReasons(r, e, state, &step))
}
