package desk

import (
	"slices"

	"holdfast/backend/core/fault"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/engine/workflow"
)

// OfferedTransition is a transition from a record's current state, as it is offered to a person.
type Step struct {
	To       string
	Label    string
	Required []record.Definition // required fields that are still empty
	Offered  []record.Definition // optional fields of its form
	Allowed  bool
	Why      string                  // why it is not allowed
	Through  []string                // intermediate states, if it takes more than one transition
	Tasks    int                     // the number of open tasks, for a transition that resolves or closes the record
	Usual    map[string]record.Value // values with which its form is prefilled
	Frees    *Freed                  // for a transition that fixes a problem
}

// OfferedTransitions returns the transitions offered to a person: the workflow's direct ones, followed by shortcuts to resolved states
// that are further away. It returns none for a moved or merged record.
func (d *Desk) Steps(state *record.State, field string, person record.ID) ([]Step, error) {
	machine, ok := d.MachineOf(state)
	kind, known := d.Kinds().Kind(state.Kind)
	if !ok || !known || d.IsWorkedOnElsewhere(d.Views(), state) {
		return nil, nil
	}
	roles, err := RolesOf(d.Views(), person)
	if err != nil {
		return nil, err
	}
	open, err := d.OpenTasks(state.ID)
	if err != nil {
		return nil, err
	}
	current := state.Shown(field).AsText()
	var steps []Step
	for _, path := range slices.Concat(singleStepPaths(machine.Next(current)), pathsToResolved(machine, current)) {
		last := path[len(path)-1]
		step := Step{To: last.To, Label: last.Label, Allowed: true, Required: missingOnPath(kind, machine, state, path)}
		if phase := machine.Phase(last.To); phase == workflow.Resolved || phase == workflow.Closed {
			step.Tasks = open
		}
		for _, between := range path[:len(path)-1] {
			step.Through = append(step.Through, between.To)
		}
		if slices.Contains(machine.Required(last.From, last.To), trait.FieldHoldReason) {
			if definition, ok := kind.Field(trait.FieldHeldUntil); ok {
				step.Offered = append(step.Offered, definition)
			}
		}
		rules := d.RulesOf(state.Kind)
		if rules.Defaults != nil {
			step.Usual = rules.Defaults(step.To, state.Shown)
		}
		if rules.PreviewStep != nil {
			if err := rules.PreviewStep(d, state, &step, person); err != nil {
				return nil, err
			}
		}
		reason, err := d.Permissions().authorize(d.Views(), person, "edit", []record.Mutation{{
			Op: record.OpTransition, Record: state.ID, Field: field, Value: record.Text(last.To),
		}})
		if err != nil {
			return nil, err
		}
		if reason != nil {
			step.Allowed, step.Why = false, reason.Sentence
		} else if err := machine.MayTake(last.From, last.To, roles); err != nil {
			step.Allowed, step.Why = false, fault.SentenceOf(err)
		}
		d.Transitions().addObjections(state, &step)
		steps = append(steps, step)
	}
	return steps, nil
}

// IncidentOutcomes says what happens to the open incidents of a problem once it is fixed.
type Freed struct {
	Solved []*record.State // on hold for the fix; they are resolved, and their requesters receive the resolution
	Open   []*record.State // stay as they are
}
