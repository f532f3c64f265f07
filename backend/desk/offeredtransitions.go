package desk

import (
	"slices"

	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/engine/workflow"
)

// OfferedTransition is a transition from a record's current state, as it is offered to a person.
type OfferedTransition struct {
	To        string
	Label     string
	Required  []record.Definition // required fields that are still empty
	Optional  []record.Definition // optional fields of its form
	Allowed   bool
	Why       i18n.Text               // why it is not allowed
	Warning   i18n.Text               // what the person must confirm before taking it
	Through   []string                // intermediate states, if it takes more than one transition
	OpenTasks int                     // the number of open tasks, for a transition that resolves or closes the record
	Defaults  map[string]record.Value // values with which its form is prefilled
	Expired   []string                // reasons of an earlier status that the record shows until the leader clears them
	Incidents *IncidentOutcomes       // for a transition that fixes a problem
}

// OfferedTransitions returns the direct transitions from the workflow state that is stored in field, followed by shortcuts to resolved
// states that are further away, each with the fields that it still requires. Those that the person may not take are included, marked as
// not allowed and with the reason. It returns none for a moved or merged record.
func (d *Desk) OfferedTransitions(state *record.State, field string, person record.ID) ([]OfferedTransition, error) {
	machine, ok := d.WorkflowOf(state)
	kind, known := d.Kinds().Kind(state.Kind)
	if !ok || !known || d.IsWorkedOnElsewhere(d.Views(), state) {
		return nil, nil
	}
	roles, err := RolesOf(d.Views(), person)
	if err != nil {
		return nil, err
	}
	open, err := d.CountOpenTasks(state.ID)
	if err != nil {
		return nil, err
	}
	current, filled := state.Shown(field).AsText(), d.withoutExpiredReasons(machine, state, field)
	expired := slices.DeleteFunc(d.ReasonFields(), func(name string) bool { return filled.Shown(name).Equal(state.Shown(name)) })
	var steps []OfferedTransition
	for _, path := range slices.Concat(d.nextPaths(machine, state, current), pathsToResolved(machine, current)) {
		last := path[len(path)-1]
		step := OfferedTransition{To: last.To, Label: last.Label, Allowed: true, Required: missingOnPath(kind, machine, filled, path)}
		step.Expired = expired
		if phase := machine.Phase(last.To); phase == workflow.Resolved || phase == workflow.Closed {
			step.OpenTasks = open
		}
		for _, between := range path[:len(path)-1] {
			step.Through = append(step.Through, between.To)
		}
		if slices.Contains(machine.Required(last.From, last.To), trait.FieldHoldReason) {
			if definition, ok := kind.Field(trait.FieldHeldUntil); ok {
				step.Optional = append(step.Optional, definition)
			}
		}
		rules := d.RulesOf(state.Kind)
		if rules.Defaults != nil {
			step.Defaults = rules.Defaults(step.To, state.Shown)
		}
		if rules.PreviewTransition != nil {
			if err := rules.PreviewTransition(d, state, &step, person); err != nil {
				return nil, err
			}
		}
		reason, err := d.Authorize(d.Views(), person, "edit", []record.Mutation{{
			Op: record.OpTransition, Record: state.ID, Field: field, Value: record.Text(last.To),
		}})
		if err != nil {
			return nil, err
		}
		if reason != nil {
			step.Allowed, step.Why = false, reason.Message()
		} else if err := machine.CheckRoles(last.From, last.To, roles, d.Rulebook().Policy.RoleLabel); err != nil {
			step.Allowed, step.Why = false, fault.MessageOf(err)
		}
		if d.IsFinal(state) {
			d.offerReopening(kind, roles, &step)
		}
		d.addObjections(state, &step)
		d.addCustomFields(state, &step)
		steps = append(steps, step)
	}
	return steps, nil
}

// IncidentOutcomes says what can happen to the open incidents of a problem once it is fixed.
type IncidentOutcomes struct {
	Resolved []*record.State // on hold for the fix; unless the person says otherwise, they are resolved and their requesters informed
	Optional []*record.State // resolved only if the person chooses them
	Open     []*record.State // cannot be resolved with the problem
}
