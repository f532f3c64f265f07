package service

import (
	"slices"
	"time"

	"holdfast/backend/core/i18n"
	"holdfast/backend/desk"
	"holdfast/backend/engine/record"
	"holdfast/backend/itsm/paging/channel"
	"holdfast/backend/itsm/people/paging"
)

// DeliverySummary describes the standingDeliveries that a user can read, and reports whether one has failed. Failures that are only in
// the unfiltered records are counted, without their person, channel or reason. The text is zero if nothing was sent.
func DeliverySummary(readable, unfiltered *desk.RecordCache, now time.Time) (summary i18n.Text, hasFailure bool) {
	var failures, others []i18n.Text
	for _, d := range standingDeliveries(readable, now) {
		if d.isFailure() {
			failures = append(failures, d.describe(readable))
		} else {
			others = append(others, d.describe(readable))
		}
	}
	hidden := map[record.ID]bool{}
	for _, d := range standingDeliveries(unfiltered, now) {
		if d.isFailure() && !d.isTest && len(paging.Log(readable.Get(d.incident))) == 0 {
			hidden[d.Alert] = true
		}
	}
	readable.Fail(unfiltered.Err())
	if len(hidden) > 0 {
		failures = append(failures, i18n.T(
			"channel.latestRestricted", "Failed or undelivered pages for restricted tickets: {{.number}}", "number", len(hidden),
		))
	}
	return i18n.Join(" · ", slices.Concat(failures, others)...), len(failures) > 0
}

// isFailure reports whether the message failed or was not delivered. A missed call does not count, because its channel and number work.
func (d loggedDelivery) isFailure() bool {
	return (d.Event == paging.Failed || d.Event == paging.Undelivered) && !channel.IsMissedCall(d.Reason)
}

// describe names the message's channel and outcome, and its person if they were not reached.
func (d loggedDelivery) describe(records *desk.RecordCache) i18n.Text {
	via, name := records.Desk().NameOf(d.Channel), records.Desk().NameOf(d.Person)
	subject, reason := i18n.Verbatim(via+name), withNumberProblem(records, d.Entry, d.Reason)
	if via != "" && name != "" {
		subject = i18n.T("channel.latestRecipient", "{{.name}} via {{.channel}}", "name", name, "channel", via)
	}
	switch {
	case d.Event == paging.Sent:
		return i18n.T("channel.latestAccepted", "{{.channel}}: accepted", "channel", via)
	case d.Event == paging.Delivered:
		return i18n.T("channel.latestDelivered", "{{.channel}}: delivered", "channel", via)
	case !d.isFailure():
		return i18n.T("channel.latestMissed", "{{.subject}}: missed call", "subject", subject)
	case d.isTest:
		return i18n.T("channel.latestTestFailed", "{{.channel}}: test message failed ({{.reason}})", "channel", via, "reason", d.Reason)
	case d.Event == paging.Undelivered:
		return i18n.T("channel.latestUndelivered", "{{.subject}}: not delivered ({{.reason}})", "subject", subject, "reason", reason)
	}
	return i18n.T("channel.latestFailed", "{{.subject}}: failed ({{.reason}})", "subject", subject, "reason", reason)
}
