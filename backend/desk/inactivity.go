package desk

import (
	"slices"
	"time"

	"holdfast/backend/core/clock"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/sitemove"
	"holdfast/backend/engine/trait"
	"holdfast/backend/engine/workflow"
	"holdfast/backend/service/automation"
	"holdfast/backend/service/sla"
)

// actionInactivity is the action of the system edits that trigger automation rules because nobody has edited a record for long enough.
const actionInactivity = "quiet"

// HasInactivityRules reports whether any automation rule is triggered by inactivity.
func (r *Rulebook) HasInactivityRules() bool {
	return slices.ContainsFunc(r.Automation, func(rule automation.Rule) bool { return slices.Contains(rule.On, automation.Quiet) })
}

// inactivityEdit returns the system edit that triggers the rules whose period of inactivity has passed on a record, or nil. Each is
// triggered once until a person edits the record again, and never on a closed, archived or moved record. next is when the next rule is due,
// or zero.
func (d *Desk) inactivityEdit(r record.Reader, state *record.State, now time.Time) (draft *record.Draft, next clock.Stamp) {
	kind, defined := d.Kinds().Kind(state.Kind)
	if !defined || !kind.Has(trait.HasWorkflow) || state.Archived || sitemove.MovedTo(state) != "" ||
		d.PhaseOf(state) == string(workflow.Closed) {
		return nil, 0
	}
	moment := &automation.Moment{Inactive: true, Value: func(field string) []record.Value { return ValuesIn(state, field) }}
	lastEdit := lastEditByPerson(state)
	rules := d.Rulebook().Automation
	var runs []record.Mutation
	for i := range rules {
		rule := &rules[i]
		if !slices.Contains(rule.On, automation.Quiet) ||
			!WithCurrentNames(d, rule, kind, state).Fires(kind, moment, d.RefersByID(r, rule.Do.File)) {
			continue
		}
		run := automation.NewRun(rule, state.ID, "quiet "+lastEdit.Edit.String(), nil)
		entry := run.Mutation(state.ID)
		if HasAllEntries(state, []record.Mutation{entry}) {
			continue
		}
		deadline, err := sla.Due(rule.Calendar, max(lastEdit.When(), d.hooks.lastActivity(state)).Time(), rule.After, nil)
		if err != nil {
			continue // more than a hundred years away
		}
		if at := clock.At(deadline.Due); at > clock.At(now) {
			next = earlierNonZero(next, at)
			continue
		}
		runs = append(runs, entry)
	}
	if len(runs) == 0 {
		return nil, next
	}
	proposed := SystemDraft(state.Space, actionInactivity, runs)
	return &proposed, next
}

// lastEditByPerson returns the origin of the latest edit that a person made on a record, or else that of its creation. Entries in
// the alert log do not count, because an emergency sender writes them in its person's name.
func lastEditByPerson(state *record.State) record.Origin {
	last, logged := state.Created, map[record.EditID]bool{}
	for _, item := range state.Fields[trait.FieldAlertLog].Items {
		logged[item.Edit] = true
	}
	consider := func(o record.Origin) {
		if o.Author != (record.ID{}) && o.When() > last.When() && !logged[o.Edit] {
			last = o
		}
	}
	consider(state.Changed)
	for name := range state.Fields {
		field := state.Fields[name]
		for i := range field.Values {
			consider(field.Values[i].Origin)
		}
		for i := range field.Items {
			consider(field.Items[i].Origin)
		}
	}
	return last
}

// isInactivityEditObsolete reports whether a proposed edit no longer triggers exactly the inactivity rules that are due, for example
// because they were already triggered or a person has edited the record since. It judges at the edit's time, or at received if earlier.
func (d *Desk) isInactivityEditObsolete(r record.Reader, state *record.State, e *record.Edit, received clock.Stamp) bool {
	pending, _ := d.inactivityEdit(r, state, min(e.Time, received).Time())
	return pending == nil || !slices.EqualFunc(pending.Mutations, e.Mutations, func(a, b record.Mutation) bool { return a.Item == b.Item })
}
