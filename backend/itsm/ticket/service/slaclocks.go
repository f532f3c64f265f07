package service

import (
	"time"

	"holdfast/backend/core/clock"
	"holdfast/backend/desk"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/engine/workflow"
	"holdfast/backend/itsm/catalog"
	"holdfast/backend/itsm/ticket"
	"holdfast/backend/service/metrics"
	"holdfast/backend/service/sla"
)

// Clocks gives a ticket's service-level clocks at an instant, from the phases, replies and times that the record itself holds.
func Clocks(d *desk.Desk, state *record.State, now time.Time) []sla.Clock {
	return clocksBy(d, d.Views(), state, now)
}

func clocksBy(d *desk.Desk, r record.Reader, state *record.State, now time.Time) []sla.Clock {
	events := slaEvents(d, r, state)
	if events == nil {
		return nil
	}
	clocks, err := sla.Evaluate(events, now)
	if err != nil {
		return nil // a target beyond a hundred years: there is nothing to show
	}
	return clocks
}

// NextDue gives when the next clock of a ticket runs out; zero when none runs.
func NextDue(d *desk.Desk, state *record.State) clock.Stamp {
	if phase := d.Phase(state.Kind, state.Shown(trait.FieldStatus).AsText()); phase != string(workflow.Open) {
		return 0
	}
	due, err := sla.NextDue(slaEvents(d, d.Views(), state), state.Changed.At.Time())
	if err != nil || due.IsZero() {
		return 0 // a target beyond a hundred years: there is nothing to show
	}
	return clock.At(due)
}

// slaEvents tells a ticket's life as the clocks hear it; nil when nothing was promised.
func slaEvents(d *desk.Desk, r record.Reader, state *record.State) []sla.Event {
	if !d.Kinds().Has(state.Kind, trait.Promised) || d.Rulebook().Promise == nil || d.IsWorkedOnElsewhere(r, state) {
		return nil
	}
	events, promised := promises(d, r, state)
	if !promised {
		return nil
	}
	events = append(events, finishedBefore(d, state)...)
	before := workflow.Open
	for _, item := range state.Fields[trait.FieldPhases].Items {
		phase := workflow.Phase(item.Value.AsNamed()[trait.ItemText].AsText())
		for _, what := range happenings(before, phase) {
			events = append(events, sla.Event{At: item.When().Time(), Tie: item.Edit.String(), What: what})
		}
		before = phase
	}
	if isCancelled(d, state) {
		markCancelled(events)
	}
	return append(events, conversationOf(state)...)
}

func isCancelled(d *desk.Desk, state *record.State) bool {
	return outcomeOfStatus(d, state.Kind, state.Text(trait.FieldStatus)) == metrics.Cancelled
}

// markCancelled turns the last ending of a ticket into a cancellation. A ticket records only its phases, and those do not tell closing
// from cancelling.
func markCancelled(events []sla.Event) {
	for i := len(events) - 1; i >= 0 && events[i].What != sla.Reopened; i-- {
		if events[i].What == sla.Done {
			events[i].What = sla.Withdrawn
		}
	}
}

// conversationOf tells who asked and who answered.
func conversationOf(state *record.State) (events []sla.Event) {
	replies := state.Fields[trait.FieldReplies].Items
	unsaid := trait.TakenBack(replies)
	for _, item := range replies {
		if _, doesNotCount := unsaid[item.ID]; doesNotCount || item.Author == (record.ID{}) { // what the system says by itself answers nobody
			continue
		}
		what := sla.Answered
		if item.Author == state.Shown(trait.FieldCaller).AsRef() || item.Value.AsNamed()[trait.ItemOutside].AsFlag() {
			what = sla.Asked
		}
		events = append(events, sla.Event{At: item.When().Time(), Tie: item.Edit.String(), What: what})
	}
	return events
}

// finishedBefore tells of a ticket that came finished from another tool that it was done, and answered by then: what was said there is seldom known here. Some
// came without their phases.
func finishedBefore(d *desk.Desk, state *record.State) []sla.Event {
	status := state.Fields[trait.FieldStatus].Values
	arrived := func(o *record.Origin) bool { return o.Edit == state.Created.Edit || o.On != 0 } // at first, or as an import told later
	var done clock.Stamp
	for _, item := range state.Fields[trait.FieldPhases].Items {
		if phase := item.Value.AsNamed()[trait.ItemText].AsText(); arrived(&item.Origin) && desk.IsFinalPhaseName(phase) && done == 0 {
			done = item.When()
		}
	}
	if done == 0 && len(status) == 1 && arrived(&status[0].Origin) && desk.IsFinalPhaseName(d.PhaseOf(state)) {
		done = status[0].When()
		for _, field := range []string{trait.FieldClosedAt, trait.FieldResolvedAt} {
			if at := state.Shown(field).AsInstant(); at != 0 {
				done = at
			}
		}
	}
	if done == 0 {
		return nil
	}
	done = max(done, state.Created.When())       // some sources say that a ticket was done before it was made
	tie := state.Created.Edit.String() + " done" // after it was created, where both are of one instant
	if isCancelled(d, state) {
		return []sla.Event{{At: done.Time(), Tie: tie, What: sla.Done}}
	}
	return []sla.Event{{At: done.Time(), Tie: tie, What: sla.Answered}, {At: done.Time(), Tie: tie, What: sla.Done}}
}

// serviceLevel names the policy that was agreed for the ticket, or else that of its service, or "".
func serviceLevel(r record.Reader, value func(field string) record.Value) string {
	if agreed := value(ticket.FieldAgreedLevel).AsText(); agreed != "" {
		return agreed
	}
	id := value(trait.FieldService).AsRef()
	if id == (record.ID{}) {
		return ""
	}
	service, err := r.Committed(id)
	if err != nil || service == nil {
		return ""
	}
	return service.Shown(catalog.FieldSLA).AsText()
}

// happenings tells what a change of phase means to the clocks. A hold ends with its phase, whichever phase follows.
func happenings(from, to workflow.Phase) (all []sla.Happening) {
	switch {
	case from != workflow.Paused && to == workflow.Paused:
		all = append(all, sla.Held)
	case from == workflow.Paused && to != workflow.Paused:
		all = append(all, sla.Resumed)
	}
	switch {
	case !desk.IsFinalPhase(from) && desk.IsFinalPhase(to):
		all = append(all, sla.Done)
	case desk.IsFinalPhase(from) && !desk.IsFinalPhase(to):
		all = append(all, sla.Reopened)
	}
	return all
}
