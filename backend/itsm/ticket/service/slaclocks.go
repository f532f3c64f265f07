package service

import (
	"cmp"
	"time"

	"holdfast/backend/core/clock"
	"holdfast/backend/core/i18n"
	"holdfast/backend/desk"
	"holdfast/backend/desk/lineage"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/engine/workflow"
	"holdfast/backend/itsm/catalog"
	"holdfast/backend/itsm/ticket"
	"holdfast/backend/service/metrics"
	"holdfast/backend/service/sla"
)

// Clocks returns a ticket's SLA clocks at an instant, computed from the phases, replies and times that the record itself holds.
func Clocks(d *desk.Desk, state *record.State, now time.Time) []sla.Clock {
	return clocksFrom(d, d.Views(), state, now)
}

// clocksFrom returns a ticket's SLA clocks at now, reading referenced records from r. It returns nil if no SLA applies, the ticket was
// merged or moved to another site, or the clocks cannot be computed.
func clocksFrom(d *desk.Desk, r record.Reader, state *record.State, now time.Time) []sla.Clock {
	events := slaEvents(d, r, state)
	if events == nil {
		return nil
	}
	clocks, err := sla.Evaluate(events, now)
	if err != nil {
		return nil // a target more than a hundred years away is not shown
	}
	return clocks
}

// NextDue returns when the next SLA clock of a ticket expires, or zero if none is running.
func NextDue(d *desk.Desk, state *record.State) clock.Stamp {
	if phase := d.Phase(state.Kind, state.Shown(trait.FieldStatus).AsText()); phase != string(workflow.Open) {
		return 0
	}
	due, err := sla.NextDue(slaEvents(d, d.Views(), state), state.Changed.At.Time())
	if err != nil || due.IsZero() {
		return 0 // a target more than a hundred years away is not shown
	}
	return clock.At(due)
}

// slaEvents returns a ticket's history as input for the SLA clocks. It returns nil if no SLA ever applied, or if the ticket was merged
// into another one or moved to another site.
func slaEvents(d *desk.Desk, r record.Reader, state *record.State) []sla.Event {
	if !d.Kinds().Has(state.Kind, trait.HasSLA) || d.Rulebook().SLATargets == nil || d.IsWorkedOnElsewhere(r, state) {
		return nil
	}
	state = lineage.Whole(r, state)
	events, hasSLA := targetEvents(d, r, state)
	if !hasSLA {
		return nil
	}
	events = append(events, importedCompletionEvents(d, state)...)
	events = append(events, phaseEvents(d, state)...)
	if isCancelled(d, state) {
		markCancelled(events)
	}
	return append(events, replyEvents(state)...)
}

// phaseEvents returns the SLA events of a ticket's changes of phase.
func phaseEvents(d *desk.Desk, state *record.State) (events []sla.Event) {
	before, previous := workflow.Open, sla.Event{At: state.Created.When().Time(), Tie: state.Created.Edit.String()}
	for _, change := range desk.PhaseChanges(d, state) {
		event := sla.Event{At: change.When().Time(), Tie: change.Edit.String()}
		if event.At.Equal(previous.At) && event.Tie <= previous.Tie {
			event.Tie = previous.Tie + " +" // within one millisecond, edit ids say nothing about the order
		}
		for _, event.Type = range phaseChangeEvents(before, change.Phase) {
			events = append(events, event)
		}
		before, previous = change.Phase, event
	}
	return events
}

// isCancelled reports whether a record's current status counts as a cancellation.
func isCancelled(d *desk.Desk, state *record.State) bool {
	return outcomeOfStatus(d, state.Kind, state.Text(trait.FieldStatus)) == metrics.Cancelled
}

// markCancelled changes, in place, the sla.Done events since the last reopening to sla.Withdrawn. A ticket records only its phases, and
// those do not distinguish closing from cancelling.
func markCancelled(events []sla.Event) {
	for i := len(events) - 1; i >= 0 && events[i].Type != sla.Reopened; i-- {
		if events[i].Type == sla.Done {
			events[i].Type = sla.Withdrawn
		}
	}
}

// replyEvents returns an SLA event for each reply: a question if it is from the requester or another external person, and otherwise an
// agent's response. Retracted and automatic replies do not count.
func replyEvents(state *record.State) (events []sla.Event) {
	replies := state.Fields[trait.FieldReplies].Items
	retracted := trait.Retracted(replies)
	for _, item := range replies {
		if _, doesNotCount := retracted[item.ID]; doesNotCount || item.Author == (record.ID{}) { // an automatic reply is no response
			continue
		}
		what := sla.Answered
		if item.Author == state.Shown(trait.FieldCaller).AsRef() || item.Value.AsNamed()[trait.ItemExternal].AsFlag() {
			what = sla.CustomerWrote
		}
		events = append(events, sla.Event{At: item.When().Time(), Tie: item.Edit.String(), Type: what})
	}
	return events
}

// importedCompletionEvents returns the SLA events that end the clocks of a ticket that was imported already finished, or nil for any other
// ticket. The time comes from its phase history, or else its resolution, closing or status time, and is never before its creation. Unless
// it was cancelled, the ticket also counts as answered by then, because replies are seldom imported.
func importedCompletionEvents(d *desk.Desk, state *record.State) []sla.Event {
	status := state.Fields[trait.FieldStatus].Values
	isImported := func(o *record.Origin) bool {
		if o.Edit == state.Created.Edit && state.Shown(ticket.FieldNative).AsFlag() { // that edit restored the ticket's whole life
			return o.When() == state.Created.When()
		}
		return o.Edit == state.Created.Edit || o.On != 0 // set on creation, or by a later import
	}
	var done clock.Stamp
	for _, item := range state.Fields[trait.FieldPhases].Items {
		if phase := item.Value.AsNamed()[trait.ItemText].AsText(); isImported(&item.Origin) && desk.IsFinalPhaseName(phase) && done == 0 {
			done = item.When()
		}
	}
	if done == 0 && len(status) == 1 && isImported(&status[0].Origin) && d.IsFinished(state) {
		done = cmp.Or(state.Shown(trait.FieldResolvedAt).AsInstant(), state.Shown(trait.FieldClosedAt).AsInstant(), status[0].When())
	}
	if done == 0 {
		return nil
	}
	done = max(done, state.Created.When())       // some sources say that a ticket was finished before it was created
	tie := state.Created.Edit.String() + " done" // sorts after the creation if both have the same time
	if isCancelled(d, state) {
		return []sla.Event{{At: done.Time(), Tie: tie, Type: sla.Done}}
	}
	return []sla.Event{{At: done.Time(), Tie: tie, Type: sla.Answered}, {At: done.Time(), Tie: tie, Type: sla.Done}}
}

// slaNameOf returns the name of the SLA that is set on the ticket, or else that of its service, or "".
func slaNameOf(r record.Reader, value func(field string) record.Value) string {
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

// phaseChangeEvents returns what a change of phase means for the SLA clocks. A hold ends with its phase, whichever phase follows.
func phaseChangeEvents(from, to workflow.Phase) (all []sla.EventType) {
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

// ClockLabels maps each SLA clock to its label.
var ClockLabels = map[string]i18n.Text{
	"first_response": i18n.T("ticket.slaFirstResponse", "First response"), "next_update": i18n.T("ticket.slaNextUpdate", "Next update"),
	"resolution": i18n.T("ticket.slaResolution", "Resolution"), "approval": i18n.T("ticket.slaApproval", "Approval"),
}
