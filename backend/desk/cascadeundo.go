package desk

import (
	"cmp"
	"slices"

	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/service/task"
)

// undoCascade returns the drafts that undo what a change of status did to other records, if a draft undoes that change. It reports false
// unless the change was part of a business action. If a record cannot be restored it fails with that record's name, so that an action is
// never undone by half.
func (d *Desk) undoCascade(actor Actor, state *record.State, undo record.Draft) (drafts []record.Draft, isUndone bool, err error) {
	at := slices.IndexFunc(undo.Mutations, func(m record.Mutation) bool { return m.Op == record.OpTransition })
	if undo.Action != ActionUndo || at < 0 || d.spaces == nil {
		return nil, false, nil
	}
	cause, err := d.spaces.Edit(state.Origin(undo.Mutations[at].Field).Edit)
	if err != nil || cause == nil || cause.First.IsZero() || cause.Author != actor.Person {
		return nil, false, err
	}
	if cause.IsEffect() {
		return nil, true, nil
	}
	related, err := d.relatedRecords(state)
	if err != nil {
		return nil, false, err
	}
	for _, other := range related {
		undoing, err := d.undoEffect(actor, other, cause)
		if err != nil {
			return nil, false, fault.New(fault.Conflict, "desk.Undo", i18n.T(
				"desk.cascadeNotUndone", "Nothing was undone, because this action also changed {{.record}}: {{.why}}",
				"record", d.NumberOrTitle(other), "why", fault.MessageOf(err),
			))
		}
		drafts = append(drafts, undoing...)
	}
	return drafts, true, nil
}

// relatedRecords returns the records that a cascade can reach: linked and referenced ones, the record's family, and a task's siblings.
func (d *Desk) relatedRecords(state *record.State) (related []*record.State, err error) {
	records := d.Records()
	links, err := d.Links(state)
	records.Fail(err)
	for _, link := range links {
		related = append(related, records.Get(link.To))
	}
	kind, _ := d.Kinds().Kind(state.Kind)
	for _, field := range kind.Fields {
		if field.Type == record.TypeRef {
			related = append(related, records.Get(state.Ref(field.Name)))
		}
	}
	if family := d.RulesOf(state.Kind).Family; family != nil {
		members, err := family(d, state)
		records.Fail(err)
		related = append(related, members...)
	}
	if state.Kind == task.Task {
		siblings, err := d.Tasks(state.Ref(task.FieldFor))
		records.Fail(err)
		related = append(related, siblings...)
	}
	isListed := map[record.ID]bool{state.ID: true}
	return slices.DeleteFunc(related, func(other *record.State) bool {
		if other == nil || isListed[other.ID] {
			return true
		}
		isListed[other.ID] = true
		return false
	}), records.Err()
}

var editedSince = i18n.T("desk.editedSince", "It has been edited since. Change the records by hand.")

// undoEffect returns the drafts that undo what the action which cause begins did to one record, or none if it did nothing there.
func (d *Desk) undoEffect(actor Actor, state *record.State, cause *record.Edit) ([]record.Draft, error) {
	rows, err := d.AppliedHistory(state.ID)
	if err != nil {
		return nil, err
	}
	for _, row := range rows {
		if row.Author != cause.Author || row.At < cause.Time {
			continue
		}
		effect, err := d.spaces.Edit(row.Edit)
		if err != nil {
			return nil, err
		}
		if effect == nil || effect.First != cause.ID {
			continue
		}
		isDerived := func(_ string, field record.Definition) bool {
			isWritten := slices.ContainsFunc(effect.Mutations, func(m record.Mutation) bool { return m.Writes(field.Name) })
			return field.Name == trait.FieldPriority || !isWritten && !slices.Contains(d.ReasonFields(), field.Name)
		}
		intent, changed, err := d.UndoIntent(state.ID, effect.ID, rows, isDerived)
		if err != nil || changed != "" {
			return nil, cmp.Or(err, error(fault.New(fault.Conflict, "desk.Undo", editedSince)))
		}
		if intent.Mutations, err = EffectiveMutations(d, state, ActionUndo, intent.Mutations); len(intent.Mutations) == 0 {
			return nil, err
		}
		return d.EditDrafts(actor, intent)
	}
	return nil, nil
}
