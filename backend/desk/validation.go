package desk

import (
	"strings"

	"holdfast/backend/core/fault"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/engine/workflow"
)

// ReasonMissing is the code of a manual value, such as a priority override, that comes without a reason.
const ReasonMissing fault.Code = "reason_missing"

// priorityReasonMessage explains how to override a priority.
const priorityReasonMessage = "The priority follows from impact and urgency. To set another one, say why in the same step."

// validateEdit returns the reason to refuse an edit that the author's roles allow: a guard objects, a new record lacks required fields,
// a value is not among its field's choices, or a priority override has no reason. System edits are exempt, and imports have their own
// rules, because they record what has already happened.
func (d validator) validateEdit(r record.Reader, author record.ID, action string, mutations []record.Mutation) (*record.Reason, error) {
	if author == (record.ID{}) {
		return nil, nil
	}
	if action == ActionImport {
		return d.validateImport(r, author, mutations)
	}
	if action != ActionUndo {
		if reason, err := d.validateChoices(r, mutations); reason != nil || err != nil {
			return reason, err
		}
	}
	edit := GuardContext{Reader: r, Author: author, Action: action, Mutations: mutations}
	if reason, err := d.guard(WholeEdit, edit); reason != nil || err != nil {
		return reason, err
	}
	given := ValuesSetBy(mutations)
	edit.Records = d.RecordsFrom(r)
	for i := range mutations {
		m := &mutations[i]
		edit.Mutation, edit.Given = m, given[m.Record]
		if reason, err := d.guard(EachMutation, edit); reason != nil || err != nil {
			return reason, err
		}
		if m.Op.Redacts() {
			if reason, err := d.validateErasure(r, m); reason != nil || err != nil {
				return reason, err
			}
		}
		if m.Op == record.OpCreate {
			if reason := d.validateNewRecord(m.Kind, given[m.Record]); reason != nil {
				return reason, nil
			}
		}
		if reason, err := d.guard(Overrides, edit); reason != nil || err != nil {
			return reason, err
		}
		if !overridesPriorityWithoutReason(given[m.Record]) {
			continue
		}
		state, err := r.Committed(m.Record)
		if err != nil {
			return nil, err
		}
		isOverride := state != nil && d.Kinds().Has(state.Kind, trait.Prioritised) && !resolvesPriorityConflict(state, given[m.Record])
		if isOverride || m.Op == record.OpCreate && d.Kinds().Has(m.Kind, trait.Prioritised) {
			return &record.Reason{Code: string(ReasonMissing), Sentence: priorityReasonMessage}, nil
		}
	}
	return nil, nil
}

// overridesPriorityWithoutReason reports whether an edit sets the priority and gives no reason. A priority that comes with impact,
// urgency or a cleared reason is not an override; the leader derives it again.
func overridesPriorityWithoutReason(given map[string]record.Value) bool {
	_, sets := given[trait.FieldPriority]
	_, impact := given[trait.FieldImpact]
	_, urgency := given[trait.FieldUrgency]
	reason, reasoned := given[trait.FieldPriorityReason]
	cleared := reasoned && !HasText(reason)
	return sets && !impact && !urgency && !cleared && !HasText(reason)
}

// HasText reports whether a value is text that is not blank.
func HasText(reason record.Value) bool { return strings.TrimSpace(reason.AsText()) != "" }

// validateNewRecord refuses a new record that has no initial state or lacks required fields.
func (d validator) validateNewRecord(kindName string, given map[string]record.Value) *record.Reason {
	kind, known := d.Kinds().Kind(kindName)
	machine, hasWorkflow := d.Workflow(kindName)
	if !known || !hasWorkflow {
		return nil
	}
	if state := workflowField(kind); len(given[state]) == 0 {
		return notInitialRefusal(machine)
	}
	if missing := d.missingOnCreation(kind, given); len(missing) > 0 {
		return &record.Reason{Code: string(workflow.FieldMissing), Sentence: missingFieldsMessage(kind, missing)}
	}
	return nil
}

// notInitialRefusal is the refusal of a new record that does not start in its workflow's initial state.
func notInitialRefusal(machine *workflow.Machine) *record.Reason {
	return &record.Reason{Code: "not_initial", Sentence: "A new record starts as " + machine.Label(machine.Initial()) + "."}
}

// missingOnCreation returns the lower-case labels of the fields that a new record lacks: those that its kind requires, and those that
// the workflow requires in the initial state.
func (d validator) missingOnCreation(kind *record.Kind, given map[string]record.Value) []string {
	var needed, missing []string
	if machine, ok := d.Workflow(kind.Name); ok {
		needed = machine.Missing("", machine.Initial(), func(field string) bool {
			return len(given[field]) > 0 || len(given[trait.SubstituteField(field)]) > 0
		})
	}
	asked := map[string]bool{}
	for _, name := range needed {
		asked[name] = true
	}
	for _, field := range kind.Fields {
		if asked[field.Name] || field.Required && len(given[field.Name]) == 0 &&
			field.Shown(func(name string) record.Value { return given[name] }) {
			missing = append(missing, lower(field.Label))
		}
	}
	return missing
}

func missingFieldsMessage(kind *record.Kind, missing []string) string {
	return "A new " + lower(kind.Label) + " needs: " + strings.Join(missing, ", ") + ". Fill them in and save again."
}

// ValuesSetBy returns the values that mutations set, by record and field, including those set together with a transition.
func ValuesSetBy(mutations []record.Mutation) map[record.ID]map[string]record.Value {
	all := map[record.ID]map[string]record.Value{}
	for i := range mutations {
		m := &mutations[i]
		given := all[m.Record]
		if given == nil {
			given = map[string]record.Value{}
			all[m.Record] = given
		}
		switch m.Op {
		case record.OpSet, record.OpText, record.OpTransition, record.OpClaim:
			given[m.Field] = m.Value
		}
		for _, pair := range m.With {
			given[pair.Field] = pair.Value
		}
	}
	return all
}
