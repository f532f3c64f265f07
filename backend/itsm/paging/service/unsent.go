package service

import (
	"slices"
	"time"

	"holdfast/backend/desk"
	"holdfast/backend/engine/record"
	"holdfast/backend/itsm/connection"
	connectionservice "holdfast/backend/itsm/connection/service"
	"holdfast/backend/itsm/continuity/major"
	"holdfast/backend/itsm/paging/channel"
	"holdfast/backend/itsm/people/notification"
	"holdfast/backend/itsm/people/paging"
)

// IsUnsent reports whether a notice has not been sent to its person yet: its edit is tentative or its email is queued, and no emergency
// sender (a designated laptop) has mailed it through the fallback email account.
func IsUnsent(records *desk.RecordCache, n *notification.Notice) bool {
	return (records.Desk().IsTentative(n.Source, n.Edit) || connectionservice.MailDeliveryStatus(records, n) == connection.Waiting) &&
		!IsMailedByFallback(records, n)
}

// UnsentUpdate names the recipients for whom a major incident update has yet to leave.
type UnsentUpdate struct {
	Requesters bool        // at least one of its replies
	StatusPage bool        // it is public, but only on the devices that hold the tentative edit
	Channels   []record.ID // the notification channels that carry updates and have not reported it as sent
}

// UnsentUpdates returns, for each update of a major incident that has not reached all recipients, which are outstanding: requesters, the
// status page or notification channels. Channels count only for outbound.AgeMax after an update. The key is the edit that added the
// update. Read errors are kept for records.Err.
func UnsentUpdates(records *desk.RecordCache, majorIncident *record.State, now time.Time) map[record.EditID]UnsentUpdate {
	candidates := UpdateCandidates(records, channel.Active(records.Find(channel.Kind, nil)), now)
	waiting := map[string][]string{connection.FieldDeliveryStatus: {connection.Waiting}}
	isAnyMailWaiting := len(records.Desk().Having(connection.KindDelivery, waiting)) > 0
	all := map[record.EditID]UnsentUpdate{}
	for _, u := range updatesOf(records, majorIncident) {
		posted, isTentative := major.UpdateOf(u.Item), u.isTentative(records)
		unsent := UnsentUpdate{StatusPage: posted.Public && isTentative}
		if posted.Tickets > 0 && (isTentative || isAnyMailWaiting) { // finding the emails reads all of the incident's tickets
			mails := mailsOf(records, &u, now)
			unsent.Requesters = isTentative && len(mails) == 0 ||
				slices.ContainsFunc(mails, func(mail updateMail) bool { return IsUnsent(records, &mail.Notice) })
		}
		sent := sentEntries(records, u.incident.ID, u.alertID())
		for i := range candidates {
			if candidates[i].Alert != u.alertID() {
				continue
			}
			for _, route := range candidates[i].Routes {
				if !slices.ContainsFunc(sent, func(entry paging.Entry) bool { return entry.Channel == route.Channel }) {
					unsent.Channels = append(unsent.Channels, route.Channel)
				}
			}
		}
		if unsent.Requesters || unsent.StatusPage || len(unsent.Channels) > 0 {
			all[u.Edit] = unsent
		}
	}
	return all
}
