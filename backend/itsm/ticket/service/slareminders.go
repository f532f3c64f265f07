package service

import (
	"slices"
	"time"

	"holdfast/backend/core/clock"
	"holdfast/backend/desk"
	"holdfast/backend/engine/record"
	"holdfast/backend/itsm/migration"
	"holdfast/backend/itsm/ticket"
	"holdfast/backend/service/sla"
)

// actionRemind is the action of the system edits that record the reminder steps which a ticket's SLA clocks have reached.
const actionRemind = "remind"

// ReminderEdit returns the system edit that records the reminder steps which a ticket's running SLA clocks have newly reached, or nil.
// Each is recorded once for each cycle, unless it was reached in another tool. next is when the next step is due, or zero.
func ReminderEdit(d *desk.Desk, r record.Reader, state *record.State, now time.Time) (draft *record.Draft, next time.Time) {
	events := slaEvents(d, r, state)
	if events == nil {
		return nil, time.Time{}
	}
	reached, next, err := sla.Reminders(events, now)
	if err != nil {
		return nil, time.Time{} // a target more than a hundred years away has no steps
	}
	var fresh []record.Mutation
	for _, step := range reached {
		reminder := ticket.Reminder{
			Metric: string(step.Clock.Metric), Party: step.Clock.Party, Start: step.Clock.Start, Step: step.Reminder.String(),
		}
		entry := reminder.Mutation(state.ID)
		entry.On = clock.At(step.At)
		if entry.On >= migration.ImportedAt(state) && !desk.HasAllEntries(state, []record.Mutation{entry}) {
			fresh = append(fresh, entry)
		}
	}
	if len(fresh) == 0 {
		return nil, next
	}
	proposed := desk.SystemDraft(state.Space, actionRemind, fresh)
	return &proposed, next
}

// isReminderObsolete reports whether an edit would record an SLA reminder that is already recorded, or that no clock has reached after
// all. The clocks are evaluated at the edit's own time, or at received, when the leader received it, if that is earlier.
func isReminderObsolete(d *desk.Desk, r record.Reader, state *record.State, e *record.Edit, received clock.Stamp) bool {
	pending, _ := ReminderEdit(d, r, state, min(e.Time, received).Time())
	return pending == nil || slices.ContainsFunc(e.Mutations, func(m record.Mutation) bool {
		return !slices.ContainsFunc(pending.Mutations, func(o record.Mutation) bool { return o.Item == m.Item })
	})
}
