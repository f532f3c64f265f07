package service

import (
	"slices"
	"time"

	"holdfast/backend/core/clock"
	"holdfast/backend/desk"
	"holdfast/backend/engine/record"
	"holdfast/backend/itsm/ticket"
	"holdfast/backend/service/sla"
)

// actionRemind is the action of the system edits that record the reminder steps which a ticket's SLA clocks have reached.
const actionRemind = "remind"

// ReminderEdit returns the system edit that records the reminder steps which a ticket's running SLA clocks have newly reached, or nil.
// Each is recorded once for each cycle. next is when the next step is due, or zero.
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
	for _, one := range reached {
		noted := ticket.Reminder{
			Metric: string(one.Clock.Metric), Party: one.Clock.Party, Start: one.Clock.Start, Step: one.Reminder.String(),
		}
		entry := noted.Mutation(state.ID)
		entry.On = clock.At(one.At)
		if !desk.HasAllEntries(state, []record.Mutation{entry}) {
			fresh = append(fresh, entry)
		}
	}
	if len(fresh) == 0 {
		return nil, next
	}
	made := desk.SystemDraft(state.Space, actionRemind, fresh)
	return &made, next
}

// isReminderObsolete reports whether an edit would record a step that is already recorded, or that no clock has reached after all.
func isReminderObsolete(d *desk.Desk, r record.Reader, state *record.State, e *record.Edit, received clock.Stamp) bool {
	pending, _ := ReminderEdit(d, r, state, min(e.Time, received).Time())
	return pending == nil || slices.ContainsFunc(e.Mutations, func(m record.Mutation) bool {
		return !slices.ContainsFunc(pending.Mutations, func(o record.Mutation) bool { return o.Item == m.Item })
	})
}
