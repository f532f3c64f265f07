package desk

import (
	"context"
	"slices"

	"holdfast/backend/core/fault"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/engine/workflow"
)

// TogetherMax bounds how many records are changed in one step.
const TogetherMax = 20_000

// Together is what became, or would become, of a change of many records.
type Together struct {
	// Changed are the records that took it, each with its edit; without edits where nothing was written yet.
	Changed []Touched
	Same    int // records that were so already
	Refused []Unfit
	Fields  []FieldEffect // of the records in Changed
}

// Touched is a record with the edit that changed it.
type Touched struct {
	Record record.ID
	Edit   record.EditID
}

// Unfit is a record that a change does not fit, and why.
type Unfit struct {
	Record record.ID
	Why    error
}

// ChangeTogether makes the same kind of change on many records. Those that it fits are all changed, durably and at once, or none is; the others stay as they
// are and say why. With dry nothing is written.
func (d *Desk) ChangeTogether(ctx context.Context, actor Actor, intents []Intent, dry bool) (*Together, error) {
	const op = "desk.ChangeTogether"
	if len(intents) == 0 || len(intents) > TogetherMax {
		return nil, fault.Newf(
			fault.Invalid,
			op,
			"Between 1 and %d records can be changed at once; these are %d. Narrow the list first.",
			TogetherMax,
			len(intents),
		)
	}
	result := &Together{}
	var drafts []record.Draft
	var places []int // of the edits of Changed among the drafts
	for _, intent := range intents {
		if err := ctx.Err(); err != nil {
			return nil, fault.Wrap(err, fault.Unavailable, op, "This was cancelled; nothing was changed.")
		}
		state, err := d.Find("desk.ChangeTogether", intent.Record)
		var mutations []record.Mutation
		if err == nil {
			mutations, err = effective(d, state, intent.Action, intent.Mutations)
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
		result.Changed = append(result.Changed, Touched{Record: intent.Record})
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

// effective leaves out what a record has already, and binds the rest to what it shows now.
func effective(d *Desk, state *record.State, action string, mutations []record.Mutation) ([]record.Mutation, error) {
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
		if !same || overrides && m.Field == trait.FieldPriorityReason { // another priority needs its reason, also the same one
			changes = append(changes, m)
		}
	}
	return changes, nil
}

// TakingBack gives the change that takes an edit of a record back: rows is the record's history, and derived tells the fields that follow from others. since
// names a field that somebody changed after it, for which reason nothing is taken back.
func (d *Desk) TakingBack(
	id record.ID,
	edit record.EditID,
	rows []record.Change,
	derived func(kind string, field record.Definition) bool,
) (intent Intent, since string, err error) {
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
			if _, told := before[row.Field]; !told {
				before[row.Field] = row.From
				order = append(order, row.Field)
			}
		}
	}
	if priority, reason := overriddenBefore(state, edit, rows); HasText(reason) && len(priority) > 0 {
		if _, told := before[trait.FieldPriorityReason]; !told {
			back = append(back, record.Mutation{Op: record.OpSet, Field: trait.FieldPriorityReason, Value: reason})
		}
		before[trait.FieldPriority] = priority
		order = append(order, trait.FieldPriority)
	}
	back = append(back, unsaid(state, edit)...)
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
	if step >= 0 { // a state may ask for fields, which therefore come along with the step to it
		back[step].With = with
		back = slices.DeleteFunc(back, func(m record.Mutation) bool {
			return m.Op == record.OpSet && slices.ContainsFunc(with, func(pair record.Pair) bool { return pair.Field == m.Field })
		})
	}
	return Intent{Record: id, Action: ActionUndo, Mutations: back}, "", nil
}

// overriddenBefore gives the priority that an edit replaced, and the reason that it had: one that was set by hand does not follow from other fields again.
func overriddenBefore(state *record.State, edit record.EditID, rows []record.Change) (priority, reason record.Value) {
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

// unsaid takes back what an edit said. It stays to be read, marked as taken back.
func unsaid(state *record.State, edit record.EditID) []record.Mutation {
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
