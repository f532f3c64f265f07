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

func addPolicyAndRating(d *desk.Desk, r record.Reader, state *record.State, f *metrics.Fact) {
	if promise := d.Rulebook().Promise; promise != nil {
		c := slaChoiceOf(r, state.Shown)
		_, versioned, _ := promise(state.Kind, c.level, c.priority)
		f.Keys[metrics.Policy] = versioned[:max(strings.LastIndex(versioned, " ("), 0)]
	}
	if rating, given := ticket.RatingOn(state); rating != nil {
		f.Note(metrics.Rated, given.When().Time(), rating.Mark)
		if rating.Recommend != nil {
			f.Note(metrics.Recommended, given.When().Time(), *rating.Recommend)
		}
	}
}

// outcomeOfStatus tells what a state means for the work on a ticket.
func outcomeOfStatus(d *desk.Desk, kind, status string) metrics.Happening {
	machine, known := d.Machine(kind)
	switch {
	case !known || !desk.IsFinalPhase(machine.Phase(status)):
		return metrics.Reopened
	case status == "cancelled" || slices.Contains(machine.Required("", status), trait.FieldCancelReason):
		return metrics.Cancelled
	}
	return metrics.Resolved
}

func lifeOf(d *desk.Desk, state *record.State, history func() ([]record.Change, error)) (*metrics.Life, error) {
	channel := state.Text(ticket.FieldChannel)
	life := &metrics.Life{
		Created: state.Created.When().Time(), Alert: channel == "monitoring", Imported: state.Created.On != 0,
		Called: slices.Contains(inPerson, channel) && !spokenTo(state), Responses: responsesOn(state),
	}
	// What a table brought and nobody has touched has no more history than it shows. A log leaves its steps in the work log.
	logged := len(state.Fields[trait.FieldWork].Items) > 0
	if logged || state.Changed.Edit != state.Created.Edit {
		rows, err := history()
		if err != nil {
			return nil, err
		}
		replayHistory(d, state, rows, life)
	}
	life.Turn(outcomeOfStatus(d, state.Kind, state.Text(trait.FieldStatus)), state.Origin(trait.FieldStatus).When().Time())
	// A table says when it was resolved, not when each step was taken.
	if end, said := life.Ended(), cmp.Or(state.Time(trait.FieldResolvedAt), state.Time(trait.FieldClosedAt)); len(life.Turns) == 1 && !logged && !said.IsZero() {
		life.Turns = nil
		life.Turn(end.To, said)
	}
	if d.MergedInto(state) != (record.ID{}) {
		life.Turn(metrics.Cancelled, state.Origin(ticket.FieldMergedInto).When().Time())
	}
	return life, nil
}

func replayHistory(d *desk.Desk, state *record.State, rows []record.Change, life *metrics.Life) {
	var team record.ID
	for _, row := range rows {
		undone := row.Action == desk.ActionUndo
		switch row.Field {
		case trait.FieldStatus:
			before := len(life.Turns)
			life.Turn(outcomeOfStatus(d, state.Kind, row.To.AsText()), row.At.Time())
			if undone && before > 0 && len(life.Turns) > before {
				life.Turns = life.Turns[:before-1]
			}
		case trait.FieldTeam:
			next := cmp.Or(row.To.AsRef(), team)
			if handed := team != (record.ID{}) && next != team; handed && undone && len(life.HandOvers) > 0 {
				life.HandOvers = life.HandOvers[:len(life.HandOvers)-1]
			} else if handed {
				life.HandOvers = append(life.HandOvers, row.At.Time())
			}
			team = next
		}
	}
	slices.SortFunc(life.HandOvers, time.Time.Compare)
}

func responsesOn(state *record.State) (responses []time.Time) {
	if spokenTo(state) {
		responses = append(responses, state.Created.When().Time())
	}
	for _, said := range conversationOf(state) {
		if said.What == sla.Answered {
			responses = append(responses, said.At)
		}
	}
	return responses
}

// ticketFact adds a ticket's status history, SLA results and rating to its fact. Archived and moved tickets do not count.
func ticketFact(c *desk.FactContext, f *metrics.Fact) error {
	if c.State.Archived || sitemove.MovedTo(c.State) != "" {
		return nil
	}
	life, err := lifeOf(c.Desk, c.State, c.History)
	if err != nil {
		return err
	}
	life.Clocks = clocksBy(c.Desk, c.Reader, c.State, max(clock.At(c.Now), c.State.Changed.At).Time())
	life.Tell(f)
	addPolicyAndRating(c.Desk, c.Reader, c.State, f)
	return nil
}
