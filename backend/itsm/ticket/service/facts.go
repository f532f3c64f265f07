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
	"holdfast/backend/itsm/people/paging"
	"holdfast/backend/itsm/ticket"
	"holdfast/backend/service/metrics"
	"holdfast/backend/service/sla"
)

// addPolicyAndRating adds the name of a ticket's SLA policy and its satisfaction rating to its fact.
func addPolicyAndRating(d *desk.Desk, r record.Reader, state *record.State, f *metrics.Fact) {
	if d.Rulebook().SLATargets != nil {
		_, versioned, _ := targetsAtSite(d, d.Rulebook(), state, state.Kind, slaChoiceOf(r, state.Shown))
		f.Keys[metrics.Policy] = versioned[:max(strings.LastIndex(versioned, " ("), 0)]
	}
	if rating, origin := ticket.LatestRating(state); rating != nil {
		f.AddValue(metrics.Rated, origin.When().Time(), rating.Mark)
		if rating.Recommend != nil {
			f.AddValue(metrics.Recommended, origin.When().Time(), *rating.Recommend)
		}
	}
}

// outcomeOfStatus classifies a status as resolved, cancelled (which includes rejected) or, if it is not final, reopened.
func outcomeOfStatus(d *desk.Desk, kind, status string) metrics.Event {
	machine, known := d.Workflow(kind)
	switch {
	case !known || !desk.IsFinalPhase(machine.Phase(status)):
		return metrics.Reopened
	case status == "cancelled" || slices.Contains(machine.Required("", status), trait.FieldCancelReason), isRejection(d, kind, status):
		return metrics.Cancelled
	}
	return metrics.Resolved
}

// isRejection reports whether a status says that a ticket's approval was refused.
func isRejection(d *desk.Desk, kind, status string) bool {
	machine, known := d.Workflow(kind)
	return known && (status == "rejected" || slices.Contains(machine.Required("", status), trait.FieldRejectReason))
}

// ticketTimeline returns a ticket's creation, responses, status changes and team handovers for reports. An open ticket that was merged
// into another one counts as cancelled at the time of the merge. history loads the ticket's edit history, and is called only if needed.
func ticketTimeline(d *desk.Desk, state *record.State, history func() ([]record.Change, error)) (*metrics.TicketHistory, error) {
	channel := state.Text(ticket.FieldChannel)
	timeline := &metrics.TicketHistory{
		Created: state.Created.When().Time(), Alert: channel == "monitoring", Imported: !ticket.IsNative(state),
		FromConversation: slices.Contains(inPersonChannels, channel) && !wasAnsweredInPerson(state), Responses: responseTimes(state),
	}
	// An unedited ticket has no history beyond its fields, unless an event log or a full export brought its steps.
	logged, replayed := len(state.Fields[trait.FieldWork].Items) > 0, false
	if logged || state.Changed.Edit != state.Created.Edit || wasHandledBeforeImport(state) {
		rows, err := history()
		if err != nil {
			return nil, err
		}
		replayHistory(d, state, rows, timeline)
		replayed = slices.ContainsFunc(rows, func(row record.Change) bool {
			return row.Edit == state.Created.Edit && row.Field == trait.FieldStatus && len(row.From) > 0 &&
				outcomeOfStatus(d, state.Kind, row.From.AsText()) == metrics.Reopened
		})
		timeline.FirstAction = firstAction(state, rows, logged || replayed)
	}
	timeline.LacksSteps = timeline.Imported && !logged && !replayed
	timeline.AddTransition(outcomeOfStatus(d, state.Kind, state.Text(trait.FieldStatus)), state.Origin(trait.FieldStatus).When().Time())
	// A spreadsheet, or an export without history, gives the time of resolution, but not that of each transition.
	end, resolvedAt := timeline.LastTransition(), cmp.Or(state.Time(trait.FieldResolvedAt), state.Time(trait.FieldClosedAt))
	if len(timeline.Transitions) == 1 && (!logged || timeline.Imported && !replayed) && !resolvedAt.IsZero() {
		timeline.Transitions = nil
		timeline.AddTransition(end.To, resolvedAt)
	}
	if d.MergedInto(state) != (record.ID{}) {
		timeline.AddTransition(metrics.Cancelled, state.Origin(ticket.FieldMergedInto).When().Time())
	}
	return timeline, nil
}

// wasHandledBeforeImport reports whether a ticket's status or team was set after its creation, according to their original times.
func wasHandledBeforeImport(state *record.State) bool {
	return max(state.Origin(trait.FieldStatus).On, state.Origin(trait.FieldTeam).On) > state.Created.On
}

// replayHistory adds the status changes and team handovers of a ticket's history to timeline, without those that were undone.
// A resubmission takes back the rejection too: the request was never solved, and must end only once.
func replayHistory(d *desk.Desk, state *record.State, rows []record.Change, timeline *metrics.TicketHistory) {
	var team record.ID
	for _, row := range rows {
		undone := row.Action == desk.ActionUndo
		switch row.Field {
		case trait.FieldStatus:
			before := len(timeline.Transitions)
			timeline.AddTransition(outcomeOfStatus(d, state.Kind, row.To.AsText()), row.At.Time())
			takesBack := undone && !isRejection(d, state.Kind, row.To.AsText()) ||
				timeline.LastTransition().To == metrics.Reopened && isRejection(d, state.Kind, row.From.AsText())
			if takesBack && before > 0 && len(timeline.Transitions) > before {
				timeline.Transitions = timeline.Transitions[:before-1]
			}
		case trait.FieldTeam:
			next := cmp.Or(row.To.AsRef(), team)
			if reassigned := team != (record.ID{}) && next != team; reassigned && undone && len(timeline.Reassignments) > 0 {
				timeline.Reassignments = timeline.Reassignments[:len(timeline.Reassignments)-1]
			} else if reassigned {
				timeline.Reassignments = append(timeline.Reassignments, row.At.Time())
			}
			team = next
		}
	}
	slices.SortFunc(timeline.Reassignments, time.Time.Compare)
}

// firstAction returns when somebody other than the requester first took a ticket, changed its status or acknowledged its page, or the zero
// time. Automation does not count. hasSteps says that the edit that created the ticket may hold the steps of an imported history.
func firstAction(state *record.State, rows []record.Change, hasSteps bool) time.Time {
	var first clock.Stamp
	if page, isAcknowledged := paging.FirstAcknowledgement(state, 0); isAcknowledged {
		first = clock.At(page.At)
	}
	requester := state.Ref(trait.FieldCaller)
	for _, row := range rows {
		if row.Author == (record.ID{}) || row.Edit == state.Created.Edit && !ticket.IsNative(state) && !hasSteps {
			continue
		}
		took := row.Field == trait.FieldAssignee && row.To.AsRef() == row.Author
		moved := (row.Field == trait.FieldStatus || row.Field == record.FieldOvertakenStatus) &&
			len(row.From) > 0 && row.Author != requester
		if (took || moved) && (first == 0 || row.At < first) {
			first = row.At
		}
	}
	if first == 0 {
		return time.Time{}
	}
	return first.Time()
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
	timeline, err := ticketTimeline(c.Desk, c.State, c.History)
	if err != nil {
		return err
	}
	timeline.Clocks = clocksFrom(c.Desk, c.Reader, c.State, max(clock.At(c.Now), c.State.Changed.At).Time())
	timeline.AddPointsTo(f)
	addPolicyAndRating(c.Desk, c.Reader, c.State, f)
	return nil
}
