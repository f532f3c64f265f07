package desk

import (
	"slices"
	"time"

	"holdfast/backend/core/clock"
	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/engine/workflow"
	"holdfast/backend/service/sla"
)

// Actions of the system's edits that follow the calendar.
const (
	ActionOnDay   = "on_day"  // a step is taken because its day has come
	ActionProlong = "prolong" // a record goes on because nobody has ended it
)

// GoesByDays reports whether records of a kind change by themselves once some day has come.
func (d Timers) GoesByDays(kind string) bool {
	timer := d.RulesOf(kind).Timer
	machine, alive := d.Machine(kind)
	return timer != nil && len(timer.States) == 0 || alive && slices.ContainsFunc(machine.States(), func(s workflow.State) bool {
		return slices.ContainsFunc(machine.Next(s.Key), ofDay)
	})
}

func ofDay(step workflow.Transition) bool { return step.TakenOn != "" || step.TakenAfter != "" }

// OnDay gives the system's edit that takes the step whose day has come; next is when the next one is due if nothing changes, zero: never.
func (d Timers) OnDay(state *record.State, now time.Time) (draft record.Draft, due bool, next clock.Stamp) {
	machine, alive := d.Machine(state.Kind)
	status := state.Fields[trait.FieldStatus]
	if !alive || state.Archived || len(status.Values) != 1 || !d.Kinds().Has(state.Kind, trait.Staged) {
		return record.Draft{}, false, 0
	}
	from := status.Values[0].Value.AsText()
	for _, step := range machine.Next(from) {
		at := d.dayOf(state, step)
		if at.IsZero() || len(machine.Missing(from, step.To, func(field string) bool { return len(state.Shown(field)) > 0 })) > 0 {
			continue
		}
		if at.After(now) {
			next = sooner(next, clock.At(at))
			continue
		}
		m := record.Mutation{Op: record.OpTransition, Record: state.ID, Field: trait.FieldStatus, From: from, Value: record.Text(step.To)}
		state.Complete(&m)
		return record.Draft{Space: state.Space, Action: ActionOnDay, Mutations: []record.Mutation{m}}, true, 0
	}
	return record.Draft{}, false, next
}

// dayOf gives when a step is due by itself; zero: never.
func (d Timers) dayOf(state *record.State, step workflow.Transition) time.Time {
	field, later := step.TakenOn, 0
	if field == "" {
		field, later = step.TakenAfter, 1
	}
	value := state.Shown(field)
	if !ofDay(step) || len(value) == 0 {
		return time.Time{}
	}
	zone := d.ZoneOf(state.Space)
	return sla.DateMeant(value.AsInstant().Time(), zone).Add(later).Midnight(zone)
}

func StampOf(at time.Time) clock.Stamp {
	if at.IsZero() {
		return 0
	}
	return clock.At(at)
}

// notToday reports whether a step that was proposed for its day is not due any more, because it was taken or the day was changed.
func (d *Decider) notToday(state *record.State, e *record.Edit, received clock.Stamp) bool {
	owed, due, _ := d.desk.Timers().OnDay(state, min(e.Time, received).Time())
	return !due || !owed.Mutations[0].Value.Equal(e.Mutations[0].Value)
}

// ZoneOf returns the time zone in which the leader decides about a space: that of its site, or UTC if the site has none.
func (d *Desk) ZoneOf(space record.Space) *time.Location {
	zone, _ := d.SiteZone(space.Site())
	return zone
}

// SiteZone returns the time zone of the site with that code. If the site has none, it returns UTC and false.
func (d *Desk) SiteZone(code string) (zone *time.Location, set bool) {
	if code == "" {
		return time.UTC, false
	}
	for _, id := range d.Having(identity.Site, nil) {
		site, err := d.store.View(id)
		if err != nil || site == nil || site.Shown(identity.FieldCode).AsText() != code {
			continue
		}
		if zone, err := sla.ZoneNamed(site.Shown(identity.FieldZone).AsText()); err == nil {
			return zone, true
		}
	}
	return time.UTC, false
}
