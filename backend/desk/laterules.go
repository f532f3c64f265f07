package desk

import (
	"maps"
	"slices"

	"holdfast/backend/engine/conversion"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/service/automation"
)

// remainingAction returns what is left to do of a rule's action on a record. A rule acts at the time of its trigger, which may have been
// saved offline long ago. It therefore leaves the fields and the status that were set since, and sends no reply that has become untrue.
func (d *Desk) remainingAction(state *record.State, kind *record.Kind, do automation.Action, run *automation.Run) *automation.Action {
	triggered := automation.Time(state, run.ID)
	isLater := func(origin record.Origin) bool {
		at, byRule := automation.TriggerTime(state, origin)
		return at > triggered && (byRule || origin.Author != record.ID{})
	}
	isSetLater := func(field string) bool {
		return slices.ContainsFunc(state.Fields[field].Values, func(held record.Held) bool { return isLater(held.Origin) })
	}
	status, rules := WorkflowField(kind), d.StatusRules(state)
	phaseChanged := slices.ContainsFunc(state.Fields[trait.FieldPhases].Items, func(item record.Item) bool { return isLater(item.Origin) })
	// An agent's reply or assignment starts work in an edit of its own, which directly follows the trigger and is part of the same action.
	movedOn := phaseChanged || isSetLater(status) && !d.isStartOfWork(state, status) && state.Text(status) != assignedState(rules.Machine)
	movedOn = movedOn || conversion.IsFormer(state) // the rule's status belongs to the former workflow
	var outdated []string
	if movedOn && do.Status != "" && do.Status != state.Text(status) {
		outdated = slices.Concat(d.hooks.fields.StateReasons, closingReasons)
		do.Reply = ""
	}
	if phaseChanged && do.Status != state.Text(status) {
		do.Reply = ""
	}
	if movedOn || do.Status == state.Text(status) {
		do.Status = ""
	}
	do.Fields = maps.Clone(do.Fields)
	maps.DeleteFunc(do.Fields, func(field, _ string) bool {
		if field == trait.FieldPriority { // only a priority with a reason was chosen by somebody
			field = trait.FieldPriorityReason
		}
		return isSetLater(field) || slices.Contains(outdated, field)
	})
	return &do
}

// isStartOfWork reports whether a record's status was set by an edit with ActionStartWork.
func (d *Desk) isStartOfWork(state *record.State, field string) bool {
	rows, _ := d.History(state.ID) // without it, the status counts as chosen
	return slices.ContainsFunc(rows, func(row record.Change) bool {
		return row.Edit == state.Origin(field).Edit && row.Action == ActionStartWork
	})
}

// isRunOutdated reports whether the status, or a field that a rule's edit sets, has changed since the edit was proposed. The run then stays
// pending, and that change has queued it again.
func isRunOutdated(state *record.State, e *record.Edit) bool {
	return slices.ContainsFunc(e.Mutations, func(m record.Mutation) bool {
		hasChanged := func(field string) bool {
			return slices.ContainsFunc(state.Fields[field].Values, func(h record.Held) bool { return !slices.Contains(m.Seen, h.Edit) })
		}
		if m.Op == record.OpTransition && m.Record == state.ID && conversion.IsFormer(state) && len(m.With) > 0 {
			return true
		}
		if m.Field == automation.Field {
			return len(m.Seen) > 0 && hasChanged(trait.FieldStatus) // an earlier release names no edits
		}
		return hasChanged(m.Field) || slices.ContainsFunc(m.With, func(pair record.Pair) bool { return hasChanged(pair.Field) })
	})
}
