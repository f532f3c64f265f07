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

// ActionRemind is the action of the system's edits that note the steps to which a ticket's clocks have come.
const ActionRemind = "remind"

// ReminderEdit gives the system's edit that notes the steps to which a ticket's running clocks have come since, each once for a cycle; nil: there are none. next
// is when the next one comes; zero: none does.
func ReminderEdit(d *desk.Desk, r record.Reader, state *record.State, now time.Time) (draft *record.Draft, next time.Time) {
	events := slaEvents(d, r, state)
	if events == nil {
		return nil, time.Time{}
	}
	reached, next, err := sla.Reminders(events, now)
	if err != nil {
		return nil, time.Time{} // a target beyond a hundred years has no steps
	}
	var fresh []record.Mutation
	for _, one := range reached {
		noted := ticket.Reminder{Metric: string(one.Clock.Metric), Party: one.Clock.Party, Start: one.Clock.Start, Step: one.Reminder.String()}
		entry := noted.Entry(state.ID)
		entry.On = clock.At(one.At)
		if !desk.HasAllEntries(state, []record.Mutation{entry}) {
			fresh = append(fresh, entry)
		}
	}
	if len(fresh) == 0 {
		return nil, next
	}
	made := desk.SystemDraft(state.Space, ActionRemind, fresh)
	return &made, next
}

// isReminderObsolete reports whether an edit would note a step that is noted already, or to which no clock has come after all.
func isReminderObsolete(d *desk.Desk, r record.Reader, state *record.State, e *record.Edit, received clock.Stamp) bool {
	owed, _ := ReminderEdit(d, r, state, min(e.Time, received).Time())
	return owed == nil || slices.ContainsFunc(e.Mutations, func(m record.Mutation) bool {
		return !slices.ContainsFunc(owed.Mutations, func(o record.Mutation) bool { return o.Item == m.Item })
	})
}
