package approvals

import (
	"maps"
	"slices"

	"holdfast/backend/core/i18n"
	"holdfast/backend/desk"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/engine/workflow"
	"holdfast/backend/service/approval"
)

var importNeedsApprovalMessage = i18n.T(
	"desk.importNeedsApproval",
	"This status needs an approval, which an import cannot give. Remove the status from the line and request approval. "+
		"An administrator can import new records that were approved elsewhere.",
)

var statusNeedsApprovalMessage = i18n.T("desk.statusNeedsApproval", "This status needs an approval. Request the approval first.")

// guardApprovalStatus keeps the edits that are exempt from the workflow's checks, which are imports, undos and automated ones, from
// reaching a status that their responsible person could not reach by hand. An administrator's rule may approve.
func guardApprovalStatus(c *desk.GuardContext) (*record.Reason, error) {
	if c.Action != desk.ActionImport && c.Action != desk.ActionUndo && (!c.IsAutomated || c.IsAdministrator) {
		return nil, nil
	}
	for i := range c.Mutations {
		m := &c.Mutations[i]
		if m.Op != record.OpTransition || c.RestoresHistory(m.Record) || !skipsApproval(c, m) {
			continue
		}
		if c.Action == desk.ActionImport {
			return desk.Forbidden(importNeedsApprovalMessage), nil
		}
		return desk.Forbidden(statusNeedsApprovalMessage), nil
	}
	return nil, nil
}

// skipsApproval reports whether a transition passes a decision that the responsible person may not make alone, by the record's values
// before or after the edit.
func skipsApproval(c *desk.GuardContext, m *record.Mutation) bool {
	before, to := c.Existing(m.Record), m.Value.AsText()
	after := editedRecord(c, m.Record)
	if c.Action == desk.ActionUndo && (before == nil || restoresStatus(c, before, after, m)) {
		return false
	}
	for _, state := range []*record.State{after, before} {
		if state == nil {
			continue
		}
		machine, hasWorkflow := c.Desk.WorkflowOf(state)
		if !hasWorkflow {
			continue
		}
		from := machine.Initial()
		if before != nil {
			from = before.Text(m.Field)
		}
		if before != nil && c.Desk.HasOptionalApproval(machine, state) && desk.IsManagedHere(before) && machine.Allowed(from, to) != nil &&
			(c.Desk.AwaitsApproval(before) || desk.IsCancellation(machine, from)) {
			if to == machine.Initial() {
				return true // nothing would show that an approval was requested
			}
			machine = machine.RequiringApproval()
		}
		if path := (approvalPath{c, state, machine}); path.isBehindDecision(from, to) && !path.isOpen(from, to) {
			return true
		}
	}
	return false
}

// editedRecord returns a copy of a record, which may be new, with the single values that the edit gives it.
func editedRecord(c *desk.GuardContext, id record.ID) *record.State {
	after := record.State{ID: id, Kind: c.KindOf(id), Created: record.Origin{Author: c.Author}, Fields: map[string]record.Field{}}
	if before := c.Existing(id); before != nil {
		after = *before
		after.Fields = maps.Clone(before.Fields)
	}
	for field, value := range desk.ValuesOf(id, c.Mutations) {
		after.Fields[field] = record.Field{Rule: record.RuleRegister, Values: []record.Held{{Value: value}}}
	}
	return &after
}

// restoresStatus reports whether an undo returns a record to the status, and the values under approval, that it had before its last
// change of status.
func restoresStatus(c *desk.GuardContext, before, after *record.State, m *record.Mutation) bool {
	kind, known := c.Desk.Kinds().Kind(before.Kind)
	rows, _ := c.Desk.History(before.ID) // without it, nothing is shown to be restored
	undone := slices.IndexFunc(rows, func(row record.Change) bool { return row.Edit == before.Origin(m.Field).Edit })
	if !known || undone < 0 {
		return false
	}
	return !slices.ContainsFunc(kind.Fields, func(field record.Definition) bool {
		if !field.Judged && field.Name != m.Field {
			return false
		}
		at := slices.IndexFunc(rows[undone:], func(row record.Change) bool { return row.Field == field.Name })
		switch {
		case field.Rule == record.RuleSet || field.Rule == record.RuleList:
			return at >= 0 || slices.ContainsFunc(c.Mutations, func(other record.Mutation) bool { return other.Field == field.Name })
		case at < 0:
			return !after.Shown(field.Name).Equal(before.Shown(field.Name))
		}
		return !after.Shown(field.Name).Equal(rows[undone+at].From)
	})
}

// approvalPath finds the ways through a record's workflow that are open to an edit's responsible person.
type approvalPath struct {
	edit    *desk.GuardContext
	state   *record.State
	machine *workflow.Machine
}

// isBehindDecision reports whether going from one status to another takes a transition that is reserved for certain roles. Going back
// within the approved part of an unfinished record does not.
func (p approvalPath) isBehindDecision(from, to string) bool {
	isFree := func(step workflow.Transition) bool { return len(step.Roles) == 0 }
	initial := p.machine.Initial()
	whole, _ := p.edit.Desk.Workflow(p.state.Kind)
	if !whole.HasDecisions() || p.leads(from, to, isFree) || p.leads(initial, to, isFree) {
		return false
	}
	return p.machine.Phase(from) == workflow.Closed || p.leads(initial, from, isFree) || !p.leads(to, from, isFree)
}

// isOpen reports whether the person may make the decisions between two statuses alone. A closed ticket from another tool that has no
// approvers here needs none, because nothing follows from it.
func (p approvalPath) isOpen(from, to string) bool {
	d, before := p.edit.Desk, p.edit.Existing(p.state.ID)
	if before != nil && d.HasApprovals(before) &&
		(p.edit.Action == desk.ActionUndo || p.edit.Action == desk.ActionImport && desk.IsManagedHere(before)) {
		return false // it would leave no vote
	}
	isHistory := p.edit.Action == desk.ActionImport && d.RulesOf(p.state.Kind).IsTicket && p.machine.Phase(to) == workflow.Closed &&
		len(p.machine.Next(to)) == 0 && !desk.IsFilled(p.state, trait.FieldForm) && d.ApprovalPolicy(p.state) == nil
	return isHistory || p.leads(from, to, p.mayTake) || p.leads(p.machine.Initial(), to, p.mayTake)
}

// mayTake reports whether the person could take a transition by hand without anybody else's vote.
func (p approvalPath) mayTake(step workflow.Transition) bool {
	d := p.edit.Desk
	approve, _, _ := p.machine.Decision(step.From)
	switch {
	case len(step.Roles) == 0, step.To == approve.To && needsNoApproval(d, p.state):
		return true
	case !p.machine.MayTake(step.From, step.To, p.edit.Roles):
		return false
	case !d.HasApprovals(p.state):
		return true
	}
	request := &record.Edit{}
	round := newRound(d, p.edit.Reader, request, p.state, approval.CurrentRound(p.state), approve)
	awaiting := withRound(p.state, &round, request)
	awaiting.Fields[trait.FieldStatus] = record.Field{Rule: record.RuleState, Values: []record.Held{{Value: record.Text(step.From)}}}
	decision := desk.TransitionTo(awaiting, step.To)
	return approvalRefusal(d, awaiting, &decision, p.edit.Mutations, p.edit.Author, 0) == nil
}

// leads reports whether allowed transitions lead from one status to another.
func (p approvalPath) leads(from, to string, allowed func(workflow.Transition) bool) bool {
	reached := []string{from}
	for i := 0; i < len(reached) && !slices.Contains(reached, to); i++ {
		for _, step := range p.machine.Next(reached[i]) {
			if !slices.Contains(reached, step.To) && allowed(step) {
				reached = append(reached, step.To)
			}
		}
	}
	return slices.Contains(reached, to)
}
