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

// ActionQuiet is the action of the system's edits that note which rules have something to do because nobody has touched a record for long enough.
const ActionQuiet = "quiet"

// WaitsForQuiet reports whether some rule looks at records that nobody touches.
func (r *Rulebook) WaitsForQuiet() bool {
	return slices.ContainsFunc(r.Automation, func(rule automation.Rule) bool { return slices.Contains(rule.On, automation.Quiet) })
}

// Quiet gives the system's edit that notes the rules whose time has come on a record that no person has touched since, each once until somebody does; nil: there
// are none. next is when that of the next one comes; zero: none does.
func (d Automation) Quiet(r record.Reader, state *record.State, now time.Time) (draft *record.Draft, next clock.Stamp) {
	kind, defined := d.Kinds().Kind(state.Kind)
	if !defined || !kind.Has(trait.Staged) || state.Archived || sitemove.MovedTo(state) != "" || d.PhaseOf(state) == string(workflow.Closed) {
		return nil, 0
	}
	moment := &automation.Moment{Quiet: true, Value: func(field string) []record.Value { return valuesIn(state, field) }}
	touched := touchedLast(state)
	rules := d.Rulebook().Automation
	var notes []record.Mutation
	for i := range rules {
		rule := &rules[i]
		if !rule.Fires(kind, moment, d.RefersByID(r, rule.Do.File)) || !slices.Contains(rule.On, automation.Quiet) {
			continue
		}
		run := automation.RunOf(rule, state.ID, "quiet "+touched.Edit.String(), nil)
		entry := run.Entry(state.ID)
		if HasAllEntries(state, []record.Mutation{entry}) {
			continue
		}
		deadline, err := sla.Due(rule.Calendar, touched.When().Time(), rule.After, nil)
		if err != nil {
			continue // beyond a hundred years
		}
		if at := clock.At(deadline.Due); at > clock.At(now) {
			next = sooner(next, at)
			continue
		}
		notes = append(notes, entry)
	}
	if len(notes) == 0 {
		return nil, next
	}
	made := SystemDraft(state.Space, ActionQuiet, notes)
	return &made, next
}

// sooner gives the earlier of two instants, of which zero is none.
func sooner(a, b clock.Stamp) clock.Stamp {
	if a == 0 || b != 0 && b < a {
		return b
	}
	return a
}

// touchedLast gives the newest edit of a person on a record.
func touchedLast(state *record.State) record.Origin {
	last := state.Created
	look := func(o record.Origin) {
		if o.Author != (record.ID{}) && o.When() > last.When() {
			last = o
		}
	}
	look(state.Changed)
	for name := range state.Fields {
		field := state.Fields[name]
		for i := range field.Values {
			look(field.Values[i].Origin)
		}
		for i := range field.Items {
			look(field.Items[i].Origin)
		}
	}
	return last
}

// stirred reports whether an edit would note that a record was quiet although it is noted already, or somebody has touched it since.
func (d *Decider) stirred(r record.Reader, state *record.State, e *record.Edit, received clock.Stamp) bool {
	owed, _ := d.desk.Automation().Quiet(r, state, min(e.Time, received).Time())
	return owed == nil || !slices.EqualFunc(owed.Mutations, e.Mutations, func(a, b record.Mutation) bool { return a.Item == b.Item })
}
