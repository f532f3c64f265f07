package offline

import (
	"slices"
	"strings"

	"holdfast/backend/desk"
	"holdfast/backend/desk/erasure"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/workflow"
)

// No workflow leads from a status to itself, so a decision that is retried for the status which a record already has is restated as
// updates of its values. Each names the status in From, as "field=status", and the edits behind it in Seen.

// restatedStatus returns the field and status of the decision that a mutation restates, or false.
func restatedStatus(m *record.Mutation) (field, status string, isRestated bool) {
	field, status, isRestated = strings.Cut(m.From, "=")
	return field, status, isRestated && (m.Op == record.OpSet || m.Op == record.OpText)
}

func restatesDecision(m record.Mutation) bool {
	_, _, isRestated := restatedStatus(&m)
	return isRestated
}

// restate replaces a decision's transition, step, with updates. If it changes anything, they include the reasons that stay the same,
// because the record may have lost those by the time that the decision is retried again.
func restate(d *desk.Desk, state *record.State, decision []record.Mutation, step record.Mutation) []record.Mutation {
	updates := withoutTransitions(state, slices.Concat(decision, ReasonsClearedBy(d, state, decision)))
	wanted, changed := desk.ValuesSetBy(decision)[state.ID], desk.ValuesSetBy(updates)[state.ID]
	for _, field := range d.ReasonFields() {
		if _, isChanged := changed[field]; len(changed) > 0 && !isChanged && len(wanted[field]) > 0 {
			updates, changed[field] = append(updates, state.SetMutation(field, wanted[field])), wanted[field]
		}
	}
	for i := range updates {
		m := &updates[i]
		if m.Op != record.OpSet {
			continue
		}
		replaceShown(d, state, m)
		if step.Writes(m.Field) || slices.Contains(d.ReasonFields(), m.Field) {
			m.From, m.Seen = step.Field+"="+step.From, withSeen(m.Seen, state.SeenIn(step.Field)...)
		}
	}
	return updates
}

func withSeen(seen []record.EditID, more ...record.EditID) []record.EditID {
	for _, id := range more {
		if !slices.Contains(seen, id) {
			seen = append(slices.Clip(seen), id)
		}
	}
	return seen
}

// AsDecided returns a copy of an edit in which restated decisions are transitions again, or the edit itself if it has none.
func AsDecided(e *record.Edit) *record.Edit {
	if !slices.ContainsFunc(e.Mutations, restatesDecision) {
		return e
	}
	decided, steps, shown := *e, map[record.ID]int{}, map[record.ID]map[string]record.Value{}
	decided.Mutations = nil
	for _, m := range e.Mutations {
		field, status, isRestated := restatedStatus(&m)
		if !isRestated {
			decided.Mutations = append(decided.Mutations, m)
			continue
		}
		if _, has := steps[m.Record]; !has {
			steps[m.Record], shown[m.Record] = len(decided.Mutations), map[string]record.Value{}
			decided.Mutations = append(decided.Mutations, record.Mutation{
				Op: record.OpTransition, Record: m.Record, Field: field, From: status, Value: record.Text(status),
			})
		}
		step := &decided.Mutations[steps[m.Record]]
		if step.Seen = withSeen(step.Seen, m.Seen...); len(m.Value) > 0 { // the next retry works out anew what to clear
			step.With = append(step.With, record.Pair{Field: m.Field, Value: m.Value})
		}
		if len(m.Base) > 0 {
			shown[m.Record][erasure.ShownPrefix+m.Field] = m.Base
			step.Base = record.Named(shown[m.Record])
		}
	}
	return &decided
}

// bindToRestatement makes a transition name its author's tentative restatement as seen, so that it waits if that is parked.
func bindToRestatement(d *desk.Desk, author record.ID, m *record.Mutation) {
	if m.Op != record.OpTransition || d.IsClientAction() {
		return
	}
	for _, e := range d.TentativeEdits(m.Record) {
		if e.Author == author && slices.ContainsFunc(e.Mutations, restatesDecision) {
			m.Seen = withSeen(m.Seen, e.ID)
		}
	}
}

// refuseOvertakenRestatement returns the reason to park a restated decision if somebody has decided otherwise meanwhile.
func refuseOvertakenRestatement(d *desk.Desk, state *record.State, e *record.Edit, mutations []record.Mutation) *record.Reason {
	for i := range mutations {
		m := &mutations[i]
		field, status, isRestated := restatedStatus(m)
		if !isRestated || m.Record != state.ID {
			continue
		}
		change := statusChange{
			StatusRules: d.StatusRules(state), state: state, edit: e, first: &record.Mutation{Field: field, Seen: m.Seen},
			from: status, to: status, current: state.Text(field),
		}
		isMissed := func(held record.Held) bool {
			return !slices.Contains(m.Seen, held.Edit) && held.Author != e.Author && held.Author != (record.ID{}) &&
				!held.Value.Equal(m.Value)
		}
		if change.current != status || slices.ContainsFunc(state.Fields[m.Field].Values, isMissed) ||
			change.Machine != nil && !change.missedNoDecision() && !change.hasSameValues() {
			return record.NewReason(workflow.NotAllowed, concurrentDecision, nil)
		}
	}
	return nil
}
