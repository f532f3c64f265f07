package desk

import (
	"slices"
	"time"

	"holdfast/backend/core/clock"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/engine/workflow"
	"holdfast/backend/service/sla"
)

// Actions of the system edits that become due on a date.
const (
	actionDateTransition = "on_day"  // a transition is taken because its date has come
	ActionRenew          = "prolong" // a contract is renewed automatically because nobody has given notice
)

// HasDateRules reports whether records of a kind change automatically on some date.
func (d *Desk) HasDateRules(kind string) bool {
	timer := d.RulesOf(kind).Timer
	machine, hasWorkflow := d.Workflow(kind)
	return timer != nil && len(timer.States) == 0 || hasWorkflow && slices.ContainsFunc(machine.States(), func(s workflow.State) bool {
		return slices.ContainsFunc(machine.Next(s.Key), isDateTransition)
	})
}

// isDateTransition reports whether a transition is taken automatically on or after the date in one of the record's fields.
func isDateTransition(step workflow.Transition) bool {
	return step.TakenOn != "" || step.TakenAfter != ""
}

// dateTransitionEdit returns the system edit that takes a transition whose date has come and whose required fields are filled in. If none
// is due, next is when one will be if the record does not change, or zero. Archived records and those with conflicting statuses take none.
func (d *Desk) dateTransitionEdit(state *record.State, now time.Time) (draft record.Draft, due bool, next clock.Stamp) {
	machine, hasWorkflow := d.Workflow(state.Kind)
	status := state.Fields[trait.FieldStatus]
	if !hasWorkflow || state.Archived || len(status.Values) != 1 || !d.Kinds().Has(state.Kind, trait.HasWorkflow) {
		return record.Draft{}, false, 0
	}
	from := status.Values[0].Value.AsText()
	for _, step := range machine.Next(from) {
		at := d.transitionDate(state, step)
		if at.IsZero() || len(d.FieldsLacking(machine, state, from, step.To)) > 0 {
			continue
		}
		if at.After(now) {
			next = earlierNonZero(next, clock.At(at))
			continue
		}
		m := record.Mutation{Op: record.OpTransition, Record: state.ID, Field: trait.FieldStatus, From: from, Value: record.Text(step.To)}
		state.FillSeen(&m)
		return record.Draft{Space: state.Space, Action: actionDateTransition, Mutations: []record.Mutation{m}}, true, 0
	}
	return record.Draft{}, false, next
}

// transitionDate returns the midnight, in the site's time zone, at which a transition is taken automatically, or the zero time.
func (d *Desk) transitionDate(state *record.State, step workflow.Transition) time.Time {
	field, later := step.TakenOn, 0
	if field == "" {
		field, later = step.TakenAfter, 1
	}
	value := state.Shown(field)
	if !isDateTransition(step) || len(value) == 0 {
		return time.Time{}
	}
	zone := d.ZoneOf(state.Space)
	return sla.DateFromStored(value.AsInstant().Time(), zone).Add(later).Midnight(zone)
}

// isDateTransitionObsolete reports whether the date transition that e proposes is no longer due, because it was taken or its date was
// changed. It checks at the edit's time or, if that is earlier, at received, when the leader received the edit.
func (d *Desk) isDateTransitionObsolete(state *record.State, e *record.Edit, received clock.Stamp) bool {
	pending, due, _ := d.dateTransitionEdit(state, min(e.Time, received).Time())
	return !due || !pending.Mutations[0].Value.Equal(e.Mutations[0].Value)
}
