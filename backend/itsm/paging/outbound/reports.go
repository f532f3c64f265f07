package outbound

import (
	"time"

	"holdfast/backend/itsm/people/paging"
)

// ReportAgeMax is how long after sending a provider is still asked whether a message was delivered.
const ReportAgeMax = time.Hour

// ReportInterval returns how long to wait between two requests for the status of a message of some age. Most reports take seconds.
func ReportInterval(age, pollInterval time.Duration) time.Duration {
	return pollInterval * (2 + max(age, 0)/time.Minute)
}

// AwaitingReport returns the entries of the recently accepted messages in a log whose provider has yet to report the outcome.
func AwaitingReport(log []paging.Entry, now time.Time) (sent []paging.Entry) {
	for _, e := range log {
		if e.Event == paging.Sent && e.Receipt != "" && now.Sub(e.At) <= ReportAgeMax && !paging.ReportOn(log, e).IsReport() {
			sent = append(sent, e)
		}
	}
	return sent
}

// undeliveredAt returns when the message with the key turned out not to have arrived. It is zero if it was not sent, or if any copy of
// it may have arrived.
func undeliveredAt(log []paging.Entry, key Key) (at time.Time) {
	for _, e := range log {
		if e.Event == paging.Sent && KeyOf(e) == key {
			report := paging.ReportOn(log, e)
			if report.Event != paging.Undelivered {
				return time.Time{}
			}
			at = latest(at, report.At)
		}
	}
	return at
}

// MayAskForReport reports whether this device may ask for the status of a message now. isOwn says that it sent the message itself.
func (s Situation) MayAskForReport(sentAt time.Time, isOwn bool, duty Duty, now time.Time) bool {
	switch {
	case duty.IsModem && !isOwn:
		return false
	case !s.LeaderSince.IsZero():
		// A sender may have read a failure and used the next channel while there was no leader. Its log must arrive first.
		return !duty.HasSenders || !sentAt.Before(s.LeaderSince) || now.Sub(s.LeaderSince) >= ReturnHold
	}
	// Recording a report edits the ticket, which would make an outdated copy look current to StartAt.
	isCurrent := !sentAt.Before(s.AwakeSince) || !s.SyncedAt.IsZero() && !now.Before(s.SyncedAt)
	return duty.IsSender && isCurrent && (isOwn || !s.NoLeaderSince.IsZero() || now.Sub(sentAt) >= SendGrace)
}
