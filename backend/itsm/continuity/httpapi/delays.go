package httpapi

import (
	"context"
	"time"

	"holdfast/backend/core/i18n"
	"holdfast/backend/engine/record"
	connectionservice "holdfast/backend/itsm/connection/service"
	"holdfast/backend/itsm/continuity/major"
	"holdfast/backend/itsm/continuity/outage"
	continuityservice "holdfast/backend/itsm/continuity/service"
	pagingservice "holdfast/backend/itsm/paging/service"
	"holdfast/backend/site"
)

// listDelays counts the continuity work that waits for a leader: major incident updates not yet sent to requesters, outage records with
// uncommitted edits and, if a mailbox can send, the emails to status subscribers that those cause.
func listDelays(_ context.Context, r *site.ReadContext, _ time.Time) ([]site.Delay, error) {
	var updates, entries, mails int
	for _, state := range r.TentativeRecords() {
		switch state.Kind {
		case major.Kind:
			for _, unsent := range pagingservice.UnsentUpdates(r.Cache, state, r.AsOf) {
				if unsent.Requesters {
					updates++
				}
			}
		case outage.Kind:
			entries++
			mails += countStatusMails(r, state)
		}
	}
	all := []site.Delay{
		{
			Key: "major_updates", Label: i18n.T("continuity.delayUpdates", "Major incident updates that are not sent to requesters yet"),
			Count: &updates,
		},
		{
			Key: "status_entries", Label: i18n.T("continuity.delayEntries", "Status page entries that are not published yet"),
			Count: &entries,
		},
	}
	if connectionservice.HasOutgoingMailbox(r.Cache) {
		label := i18n.T("continuity.delayStatusMail", "Emails to status subscribers that are not sent yet")
		all = append(all, site.Delay{Key: "status_mail", Label: label, Count: &mails})
	}
	return all, r.Cache.Err()
}

// countStatusMails counts the emails that the tentative updates of an outage cause, except those that a fallback account has sent.
func countStatusMails(r *site.ReadContext, state *record.State) (count int) {
	subscribers := continuityservice.Subscribers(r.Cache, state, continuityservice.AffectedServices(r, state))
	for _, update := range continuityservice.UpdatesToSend(r.Cache, state, false) {
		if !r.Desk.IsTentative(state.ID, update.Edit) {
			continue
		}
		for _, person := range subscribers {
			if !pagingservice.IsMailedByFallback(r.Cache, new(continuityservice.StatusNotice(state.ID, update, person))) {
				count++
			}
		}
	}
	return count
}

// unsentRecipients converts to API form the recipients to whom a major incident update has not been sent yet: requesters, the status page
// and notification channels.
func unsentRecipients(r *site.ReadContext, unsent pagingservice.UnsentUpdate) *UnsentUpdate {
	view := &UnsentUpdate{Requesters: unsent.Requesters, StatusPage: unsent.StatusPage, Channels: []site.Ref{}}
	for _, id := range unsent.Channels {
		view.Channels = append(view.Channels, *r.Ref(id))
	}
	return view
}
