package desk

import (
	"slices"
	"strings"

	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/sitemove"
	"holdfast/backend/engine/trait"
	"holdfast/backend/engine/workflow"
)

// IsSimpleTicketCreation reports whether mutations, which must not be empty, only create one ticket and set its ordinary fields.
func (d *Desk) IsSimpleTicketCreation(mutations []record.Mutation) bool {
	if mutations[0].Op != record.OpCreate || !d.RulesOf(mutations[0].Kind).IsTicket {
		return false
	}
	kind, known := d.Kinds().Kind(mutations[0].Kind)
	return known && !slices.ContainsFunc(mutations[1:], func(m record.Mutation) bool {
		field, known := kind.Field(m.Field)
		return m.Record != mutations[0].Record || !known || sitemove.IsMoveField(m.Field) || m.Field == record.FieldRestrictedTo ||
			!slices.Contains(allowedOps[field.Rule], m.Op) || len(m.With) > 0 || m.Field == trait.FieldHeldUntil
	})
}

// ReasonMissing is the code of a manual value, such as a priority override, that comes without a reason.
const ReasonMissing fault.Code = "reason_missing"

// priorityReasonMessage explains how to override a priority.
var priorityReasonMessage = i18n.T(
	"desk.priorityReason", "The priority is derived from impact and urgency. To override it, enter a reason in the same edit.",
)

// validateEdit returns the reason to refuse an edit that the author's roles allow: a guard objects, a new record lacks required fields, a
// value is not among its field's choices (unless the edit is an undo), a field cannot be erased, or a priority override has no reason.
// System edits are exempt, and imports have their own rules, because they record what has already happened.
func (d validator) validateEdit(r record.Reader, author record.ID, action string, mutations []record.Mutation) (*record.Reason, error) {
	if author == (record.ID{}) {
		return nil, nil
	}
	edit := GuardContext{Reader: r, Author: author, Action: action, Mutations: mutations}
	if action == ActionImport {
		if len(RecordsUpdatedBy(&record.Edit{Payload: record.Payload{Mutations: mutations}})) == 0 {
			return nil, nil
		}
		return d.guard(ImportUpdate, edit)
	}
	if action != ActionUndo {
		if reason, err := d.validateChoices(r, mutations); reason != nil || err != nil {
			return reason, err
		}
	}
	values := edit.Values()
	if reason, err := d.guard(WholeEdit, edit); reason != nil || err != nil {
		return reason, err
	}
	edit.Records = d.RecordsFrom(r)
	for i := range mutations {
		m := &mutations[i]
		edit.Mutation, edit.Edited = m, values[m.Record]
		if reason, err := d.guard(EachMutation, edit); reason != nil || err != nil {
			return reason, err
		}
		if m.Op.Redacts() {
			if reason, err := d.ValidateErasure(r, m); reason != nil || err != nil {
				return reason, err
			}
		}
		if m.Op == record.OpCreate {
			d.acceptsIncomplete = action == ActionMailFile
			reason := d.validateNewRecord(m.Kind, values[m.Record])
			if reason != nil && !(d.acceptsEarlier && d.wasCreatableEarlier(m.Kind, values[m.Record])) {
				return reason, nil
			}
		}
		if reason, err := d.guard(Overrides, edit); reason != nil || err != nil {
			return reason, err
		}
		if !overridesPriorityWithoutReason(values[m.Record]) {
			continue
		}
		state, err := r.Committed(m.Record)
		if err != nil {
			return nil, err
		}
		isOverride := state != nil && d.Kinds().Has(state.Kind, trait.Prioritised) && !resolvesPriorityConflict(state, values[m.Record])
		if isOverride || m.Op == record.OpCreate && d.Kinds().Has(m.Kind, trait.Prioritised) {
			return record.NewReason(ReasonMissing, priorityReasonMessage, nil), nil
		}
	}
	return nil, nil
}

// overridesPriorityWithoutReason reports whether an edit sets the priority and gives no reason. A priority that comes with impact,
// urgency or a cleared reason is not an override; the leader derives it again.
func overridesPriorityWithoutReason(values map[string]record.Value) bool {
	_, sets := values[trait.FieldPriority]
	_, impact := values[trait.FieldImpact]
	_, urgency := values[trait.FieldUrgency]
	reason, reasoned := values[trait.FieldPriorityReason]
	cleared := reasoned && !HasText(reason)
	return sets && !impact && !urgency && !cleared && !HasText(reason)
}

// HasText reports whether a value is text that is not blank.
func HasText(reason record.Value) bool { return strings.TrimSpace(reason.AsText()) != "" }

// validateNewRecord refuses a new record that has no initial state or lacks required fields. It does not check kinds without a workflow.
func (d validator) validateNewRecord(kindName string, values map[string]record.Value) *record.Reason {
	kind, known := d.Kinds().Kind(kindName)
	machine, hasWorkflow := d.Workflow(kindName)
	if !known || !hasWorkflow {
		return nil
	}
	if state := WorkflowField(kind); len(values[state]) == 0 {
		return notInitialRefusal(machine)
	}
	if missing := d.missingOnCreation(kind, values); len(missing) > 0 {
		return record.NewReason(workflow.FieldMissing, missingFieldsMessage(kind, missing), nil)
	}
	return nil
}

// notInitialRefusal is the refusal of a new record that does not start in its workflow's initial state.
func notInitialRefusal(machine *workflow.Machine) *record.Reason {
	return record.NewReason(
		"not_initial",
		i18n.T(
			"desk.notInitial", "A new record must start in the status “{{.status}}”.", "status",
			i18n.Term(machine.Label(machine.Initial())),
		),
		nil,
	)
}

// missingOnCreation returns the labels of the fields that a new record lacks: those that its kind requires, unless their ShownWhen
// conditions hide them, and those that the workflow requires in the initial state.
func (d validator) missingOnCreation(kind *record.Kind, values map[string]record.Value) []string {
	var needed, missing []string
	if machine, ok := d.Workflow(kind.Name); ok {
		needed = machine.Missing("", machine.Initial(), func(field string) bool {
			return len(values[field]) > 0 || len(values[trait.SubstituteField(field)]) > 0
		})
	}
	isNeeded := map[string]bool{}
	for _, name := range needed {
		isNeeded[name] = true
	}
	for _, field := range kind.Fields {
		if d.acceptsIncomplete && isCustomField(field) {
			continue
		}
		if isNeeded[field.Name] || field.Required && len(values[field.Name]) == 0 &&
			field.Shown(func(name string) record.Value { return values[name] }) {
			missing = append(missing, field.Label)
		}
	}
	return missing
}

// missingFieldsMessage returns the error text for a new record that lacks required fields. missing holds the labels of those fields.
func missingFieldsMessage(kind *record.Kind, missing []string) i18n.Text {
	return i18n.T(
		"desk.creationRequires",
		"A new record of the type “{{.kind}}” requires: {{.fields}}. Enter the missing information and save again.", "kind",
		i18n.Term(kind.Label), "fields", labelList(missing),
	)
}

// ValuesSetBy returns the values that mutations set, by record and field, including those set together with a transition.
func ValuesSetBy(mutations []record.Mutation) map[record.ID]map[string]record.Value {
	all := map[record.ID]map[string]record.Value{}
	var values map[string]record.Value
	for i := range mutations {
		m := &mutations[i]
		if i > 0 && m.Record != mutations[i-1].Record {
			values = all[m.Record]
		}
		if values == nil {
			end := i
			for end < len(mutations) && mutations[end].Record == m.Record {
				end++
			}
			values = make(map[string]record.Value, end-i)
			all[m.Record] = values
		}
		switch m.Op {
		case record.OpSet, record.OpText, record.OpTransition, record.OpClaim:
			values[m.Field] = m.Value
		}
		for _, pair := range m.With {
			values[pair.Field] = pair.Value
		}
	}
	return all
}

// validator checks the fields and values of an edit.
type validator struct {
	*Desk
	// acceptsEarlier is set on the leader and for clients' actions. It also accepts the values that an earlier configuration allowed.
	acceptsEarlier bool
	// acceptsIncomplete lets a new record lack required custom fields, because its author had no form to enter them.
	acceptsIncomplete bool
}

// validator returns the desk's checks of an edit's fields and values.
func (d *Desk) validator() validator {
	return validator{Desk: d, acceptsEarlier: d.IsClientAction()}
}
