package service

import (
	"maps"
	"slices"
	"time"

	"holdfast/backend/core/clock"
	"holdfast/backend/desk"
	"holdfast/backend/engine/record"
	"holdfast/backend/itsm/people/paging"
)

// WithDueSLAEntries returns a ticket with the SLA reminders and breaches that are due at now, including those that the leader has not
// recorded yet. They have the ids that the leader will give them. state is not modified. next is when another one falls due, or zero.
func WithDueSLAEntries(d *desk.Desk, state *record.State, now time.Time) (_ *record.State, next time.Time) {
	due, _, next := breachEntries(d, d.Views(), state, now)
	reminders, nextReminder := ReminderEdit(d, d.Views(), state, now)
	if reminders != nil {
		due = append(due, reminders.Mutations...)
	}
	next = paging.Earlier(next, nextReminder)
	if len(due) == 0 {
		return state, next
	}
	predicted := *state
	predicted.Fields = maps.Clone(state.Fields)
	for i := range due {
		list := predicted.Fields[due[i].Field]
		origin := record.Origin{At: clock.At(now), On: due[i].On}
		list.Items = append(slices.Clip(list.Items), record.Item{Origin: origin, ID: due[i].Item, Value: due[i].Value})
		predicted.Fields[due[i].Field] = list
	}
	return &predicted, next
}
