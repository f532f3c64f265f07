package desk

import (
	"cmp"
	"slices"

	"holdfast/backend/core/clock"
	"holdfast/backend/engine/query"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/service/form"
	"holdfast/backend/service/metrics"
)

// addHistoryToFact adds the statuses and teams that a record with a workflow has had, and the price at which it was ordered.
func addHistoryToFact(c *FactContext, kind *record.Kind, phase string, f *metrics.Fact) (err error) {
	machine, hasWorkflow := c.Desk.Workflow(kind.Name)
	if !hasWorkflow {
		return nil
	}
	state, status := c.State, WorkflowField(kind)
	wasSetLater := func(field string) bool {
		origin := state.Origin(field)
		return origin != record.Origin{} && (origin.Edit != state.Created.Edit || origin.On > state.Created.On)
	}
	var rows []record.Change
	hasForm := state.Text(trait.FieldForm) != ""
	if wasSetLater(status) || wasSetLater(trait.FieldTeam) || hasForm && wasSetLater(trait.FieldDescription) {
		if rows, err = c.History(); err != nil {
			return err
		}
	}
	statuses := staysIn(state, rows, status, record.Value.AsText)
	// A record that was imported as finished and without its history tells only when that happened.
	if end := cmp.Or(state.Shown(trait.FieldClosedAt).AsInstant(), state.Shown(trait.FieldResolvedAt).AsInstant()); end != 0 &&
		len(statuses) == 1 && IsFinalPhase(machine.Phase(statuses[0].Key)) {
		statuses[0].From = sinceCreation(state, end)
	}
	if query.IsSuperseded(phase) {
		at := cmp.Or(state.Origin("merged_into").When(), state.Changed.When())
		statuses = appendStay(statuses, phase, sinceCreation(state, at))
	}
	f.AddStays(metrics.ExtraStatuses, statuses)
	f.AddStays(metrics.ExtraTeams, staysIn(state, rows, trait.FieldTeam, func(team record.Value) string {
		if id := team.AsRef(); id != (record.ID{}) {
			return id.String()
		}
		return ""
	}))
	if hasForm {
		if total, isStated := form.StatedTotal(orderedDescription(state, rows)); isStated {
			f.AddExtra(metrics.ExtraFormTotal, cmp.Or(total, metrics.None))
		}
	}
	return nil
}

// orderedDescription returns the description that was saved together with a request's answers.
func orderedDescription(state *record.State, rows []record.Change) string {
	at := slices.IndexFunc(rows, func(row record.Change) bool {
		return row.Field == trait.FieldDescription && row.Edit == state.Origin(trait.FieldAnswers).Edit
	})
	if at < 0 {
		return state.Text(trait.FieldDescription)
	}
	return rows[at].To.AsText()
}

// staysIn returns the successive values of a field, ending with the current one. A step that was undone never happened.
func staysIn(state *record.State, rows []record.Change, field string, keyOf func(record.Value) string) (stays []metrics.Stay) {
	for _, row := range rows {
		if row.Field != field || row.Result == record.Parked || row.Result == record.Poison {
			continue
		}
		if len(stays) == 0 {
			stays = appendStay(stays, keyOf(row.From), 0)
		}
		key, last := cmp.Or(keyOf(row.To), metrics.None), len(stays)-1
		if row.Action == ActionUndo && (last > 0 && stays[last-1].Key == key || last == 0 && key == metrics.None) {
			stays = stays[:last]
		} else {
			stays = appendStay(stays, key, sinceCreation(state, row.At))
		}
	}
	return appendStay(stays, keyOf(state.Shown(field)), sinceCreation(state, state.Origin(field).When()))
}

// appendStay begins a stay if the value changes. It begins no earlier than the one before it.
func appendStay(stays []metrics.Stay, key string, from int64) []metrics.Stay {
	last := metrics.Stay{Key: metrics.None}
	if len(stays) > 0 {
		last = stays[len(stays)-1]
	}
	if key = cmp.Or(key, metrics.None); key == last.Key {
		return stays
	}
	return append(stays, metrics.Stay{Key: key, From: max(from, last.From)})
}

// sinceCreation returns the milliseconds from a record's creation to an instant, and at least 0.
func sinceCreation(state *record.State, at clock.Stamp) int64 {
	return max(at.Time().UnixMilli()-state.Created.When().Time().UnixMilli(), 0)
}
