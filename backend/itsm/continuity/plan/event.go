package plan

import (
	"cmp"
	"slices"
	"time"

	"holdfast/backend/engine/attachment"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/itsm/continuity/bia"
)

// usualTakeUp holds where a plan says nothing.
const usualTakeUp = 15 * time.Minute

// Event is a plan that is carried out. People who are cut off from each other each start it, so it may consist of several records.
type Event struct {
	Records  []*record.State // the first to be made first
	Start    time.Time       // of the outage
	Declared time.Time       // when somebody started the plan
	Ended    time.Time       // zero: it runs
	LastCopy time.Time
	TakeUp   time.Duration
	RTO      int // in minutes; 0: there is none
	Steps    []Step
	Services map[record.ID]bia.Objective
	Ticks    []Tick // oldest first
}

// Together sorts the records of a plan's events, oldest first, into events: one that was started while another of the same occasion ran belongs to that.
func Together(states []*record.State) (events [][]*record.State) {
	for _, state := range states {
		at := slices.IndexFunc(events, func(event []*record.State) bool {
			first := max(slices.IndexFunc(event, isMeant), 0)
			ended := EndOf(event[first : first+1])
			return event[0].Shown(FieldOccasion).Equal(state.Shown(FieldOccasion)) && (ended.IsZero() || state.Created.When().Time().Before(ended))
		})
		if at < 0 {
			events = append(events, []*record.State{state})
		} else {
			events[at] = append(events[at], state)
		}
	}
	return events
}

// isMeant reports whether nobody has called a record of an event off.
func isMeant(state *record.State) bool { return state.Shown(trait.FieldStatus).AsText() != Cancelled }

// CalledOff reports whether all records of an event were.
func CalledOff(states []*record.State) bool { return !slices.ContainsFunc(states, isMeant) }

// EndOf gives when the last of an event's records ended; zero: one of them runs.
func EndOf(states []*record.State) (ended time.Time) {
	for _, state := range states {
		status := state.Fields[trait.FieldStatus].Values
		if len(status) == 0 || status[0].Value.AsText() == Active {
			return time.Time{}
		}
		at := status[0].When().Time()
		if status[0].Value.AsText() == Closed {
			at = cmp.Or(state.Time(trait.FieldResolvedAt), at)
		}
		ended = later(ended, at)
	}
	return ended
}

// RecordsOf gives all records of the event that one belongs to.
func RecordsOf(records Records, state *record.State) []*record.State {
	for _, event := range Together(records.Naming(KindEvent, FieldPlan, state.Shown(FieldPlan).AsRef())) {
		if slices.ContainsFunc(event, func(one *record.State) bool { return one.ID == state.ID }) {
			return event
		}
	}
	return []*record.State{state}
}

// EventOf reads the records of one event. Where they were started from different versions of the plan, it has the steps of all.
func EventOf(states []*record.State) *Event {
	first := states[0]
	e := &Event{
		Records: states, Declared: first.Created.When().Time(), Ended: EndOf(states), RTO: boundedMinutes(first.Shown(bia.FieldRTO)),
		TakeUp: cmp.Or(time.Duration(boundedMinutes(first.Shown(FieldTakeUpMinutes)))*time.Minute, usualTakeUp), Services: map[record.ID]bia.Objective{},
	}
	e.Start = e.Declared
	known := map[string]bool{}
	for _, state := range states {
		if start := state.Time(trait.FieldStart); !start.IsZero() && start.Before(e.Start) {
			e.Start = start
		}
		e.LastCopy = cmp.Or(e.LastCopy, state.Time(FieldLastCopy))
		for _, step := range courseOf(state) {
			if !known[step.Key] {
				known[step.Key] = true
				e.Steps = append(e.Steps, step)
			}
		}
		for _, item := range state.Fields[FieldObjectives].Items {
			service, objective := objectiveIn(item.Value)
			e.Services[service] = cmp.Or(e.Services[service], objective)
		}
		for _, item := range state.Fields[FieldTicks].Items {
			e.Ticks = append(e.Ticks, tickIn(item))
		}
	}
	slices.SortStableFunc(e.Ticks, func(a, b Tick) int { return a.At.Compare(b.At) })
	return e
}

// standingTicks gives by step what was said of its progress and not taken back.
func (e *Event) standingTicks() map[string][]Tick {
	undone := map[record.ID]bool{}
	for _, tick := range e.Ticks {
		for _, id := range tick.Undoes {
			undone[id] = true
		}
	}
	standing := map[string][]Tick{}
	for _, tick := range e.Ticks {
		if !undone[tick.ID] && (tick.What == Begun || tick.What == Done || tick.What == Skipped) {
			standing[tick.Step] = append(standing[tick.Step], tick)
		}
	}
	return standing
}

// Complete checks a new tick, and has one that reopens a step name what it takes back: what others did unseen stands. It gives why it is refused, or "".
func (e *Event) Complete(tick *Tick, now time.Time) string {
	at := slices.IndexFunc(e.Steps, func(s Step) bool { return s.Key == tick.Step })
	switch {
	case !tick.At.IsZero() && (tick.At.Before(e.Start.Truncate(time.Minute)) || tick.At.After(now)):
		return "This time lies before the start of the event, or has not come yet. Correct it, or the start."
	case tick.What == Noted && tick.Text == "":
		return "Write down what happened."
	case at < 0 && (tick.Step != "" || tick.What != Noted):
		return "This event has no such step."
	case tick.What != Done || len(e.Steps[at].Answers) == 0:
		tick.Answer = ""
	case !slices.Contains(e.Steps[at].Answers, tick.Answer):
		return "This step is a decision. Choose one of its answers."
	}
	if tick.What == Reopened {
		for _, seen := range e.standingTicks()[tick.Step] {
			tick.Undoes = append(tick.Undoes, seen.ID)
		}
	}
	return ""
}

// TakesPart reports whether a mutation only adds to the timeline of an event, which everybody in the room may.
func TakesPart(kind string, m *record.Mutation) bool {
	return kind == KindEvent && m.Op == record.OpAppend && (m.Field == FieldTicks || m.Field == attachment.Field)
}

// RTO gives within how many minutes a plan is to be through: its own objective, or else the longest of its services. 0: there is none.
func RTO(plan *record.State, services []record.ID, objectives map[record.ID]bia.Objective) int {
	longest := 0
	for _, service := range services {
		longest = max(longest, objectives[service].RTO)
	}
	return cmp.Or(boundedMinutes(plan.Shown(bia.FieldRTO)), longest)
}
