package desk

import (
	"slices"
	"strings"
	"sync/atomic"

	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/engine/workflow"
	"holdfast/backend/service/form"
)

// An edit does not say which configuration its author had. The leader therefore accepts required fields, choices and transitions as an
// earlier version defined them. Permissions, approvals, restrictions and statuses are always those in force.

// heldEarlier reports whether a condition holds for this desk under any earlier configuration.
func heldEarlier(d *Desk, condition func(earlier *Desk) bool) bool {
	versions := d.Rulebook().Earlier
	if versions == nil {
		return false
	}
	for rules := range versions {
		earlier := *d
		earlier.rulebook, earlier.extended = func() *Rulebook { return rules }, &atomic.Pointer[extendedKinds]{}
		if condition(&earlier) {
			return true
		}
	}
	return false
}

// wasCreatableEarlier reports whether a new record has the fields that an earlier configuration required.
func (d validator) wasCreatableEarlier(kind string, values map[string]record.Value) bool {
	return heldEarlier(d.Desk, func(earlier *Desk) bool { return earlier.validator().validateNewRecord(kind, values) == nil })
}

// wasChoiceEarlier reports whether an earlier configuration offered a value.
func (d validator) wasChoiceEarlier(kind *record.Kind, written record.Pair) bool {
	isWritten := func(c record.Choice) bool { return c.Key == written.Value.AsText() }
	return heldEarlier(d.Desk, func(earlier *Desk) bool {
		return slices.ContainsFunc(earlier.Rulebook().Choices(kind.Name, written.Field), isWritten)
	})
}

// wasCompleteEarlier reports whether an earlier configuration had a transition, and required no field for it that the record lacks.
func (d *Desk) wasCompleteEarlier(state *record.State, m *record.Mutation, from string) bool {
	return heldEarlier(d, func(earlier *Desk) bool {
		machine, ok := earlier.WorkflowOf(state)
		return ok && machine.Allowed(from, m.Value.AsText()) == nil &&
			len(earlier.MissingFields(machine, state, m, from, false)) == 0
	})
}

// wasAllowedEarlier reports whether an earlier configuration had a transition.
func (d *Desk) wasAllowedEarlier(state *record.State, from, to string) bool {
	return heldEarlier(d, func(earlier *Desk) bool {
		machine, ok := earlier.WorkflowOf(state)
		return ok && machine.Allowed(from, to) == nil
	})
}

// workflowOfClient returns the newest workflow that can have offered a transition to a client: directly, or as a way to a resolved status
// for which it sent the fields. It returns nil if there is none, or if the desk is not saving a client's action.
func (d *Desk) workflowOfClient(state *record.State, m *record.Mutation) (machine *workflow.Machine) {
	from, to := state.Text(m.Field), m.Value.AsText()
	offers := func(version *Desk) (ok bool) {
		if machine, ok = version.WorkflowOf(state); !ok || machine.Allowed(from, to) == nil {
			return ok
		}
		lacksFields := func(step workflow.Transition) bool {
			probe := &record.Mutation{Value: record.Text(step.To), With: m.With}
			return step.To != to && len(d.MissingFields(machine, state, probe, step.From, false)) > 0
		}
		path := machine.ShortestPath(from, to, nil)
		return machine.Phase(to) == workflow.Resolved && len(path) > 0 && !slices.ContainsFunc(path, lacksFields)
	}
	if !d.IsClientAction() || !offers(d) && !heldEarlier(d, offers) {
		return nil
	}
	return machine
}

// outlastsRemoval reports whether a transition that the workflow no longer has still applies: its last version needed no role, its target
// exists, and it avoids no approval that the way to that target needs now.
func (d *Desk) outlastsRemoval(state *record.State, from, to string) (wasFree bool) {
	now := d.StatusRules(state)
	anyStep := func(string, string) bool { return true }
	freeStep := func(from, to string) bool { return !now.Machine.IsDecision(from, to) }
	start := from
	if !now.LeadsTo(from, to, anyStep) {
		start = now.Machine.Initial()
	}
	needsApproval := now.LeadsTo(start, to, anyStep) && !now.LeadsTo(start, to, freeStep)
	if needsApproval || !slices.ContainsFunc(now.Machine.States(), func(s workflow.State) bool { return s.Key == to }) {
		return false
	}
	heldEarlier(d, func(earlier *Desk) bool {
		machine, ok := earlier.WorkflowOf(state)
		existed := ok && machine.Allowed(from, to) == nil
		wasFree = existed && !machine.IsDecision(from, to)
		return existed
	})
	return wasFree
}

// earlierSubmission reads a request's answers by the version of its form that gave its description. It returns nil if there is none.
func (d *Desk) earlierSubmission(state *record.State, current *form.Form, answers map[string]string) *form.Submission {
	versions := d.Rulebook().Earlier
	if versions == nil {
		return nil
	}
	for earlier := range versions {
		if forms := earlier.Form; forms != nil && forms(current.Key) != nil {
			submission, isValid := current.FillAsAsked(forms(current.Key), answers)
			if isValid && submission.IsDescribedBy(state.Text(trait.FieldDescription)) {
				return &submission
			}
		}
	}
	return nil
}

// OpenQuestions returns the labels of the questions to which an unfinished request has no valid answer, because its form has changed.
func (d *Desk) OpenQuestions(state *record.State) (labels []string) {
	if submission := d.FormOf(state); submission != nil && d.IsActive(state) {
		for _, question := range submission.Open {
			labels = append(labels, question.Label)
		}
	}
	return labels
}

// WithEarlierField returns a desk in which a kind still has a custom field that was removed. For any other field, it returns d.
func WithEarlierField(d *Desk, kind *record.Kind, name string) *Desk {
	if _, exists := kind.Field(name); exists {
		return d
	}
	field, existed := d.Rulebook().Lineage.Field(kind.Name, name)
	if !existed {
		return d
	}
	field.Required = false
	own := *d
	own.kinds, own.extended = d.kinds.With(map[string][]record.Definition{kind.Name: {field}}), &atomic.Pointer[extendedKinds]{}
	return &own
}

// RemovedFieldsOf returns the custom fields that were ever set in a record and that its kind no longer has, sorted by name.
func RemovedFieldsOf(d *Desk, kind *record.Kind, state *record.State) (removed []record.Definition) {
	for name := range state.Fields {
		if field, existed := d.Rulebook().Lineage.Field(kind.Name, name); existed {
			if _, exists := kind.Field(name); !exists {
				removed = append(removed, field)
			}
		}
	}
	slices.SortFunc(removed, func(a, b record.Definition) int { return strings.Compare(a.Name, b.Name) })
	return removed
}

// IncompleteFields returns the names of the fields that an unfinished or resolved record needs under the configuration in force: required
// ones that are empty, and choices that no longer exist. Imported history is taken as it is. See also KindRules.StaysIncompleteIn.
func (d *Desk) IncompleteFields(state *record.State) (names []string) {
	kind, known := d.Kinds().Kind(state.Kind)
	machine, hasWorkflow := d.Workflow(state.Kind)
	if !known || !hasWorkflow || state.Archived || WasImported(state) {
		return nil
	}
	if !d.IsActive(state) && d.PhaseOf(state) != string(workflow.Resolved) {
		return d.missingWhenClosed(kind, state)
	}
	var required []string
	if status := WorkflowField(kind); state.Origin(status).Author != (record.ID{}) { // the system need not fill what a status requires
		required = machine.Required("", state.Text(status))
	}
	for _, field := range kind.Fields {
		isRequired := field.Required && field.Shown(state.Shown) || slices.Contains(required, field.Name)
		value := record.Pair{Field: field.Name, Value: state.Shown(field.Name)}
		isRemoved := d.validator().validateChoice(kind, nil, value) != nil && d.IsActive(state) // finished work keeps what it says
		if !field.Hidden && (isRequired && !IsFilled(state, field.Name) || isRemoved) {
			names = append(names, field.Name)
		}
	}
	return names
}
