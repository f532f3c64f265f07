package service

import (
	"cmp"
	"slices"
	"strings"
	"time"

	"holdfast/backend/core/clock"
	"holdfast/backend/desk"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/sitemove"
	"holdfast/backend/engine/trait"
	"holdfast/backend/itsm/ticket"
	"holdfast/backend/service/metrics"
	"holdfast/backend/service/sla"
)

// addPolicyAndRating adds the name of a ticket's SLA policy and its satisfaction rating to its fact.
func addPolicyAndRating(d *desk.Desk, r record.Reader, state *record.State, f *metrics.Fact) {
	if promise := d.Rulebook().SLATargets; promise != nil {
		c := slaChoiceOf(r, state.Shown)
		_, versioned, _ := promise(state.Kind, c.level, c.priority)
		f.Keys[metrics.Policy] = versioned[:max(strings.LastIndex(versioned, " ("), 0)]
	}
	if rating, given := ticket.LatestRating(state); rating != nil {
		f.AddValue(metrics.Rated, given.When().Time(), rating.Mark)
		if rating.Recommend != nil {
			f.AddValue(metrics.Recommended, given.When().Time(), *rating.Recommend)
		}
	}
}

// outcomeOfStatus classifies a status as resolved, cancelled or, if it is not final, reopened.
func outcomeOfStatus(d *desk.Desk, kind, status string) metrics.Event {
	machine, known := d.Workflow(kind)
	switch {
	case !known || !desk.IsFinalPhase(machine.Phase(status)):
		return metrics.Reopened
	case status == "cancelled" || slices.Contains(machine.Required("", status), trait.FieldCancelReason):
		return metrics.Cancelled
	}
	return metrics.Resolved
}

// ticketTimeline returns a ticket's creation, responses, status changes and team handovers for reports.
func ticketTimeline(d *desk.Desk, state *record.State, history func() ([]record.Change, error)) (*metrics.TicketHistory, error) {
	channel := state.Text(ticket.FieldChannel)
	life := &metrics.TicketHistory{
		Created: state.Created.When().Time(), Alert: channel == "monitoring", Imported: state.Created.On != 0,
		FromConversation: slices.Contains(inPersonChannels, channel) && !wasAnsweredInPerson(state), Responses: responseTimes(state),
	}
	// An unedited ticket from a spreadsheet has no history beyond its fields. One from an event log has its steps in the work log.
	logged := len(state.Fields[trait.FieldWork].Items) > 0
	if logged || state.Changed.Edit != state.Created.Edit {
		rows, err := history()
		if err != nil {
			return nil, err
		}
		replayHistory(d, state, rows, life)
	}
	life.AddTransition(outcomeOfStatus(d, state.Kind, state.Text(trait.FieldStatus)), state.Origin(trait.FieldStatus).When().Time())
	// A spreadsheet gives the time of resolution, but not that of each transition.
	if end, resolvedAt := life.LastTransition(),
		cmp.Or(
			state.Time(trait.FieldResolvedAt), state.Time(trait.FieldClosedAt),
		); len(life.Transitions) == 1 && !logged && !resolvedAt.IsZero() {
		life.Transitions = nil
		life.AddTransition(end.To, resolvedAt)
	}
	if d.MergedInto(state) != (record.ID{}) {
		life.AddTransition(metrics.Cancelled, state.Origin(ticket.FieldMergedInto).When().Time())
	}
	return life, nil
}

// replayHistory adds the status changes and team handovers of a ticket's history to life, without those that were undone.
func replayHistory(d *desk.Desk, state *record.State, rows []record.Change, life *metrics.TicketHistory) {
	var team record.ID
	for _, row := range rows {
		undone := row.Action == desk.ActionUndo
		switch row.Field {
		case trait.FieldStatus:
			before := len(life.Transitions)
			life.AddTransition(outcomeOfStatus(d, state.Kind, row.To.AsText()), row.At.Time())
			if undone && before > 0 && len(life.Transitions) > before {
				life.Transitions = life.Transitions[:before-1]
			}
		case trait.FieldTeam:
			next := cmp.Or(row.To.AsRef(), team)
			if handed := team != (record.ID{}) && next != team; handed && undone && len(life.Reassignments) > 0 {
				life.Reassignments = life.Reassignments[:len(life.Reassignments)-1]
			} else if handed {
				life.Reassignments = append(life.Reassignments, row.At.Time())
			}
			team = next
		}
	}
	slices.SortFunc(life.Reassignments, time.Time.Compare)
}

// responseTimes returns when agents responded to the requester.
func responseTimes(state *record.State) (responses []time.Time) {
	if wasAnsweredInPerson(state) {
		responses = append(responses, state.Created.When().Time())
	}
	for _, event := range replyEvents(state) {
		if event.Type == sla.Answered {
			responses = append(responses, event.At)
		}
	}
	return responses
}

// ticketFact adds a ticket's status history, SLA results and rating to its fact. Archived and moved tickets do not count.
func ticketFact(c *desk.FactContext, f *metrics.Fact) error {
	if c.State.Archived || sitemove.MovedTo(c.State) != "" {
		return nil
	}
	life, err := ticketTimeline(c.Desk, c.State, c.History)
	if err != nil {
		return err
	}
	life.Clocks = clocksFrom(c.Desk, c.Reader, c.State, max(clock.At(c.Now), c.State.Changed.At).Time())
	life.AddPointsTo(f)
	addPolicyAndRating(c.Desk, c.Reader, c.State, f)
	return nil
}
