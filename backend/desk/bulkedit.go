package desk

import (
	"context"
	"slices"

	"holdfast/backend/core/fault"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/engine/workflow"
)

// MaxBulkRecords limits the records of one bulk edit.
const MaxBulkRecords = 20_000

// BulkResult is the outcome of a bulk edit, or of its dry run.
type Together struct {
	// Changed lists the records that were edited. After a dry run their edit ids are zero.
	Changed []BulkEdited
	Same    int // records that already had the values
	Refused []Unfit
	Fields  []FieldEffect // of the records in Changed
}

// BulkEdited is a record with the edit that updated it.
type BulkEdited struct {
	Record record.ID
	Edit   record.EditID
}

// BulkRefusal is a record that a bulk edit cannot be applied to, and why.
type Unfit struct {
	Record record.ID
	Why    error
}

// BulkEdit applies intents to many records. The valid ones are saved durably in one atomic batch, and the others are reported with
// their errors. With dry, nothing is saved.
func (d *Desk) ChangeTogether(ctx context.Context, actor Actor, intents []Intent, dry bool) (*Together, error) {
	const op = "desk.ChangeTogether"
	if len(intents) == 0 || len(intents) > MaxBulkRecords {
		return nil, fault.Newf(
			fault.Invalid,
			op,
			"Between 1 and %d records can be changed at once; these are %d. Narrow the list first.",
			MaxBulkRecords,
			len(intents),
		)
	}
	result := &Together{}
	var drafts []record.Draft
	var places []int // for each entry of Changed, the index of its draft
	for _, intent := range intents {
		if err := ctx.Err(); err != nil {
			return nil, fault.Wrap(err, fault.Unavailable, op, "This was cancelled; nothing was changed.")
		}
		state, err := d.Find("desk.ChangeTogether", intent.Record)
		var mutations []record.Mutation
		if err == nil {
			mutations, err = effectiveMutations(d, state, intent.Action, intent.Mutations)
		}
		if err == nil && len(mutations) == 0 {
			result.Same++
			continue
		}
		intent.Mutations = mutations
		var own []record.Draft
		if err == nil {
			own, err = d.DraftsOf(actor, intent)
		}
		if err != nil {
			result.Refused = append(result.Refused, Unfit{intent.Record, err})
			continue
		}
		result.Changed = append(result.Changed, BulkEdited{Record: intent.Record})
		if intent.Action != ActionUndo { // an undo restores a different value on each record
			result.countEffects(state, mutations, intent.Kept)
		}
		places = append(places, len(drafts))
		drafts = append(drafts, own...)
	}
	if dry || len(drafts) == 0 {
		return result, nil
	}
	ids, err := d.store.Append(ctx, drafts...)
	if err != nil {
		return nil, err
	}
	for i, place := range places {
		result.Changed[i].Edit = ids[place]
	}
	return result, nil
}

// effectiveMutations drops the mutations that would change nothing, and bases the rest on the record's current values.
func effectiveMutations(d *Desk, state *record.State, action string, mutations []record.Mutation) ([]record.Mutation, error) {
	var changes []record.Mutation
	overrides := slices.ContainsFunc(mutations, func(m record.Mutation) bool {
		return m.Field == trait.FieldPriority && !state.Shown(m.Field).Equal(m.Value)
	})
	for _, m := range mutations {
		field := state.Fields[m.Field]
		holds := slices.ContainsFunc(field.Elements, func(element record.Element) bool { return element.Value.Equal(m.Value) })
		same := false
		switch m.Op {
		case record.OpSet:
			same = len(field.Values) <= 1 && state.Shown(m.Field).Equal(m.Value)
			m.Seen = state.SeenIn(m.Field)
		case record.OpText:
			same = state.Shown(m.Field).Equal(m.Value)
			m.Base, m.Seen = state.Shown(m.Field), state.SeenIn(m.Field)
		case record.OpTransition:
			same = state.Shown(m.Field).Equal(m.Value)
			m.From = state.Shown(m.Field).AsText()
			if machine, ok := d.MachineOf(state); ok && !same && action != ActionUndo && machine.Way(m.From, m.Value.AsText(), nil) == nil {
				if !slices.ContainsFunc(machine.States(), func(s workflow.State) bool { return s.Key == m.Value.AsText() }) {
					return nil, fault.New(workflow.NotAllowed, "desk.ChangeTogether", "This kind of record has no such status.")
				}
				if err := machine.Allowed(m.From, m.Value.AsText()); err != nil {
					return nil, err
				}
			}
		case record.OpAdd:
			same = holds
		case record.OpRemove:
			same = !holds
		}
		if !same || overrides && m.Field == trait.FieldPriorityReason { // a new priority needs its reason, even an unchanged one
			changes = append(changes, m)
		}
	}
	return changes, nil
}

// UndoIntent returns the intent that undoes an edit of a record. rows is the record's history, and derived reports which fields are
// computed from others. If somebody has changed one of the fields since, it returns that field's name and no intent.
func (d *Desk) TakingBack(
	id record.ID,
	edit record.EditID,
	rows []record.Change,
	derived func(kind string, field record.Definition) bool,
) (intent Intent, changedField string, err error) {
	state, err := d.Find("desk.TakingBack", id)
	if err != nil {
		return Intent{}, "", err
	}
	kind, known := d.Kinds().Kind(state.Kind)
	if !known {
		return Intent{}, "", fault.New(fault.NewerFormat, "desk.TakingBack", "This record was made by a newer Holdfast. Update this device to change it.")
	}
	before := map[string]record.Value{}
	var order []string
	var back []record.Mutation
	for _, row := range rows {
		field, defined := kind.Field(row.Field)
		if row.Edit != edit || !defined || derived(state.Kind, field) {
			continue
		}
		switch field.Rule {
		case record.RuleSet:
			m := record.Mutation{Op: record.OpAdd, Field: row.Field, Value: row.From}
			if len(row.To) > 0 {
				m = record.Mutation{Op: record.OpRemove, Field: row.Field, Value: row.To}
			}
			back = append(back, m)
		case record.RuleRegister, record.RuleUnique, record.RuleText, record.RuleState:
			if _, known := before[row.Field]; !known {
				before[row.Field] = row.From
				order = append(order, row.Field)
			}
		}
	}
	if priority, reason := priorityBefore(state, edit, rows); HasText(reason) && len(priority) > 0 {
		if _, known := before[trait.FieldPriorityReason]; !known {
			back = append(back, record.Mutation{Op: record.OpSet, Field: trait.FieldPriorityReason, Value: reason})
		}
		before[trait.FieldPriority] = priority
		order = append(order, trait.FieldPriority)
	}
	back = append(back, retractComments(state, edit)...)
	var with []record.Pair
	step := -1
	for _, name := range order {
		held := state.Fields[name].Values
		if len(held) > 1 || len(held) == 1 && held[0].Edit != edit {
			return Intent{}, name, nil
		}
		field, _ := kind.Field(name)
		m := initialMutation(field, id, before[name])
		if m.Op == record.OpTransition {
			m.From, step = state.Shown(name).AsText(), len(back)
		} else if len(before[name]) > 0 && m.Op == record.OpSet {
			with = append(with, record.Pair{Field: name, Value: before[name]})
		}
		back = append(back, m)
	}
	if step >= 0 { // a state may require fields, so they are set together with the transition
		back[step].With = with
		back = slices.DeleteFunc(back, func(m record.Mutation) bool {
			return m.Op == record.OpSet && slices.ContainsFunc(with, func(pair record.Pair) bool { return pair.Field == m.Field })
		})
	}
	return Intent{Record: id, Action: ActionUndo, Mutations: back}, "", nil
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

// retractComments returns the mutations that retract an edit's replies and notes. They stay readable, marked as retracted.
func retractComments(state *record.State, edit record.EditID) []record.Mutation {
	var back []record.Mutation
	for _, field := range []string{trait.FieldReplies, trait.FieldNotes} {
		for _, item := range state.Fields[field].Items {
			if item.Edit == edit {
				back = append(back, record.Mutation{Op: record.OpAppend, Field: field, Value: trait.TakingBack(item.ID)})
			}
		}
	}
	return back
}
