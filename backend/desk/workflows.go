package desk

import (
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/workflow"
)

// Workflow returns the workflow of a kind: the configured one, or else its module's default. That of a finishable kind can always be
// reopened.
func (d *Desk) Workflow(kind string) (*workflow.Machine, bool) {
	machine, ok := d.Rulebook().Workflows[kind]
	if !ok {
		machine, ok = d.defaultWorkflows[kind]
	}
	if ok && d.finishable[kind] {
		machine = machine.Reopenable(d.RulesOf(kind).NotFinalIn)
	}
	return machine, ok
}

// WorkflowOf returns the workflow of a record, without the transitions whose conditions the record does not meet. A record that
// has to be approved also lacks those that go around the approval.
func (d *Desk) WorkflowOf(state *record.State) (*workflow.Machine, bool) {
	whole, ok := d.Workflow(state.Kind)
	if ok && whole.RequiringApproval() != whole && d.HasApprovals(state) && d.IsApprovalRequired(whole, state) {
		return whole.ForApproval(state.Text), true
	}
	return d.WholeWorkflowOf(state)
}

// HasOptionalApproval reports whether a record is a request, and machine has a way around its approval.
func (d *Desk) HasOptionalApproval(machine *workflow.Machine, state *record.State) bool {
	return machine.RequiringApproval() != machine && d.IsRequest(state)
}

// WholeWorkflowOf is WorkflowOf for a record that nobody has to approve.
func (d *Desk) WholeWorkflowOf(state *record.State) (*workflow.Machine, bool) {
	machine, ok := d.Workflow(state.Kind)
	if !ok {
		return nil, false
	}
	return machine.For(func(field string) string { return state.Shown(field).AsText() }), true
}

// InitialState returns the state in which a new record of a kind starts, or "".
func (d *Desk) InitialState(kind string) string {
	machine, ok := d.Workflow(kind)
	if !ok {
		return ""
	}
	return machine.Initial()
}

// RequiredOnCreation returns the fields that a kind's workflow requires in its initial state.
func (d *Desk) RequiredOnCreation(kind string) []string {
	machine, ok := d.Workflow(kind)
	if !ok {
		return nil
	}
	return machine.Required("", machine.Initial())
}

// WorkflowField returns the name of the field that holds a kind's workflow state, or "".
func WorkflowField(kind *record.Kind) string {
	for _, field := range kind.Fields {
		if field.Rule == record.RuleState {
			return field.Name
		}
	}
	return ""
}
