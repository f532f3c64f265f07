package desk

import (
	"slices"

	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
)

// UndoIntent returns the intent that undoes an edit of a record: it restores the earlier values and status, reverses changes to sets, and
// retracts the edit's comments. rows is the record's history, and derived reports which fields are computed from others and need no undo.
// If a single-valued field has since been changed or is in conflict, it returns that field's name and no intent.
func (d *Desk) UndoIntent(
	id record.ID,
	edit record.EditID,
	rows []record.Change,
	derived func(kind string, field record.Definition) bool,
) (intent Intent, changedField string, err error) {
	state, err := d.Find("desk.TakingBack", id)
	if err != nil {
		return Intent{}, "", err
	}
	kind, err := d.KindToEdit("desk.TakingBack", state)
	if err != nil {
		return Intent{}, "", err
	}
	start := startOfWorkAfter(edit, rows) // it is undone together with its cause
	before := map[string]record.Value{}
	var order []string
	var mutations []record.Mutation
	for _, row := range rows {
		field, defined := kind.Field(row.Field)
		if row.Edit != edit && row.Edit != start || !defined || derived(state.Kind, field) {
			continue
		}
		switch field.Rule {
		case record.RuleSet:
			m := record.Mutation{Op: record.OpAdd, Field: row.Field, Value: row.From}
			if len(row.To) > 0 {
				m = record.Mutation{Op: record.OpRemove, Field: row.Field, Value: row.To}
			}
			mutations = append(mutations, m)
		case record.RuleRegister, record.RuleUnique, record.RuleText, record.RuleState:
			if _, known := before[row.Field]; !known {
				before[row.Field] = row.From
				order = append(order, row.Field)
			}
		}
	}
	if priority, reason := priorityBefore(state, edit, rows); HasText(reason) && len(priority) > 0 {
		if _, known := before[trait.FieldPriorityReason]; !known {
			mutations = append(mutations, record.Mutation{Op: record.OpSet, Field: trait.FieldPriorityReason, Value: reason})
		}
		before[trait.FieldPriority] = priority
		order = append(order, trait.FieldPriority)
	}
	mutations = append(mutations, RetractComments(state, edit)...)
	var with []record.Pair
	step := -1
	for _, name := range order {
		values := state.Fields[name].Values
		if len(values) > 1 || len(values) == 1 && values[0].Edit != edit && values[0].Edit != start {
			return Intent{}, name, nil
		}
		field, _ := kind.Field(name)
		m := InitialMutation(field, id, before[name])
		if m.Op == record.OpTransition {
			m.From, step = state.Shown(name).AsText(), len(mutations)
		} else if len(before[name]) > 0 && m.Op == record.OpSet {
			with = append(with, record.Pair{Field: name, Value: before[name]})
		}
		mutations = append(mutations, m)
	}
	if step >= 0 { // a state may require fields, so they are set together with the transition
		mutations[step].With = with
		mutations = slices.DeleteFunc(mutations, func(m record.Mutation) bool {
			return m.Op == record.OpSet && slices.ContainsFunc(with, func(pair record.Pair) bool { return pair.Field == m.Field })
		})
	}
	return Intent{Record: id, Action: ActionUndo, Mutations: mutations}, "", nil
}

// priorityBefore returns the priority that an edit replaced, and its override reason. An override has to be restored, because it cannot
// be derived again.
func priorityBefore(state *record.State, edit record.EditID, rows []record.Change) (priority, reason record.Value) {
	reason = state.Shown(trait.FieldPriorityReason)
	for _, row := range rows {
		if row.Edit == edit && row.Field == trait.FieldPriority {
			priority = row.From
		}
		if row.Edit == edit && row.Field == trait.FieldPriorityReason {
			reason = row.From
		}
	}
	return priority, reason
}

// RetractComments returns the mutations that retract an edit's replies and notes. They stay readable, marked as retracted.
func RetractComments(state *record.State, edit record.EditID) []record.Mutation {
	var mutations []record.Mutation
	for _, field := range []string{trait.FieldReplies, trait.FieldNotes} {
		for _, item := range state.Fields[field].Items {
			if item.Edit == edit && len(item.Value.AsNamed()[trait.ItemRetracts]) == 0 {
				mutations = append(mutations, record.Mutation{Op: record.OpAppend, Field: field, Value: trait.Retraction(item.ID)})
			}
		}
	}
	return mutations
}
