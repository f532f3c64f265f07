package desk

import (
	"slices"
	"strings"

	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/engine/workflow"
)

// A ticket from an email, an alert or the portal can lack required custom fields, so the person who resolves it is asked for them. Only
// the author's device checks this: the leader must accept what was resolved offline or with an older release.

// ActionMailFile is the action of the edits that create a ticket from a mail file, and that attach the file itself.
const ActionMailFile = "mail_file"

func isCustomField(field record.Definition) bool {
	return strings.HasPrefix(field.Name, record.CustomFieldPrefix)
}

// customFieldsDue returns a ticket's required custom fields, whatever their values and conditions, if the status to completes its work.
// Imported history is taken as it is.
func (d *Desk) customFieldsDue(state *record.State, to string) (due []record.Definition) {
	kind, known := d.Kinds().Kind(state.Kind)
	machine, hasWorkflow := d.WorkflowOf(state)
	if !known || !hasWorkflow || !d.RulesOf(state.Kind).IsTicket || WasImported(state) {
		return nil
	}
	isFinished := func(status string) bool {
		return machine.Phase(status) == workflow.Resolved || machine.Phase(status) == workflow.Closed
	}
	if isFinished(state.Shown(trait.FieldStatus).AsText()) || !isFinished(to) || to == "cancelled" || IsCancellation(machine, to) ||
		slices.Contains(machine.Required("", to), trait.FieldRejectReason) {
		return nil
	}
	for _, field := range kind.Fields {
		if isCustomField(field) && field.Required {
			due = append(due, field)
		}
	}
	return due
}

// addCustomFields adds the empty custom fields that are due to an offered transition. A field that only another value of the same form can
// make visible is added as optional.
func (d *Desk) addCustomFields(state *record.State, step *OfferedTransition) {
	isAsked := func(name string) bool {
		return slices.ContainsFunc(slices.Concat(step.Required, step.Optional), func(f record.Definition) bool { return f.Name == name })
	}
	due := d.customFieldsDue(state, step.To)
	for range due { // a condition may name a field that is defined later
		for _, field := range due {
			switch {
			case isAsked(field.Name) || IsFilled(state, field.Name):
			case field.Shown(state.Shown):
				step.Required = append(step.Required, field)
			case slices.ContainsFunc(field.ShownWhen, func(c record.Condition) bool { return isAsked(c.Field) }):
				step.Optional = append(step.Optional, field)
			}
		}
	}
}

// checkCustomFields refuses a person's edit that resolves a ticket and leaves a visible required custom field empty. It accepts what
// was decided earlier: an undo, the settlement of a sync conflict, and the action of a phone, which may not have known the field.
func (d *Desk) checkCustomFields(state *record.State, author record.ID, action string, mutations []record.Mutation) error {
	machine, hasWorkflow := d.WorkflowOf(state)
	settles := slices.ContainsFunc(mutations, func(m record.Mutation) bool { return m.Op == record.OpSettle })
	if !hasWorkflow || author == (record.ID{}) || action == ActionUndo || action == "settle" || settles || d.IsClientAction() {
		return nil
	}
	written := ValuesSetBy(mutations)[state.ID]
	value := func(name string) record.Value {
		if value, isWritten := written[name]; isWritten {
			return value
		}
		return state.Shown(name)
	}
	to := value(trait.FieldStatus).AsText()
	var missing []string
	for _, field := range d.customFieldsDue(state, to) {
		if len(value(field.Name)) == 0 && field.Shown(value) {
			missing = append(missing, field.Name)
		}
	}
	if len(missing) == 0 {
		return nil
	}
	return missingFieldsFault(machine.Label(to), missing, d.fieldLabels(state.Kind, missing))
}

// MissingCustomFields returns a record's required custom fields that are visible and empty.
func MissingCustomFields(kind *record.Kind, state *record.State) (missing []record.Definition) {
	for _, field := range kind.Fields {
		if isCustomField(field) && field.Required && field.Shown(state.Shown) && !IsFilled(state, field.Name) {
			missing = append(missing, field)
		}
	}
	return missing
}

// missingWhenClosed names the missing custom fields that were already required when a record was closed, which an offline author may not
// have known. A field that became required later says nothing about finished work.
func (d *Desk) missingWhenClosed(kind *record.Kind, state *record.State) (names []string) {
	status, then := WorkflowField(kind), d.Rulebook()
	if !slices.Contains(d.RulesOf(kind.Name).StaysIncompleteIn, state.Text(status)) {
		return nil
	}
	if then.At != nil {
		then = then.At(state.Origin(status).When().Time())
	}
	for _, field := range MissingCustomFields(kind, state) {
		if slices.ContainsFunc(then.Fields[kind.Name], func(f record.Definition) bool { return f.Name == field.Name && f.Required }) {
			names = append(names, field.Name)
		}
	}
	return names
}
