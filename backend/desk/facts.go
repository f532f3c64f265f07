package desk

import (
	"cmp"
	"slices"
	"strings"
	"time"

	"github.com/google/uuid"

	"holdfast/backend/core/clock"
	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/sitemove"
	"holdfast/backend/engine/trait"
	"holdfast/backend/engine/workflow"
	"holdfast/backend/itsm/change"
	"holdfast/backend/itsm/finance"
	"holdfast/backend/itsm/reporting"
	"holdfast/backend/itsm/ticket"
	"holdfast/backend/service/metrics"
	"holdfast/backend/service/sla"
)

// FactReader gives the facts of records one after the other, and reads what they name, such as their services, only once. It is for one goroutine and a short
// while.
type FactReader struct {
	views
	desk  *Desk
	named map[record.ID]*record.State
}

// namedMax bounds the records that a FactReader keeps.
const namedMax = 1000

// FactReader gives a new one.
func (d *Desk) FactReader() *FactReader {
	return &FactReader{views: views{d.store}, desk: d, named: map[record.ID]*record.State{}}
}

// Committed gives a record as people saw it when it was first asked for.
func (r *FactReader) Committed(id record.ID) (*record.State, error) {
	if state, known := r.named[id]; known {
		return state, nil
	}
	state, err := r.views.Committed(id)
	if err == nil && len(r.named) < namedMax {
		r.named[id] = state
	}
	return state, err
}

// Fact gives what figures need of a record; it has no points where they need nothing. history is asked only where the record alone does not tell.
func (r *FactReader) Fact(state *record.State, history func() ([]record.Change, error), now time.Time) (metrics.Fact, error) {
	d, f := r.desk, metrics.FactOf(state)
	switch {
	case state.Archived && state.Kind == identity.Person:
		f = metrics.Fact{ID: state.ID}
		f.Note(metrics.PersonArchived, state.Changed.At.Time(), 0)
	case state.Archived && len(finance.InputsOf(state.Kind)) > 0:
		f = metrics.Fact{ID: state.ID}
		f.Note(metrics.InputArchived, state.Changed.At.Time(), 0)
	case state.Archived:
	case state.Kind == reporting.KindMeasurement:
		f.Keys[metrics.Category] = state.Text(trait.FieldTitle)
		f.Note(metrics.Measured, cmp.Or(state.Time(reporting.FieldMeasuredAt), state.Created.When().Time()), state.Integer(reporting.FieldMilliseconds))
	case state.Kind == change.Change && state.Text(change.FieldCloseCode) != "" && d.PhaseOf(state) == string(workflow.Closed):
		f.Keys[metrics.Category], f.Keys[metrics.Service] = state.Text(change.FieldType), cmp.Or(uuid.UUIDs(state.Refs(change.FieldServices)).Strings()...)
		well := slices.Contains([]string{change.Successful, change.WithIssues}, state.Text(change.FieldCloseCode))
		f.Note(metrics.Changed, cmp.Or(state.Time(trait.FieldClosedAt), state.Origin(trait.FieldStatus).When().Time()), metrics.Whether(well))
	case ticket.Is(state.Kind) && sitemove.MovedTo(state) == "":
		life, err := d.lifeOf(state, history)
		if err != nil {
			return f, err
		}
		life.Clocks = d.clocksBy(r, state, max(clock.At(now), state.Changed.At).Time())
		life.Tell(&f)
		d.tellPolicyAndRating(r, state, &f)
	}
	return f, nil
}

func (d *Desk) tellPolicyAndRating(r record.Reader, state *record.State, f *metrics.Fact) {
	if promise := d.rulebook().Promise; promise != nil {
		c := chosen(r, state.Shown)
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

// turnTo tells what a state means for the work on a ticket.
func (d *Desk) turnTo(kind, status string) metrics.Happening {
	machine, known := d.machine(kind)
	switch {
	case !known || !isOver(machine.Phase(status)):
		return metrics.Reopened
	case status == "cancelled" || slices.Contains(machine.Required("", status), trait.FieldCancelReason):
		return metrics.Cancelled
	}
	return metrics.Resolved
}

func (d *Desk) lifeOf(state *record.State, history func() ([]record.Change, error)) (*metrics.Life, error) {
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
		d.replay(state, rows, life)
	}
	life.Turn(d.turnTo(state.Kind, state.Text(trait.FieldStatus)), state.Origin(trait.FieldStatus).When().Time())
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

func (d *Desk) replay(state *record.State, rows []record.Change, life *metrics.Life) {
	var team record.ID
	for _, row := range rows {
		undone := row.Action == ActionUndo
		switch row.Field {
		case trait.FieldStatus:
			before := len(life.Turns)
			life.Turn(d.turnTo(state.Kind, row.To.AsText()), row.At.Time())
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
