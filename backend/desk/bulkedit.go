package desk

import (
	"context"
	"slices"

	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/engine/workflow"
)

// maxBulkRecords limits the records of one bulk edit.
const maxBulkRecords = 20_000

// BulkResult is the outcome of a bulk edit, or of its dry run.
type BulkResult struct {
	// Changed lists the records that were edited. After a dry run their edit ids are zero.
	Changed   []BulkEdited
	Unchanged int // records that already had the values
	Refused   []BulkRefusal
	Fields    []FieldEffect   // of the records in Changed
	OpenTasks []*record.State // of the records that the edit resolves or closes
}

// BulkEdited is a record with the edit that updated it.
type BulkEdited struct {
	Record record.ID
	Edit   record.EditID
}

// BulkRefusal is a record that a bulk edit cannot be applied to, and why.
type BulkRefusal struct {
	Record record.ID
	Why    error
}

// BulkEdit applies intents to 1 to maxBulkRecords records. The valid ones are saved durably in one atomic batch, those that would change
// nothing are only counted, and the others are reported with their errors. With dryRun, nothing is saved.
func (d *Desk) BulkEdit(ctx context.Context, actor Actor, intents []Intent, dryRun bool) (*BulkResult, error) {
	const op = "desk.ChangeTogether"
	if len(intents) == 0 || len(intents) > maxBulkRecords {
		return nil, fault.New(
			fault.Invalid,
			op,
			i18n.T(
				"desk.bulkLimit",
				"A bulk edit needs between 1 and {{.max}} records, but the selection has {{.selected}}. Adjust the selection.", "max",
				maxBulkRecords, "selected", len(intents),
			),
		)
	}
	result := &BulkResult{}
	var drafts []record.Draft
	var draftIndexes []int // for each entry of Changed, the index of its draft
	var finished []string
	for _, intent := range intents {
		if err := ctx.Err(); err != nil {
			return nil, fault.Wrap(
				err, fault.Unavailable, op, i18n.T("desk.bulkCancelled", "The bulk edit was cancelled. Nothing was changed."),
			)
		}
		state, err := d.Find("desk.ChangeTogether", intent.Record)
		var mutations []record.Mutation
		if err == nil {
			mutations, err = EffectiveMutations(d, state, intent.Action, intent.Mutations)
		}
		if err == nil && len(mutations) == 0 {
			result.Unchanged++
			continue
		}
		intent.Mutations = mutations
		var own []record.Draft
		if err == nil {
			own, err = d.EditDrafts(actor, intent)
		}
		if err != nil {
			result.Refused = append(result.Refused, BulkRefusal{intent.Record, err})
			continue
		}
		result.Changed = append(result.Changed, BulkEdited{Record: intent.Record})
		if intent.Action != ActionUndo { // an undo restores a different value on each record
			result.countEffects(state, mutations, intent.Kept)
			if len(own) > 1 && IsClaimOnStart(own[1].Action, own[1].Mutations) {
				result.effectOn(state.Kind, trait.FieldAssignee, record.Ref(actor.Person)).Filled++
			}
			if d.locksOutAssignee(state, own) {
				result.effectOn(state.Kind, trait.FieldAssignee, nil).Replaced++
			}
		}
		if endsWork(d, state, mutations) {
			finished = append(finished, state.ID.String())
		}
		draftIndexes = append(draftIndexes, len(drafts))
		drafts = append(drafts, own...)
	}
	var err error
	if result.OpenTasks, err = d.openTasksOfAll(finished); err != nil {
		return nil, err
	}
	if dryRun || len(drafts) == 0 {
		return result, nil
	}
	ids, err := d.store.Append(ctx, drafts...)
	if err != nil {
		return nil, err
	}
	for i, index := range draftIndexes {
		result.Changed[i].Edit = ids[index]
	}
	return result, nil
}

// endsWork reports whether one of the mutations resolves or closes a record.
func endsWork(d *Desk, state *record.State, mutations []record.Mutation) bool {
	machine, hasWorkflow := d.WorkflowOf(state)
	return hasWorkflow && slices.ContainsFunc(mutations, func(m record.Mutation) bool {
		if m.Op != record.OpTransition {
			return false
		}
		phase := machine.Phase(m.Value.AsText())
		return phase == workflow.Resolved || phase == workflow.Closed
	})
}

// EffectiveMutations drops the mutations that would change nothing, and bases the rest on the record's current values. Unless action is
// ActionUndo, it fails if the workflow has no path to the status of a transition.
func EffectiveMutations(d *Desk, state *record.State, action string, mutations []record.Mutation) ([]record.Mutation, error) {
	var effective []record.Mutation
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
			if machine, ok := d.WorkflowOf(state); ok && !same && action != ActionUndo &&
				machine.ShortestPath(m.From, m.Value.AsText(), nil) == nil {
				if !slices.ContainsFunc(machine.States(), func(s workflow.State) bool { return s.Key == m.Value.AsText() }) {
					return nil, fault.New(
						workflow.NotAllowed, "desk.ChangeTogether", i18n.T("desk.noSuchStatus", "This record type has no such status."),
					)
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
			effective = append(effective, m)
		}
	}
	return effective, nil
}
