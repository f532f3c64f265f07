package service

import (
	"cmp"
	"slices"
	"time"

	"holdfast/backend/desk"
	"holdfast/backend/desk/approvals"
	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/itsm/migration"
	"holdfast/backend/itsm/people/notification"
	"holdfast/backend/itsm/ticket"
	ticketservice "holdfast/backend/itsm/ticket/service"
	"holdfast/backend/service/sla"
)

// CurrentNotices returns the notifications for the people of a record that are still worth giving at now, with its open pages last. It
// leaves out SLA warnings that have been overtaken, and notices for people outside a restricted record's team. It includes the approval
// requests that tentative edits call for, and pages that are not recorded yet, which have a zero Edit.
func CurrentNotices(s *desk.RecordCache, state *record.State, now time.Time) []notification.Notice {
	all := slices.DeleteFunc(noticesWithMerges(s, approvals.Predicted(s.Desk(), state)), func(n notification.Notice) bool {
		return n.Occasion == notification.SLAWarning && isWarningStale(s.Desk(), state, &n, now) || !mayReceive(s, state, &n) ||
			// The work on an untouched imported ticket was done in another tool.
			n.Occasion == notification.Survey && (migration.IsUntouched(state) || !ticketservice.IsRateable(s.Desk(), state))
	})
	if state.Kind == identity.Team {
		return append(all, notification.ForTeam(state, desk.WithoutInactive(s.Reader(), s.MembersOf(state.ID)))...)
	}
	pages, _ := openPagesOf(s, state, now)
	for i := range pages {
		all = append(all, notification.ForPage(state, &pages[i]))
	}
	return all
}

// mayReceive reports whether a notice's person may learn what it says. A mail names the record about and quotes the notice's source, which
// differs after a merge. Outside a restricted record's team, only its requester is notified, and only of what is meant for requesters.
func mayReceive(s *desk.RecordCache, about *record.State, n *notification.Notice) bool {
	source := about
	if n.Source != about.ID {
		source = cmp.Or(s.Get(n.Source), about)
	}
	if identity.MayRead(s.Reader(), n.Person, about) && identity.MayRead(s.Reader(), n.Person, source) {
		return true
	}
	return ticket.IsTicket(about.Kind) && n.Person == about.Ref(trait.FieldCaller) && notification.IsForRequester(n.Occasion) &&
		desk.KeepsRestriction(source, about)
}

// isWarningStale reports whether the SLA clock of a warning is no longer running, or has passed the deadline that it warns of.
func isWarningStale(d *desk.Desk, state *record.State, warning *notification.Notice, now time.Time) bool {
	c, running := WarnedClock(d, state, warning, now)
	if !running {
		return true
	}
	deadline := c.Deadline.Due.Truncate(time.Millisecond)
	return warning.When().Time().Before(deadline) && now.After(deadline)
}

// WarnedClock returns the SLA clock that a warning is about, and whether it is still running.
func WarnedClock(d *desk.Desk, state *record.State, warning *notification.Notice, now time.Time) (sla.Clock, bool) {
	items := state.Fields[trait.FieldReminders].Items
	at := slices.IndexFunc(items, func(item record.Item) bool { return item.ID == warning.Item })
	if at < 0 {
		return sla.Clock{}, false
	}
	reminder, _ := ticket.ParseReminder(items[at].Value)
	for _, c := range ticketservice.Clocks(d, state, now) {
		if string(c.Metric) == reminder.Metric && c.Party == reminder.Party && c.Start.UnixMilli() == reminder.Start.UnixMilli() &&
			c.Status == sla.Running {
			return c, true
		}
	}
	return sla.Clock{}, false
}
