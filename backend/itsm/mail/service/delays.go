// Package service prepares outgoing mail: the recipients of replies and side conversations, the history that a mail repeats, the branding
// and previews. It also shows what became of a ticket's mail, and requests the tests of a mailbox.
package service

import (
	"context"
	"slices"
	"time"

	"holdfast/backend/core/i18n"
	"holdfast/backend/desk/approvals"
	"holdfast/backend/engine/record"
	"holdfast/backend/itsm/connection"
	connectionservice "holdfast/backend/itsm/connection/service"
	pagingservice "holdfast/backend/itsm/paging/service"
	peopleservice "holdfast/backend/itsm/people/service"
	"holdfast/backend/itsm/ticket/correspondence"
	"holdfast/backend/site"
)

// ListDelays counts the emails that wait for a leader, and names incoming email without a count.
func ListDelays(_ context.Context, r *site.ReadContext, _ time.Time) (all []site.Delay, _ error) {
	if mailboxes := connectionservice.OutgoingMailboxes(r.Cache); len(mailboxes) > 0 {
		label := i18n.T("integration.delayMail", "Email notifications that are not sent yet")
		count := connectionservice.CountWaiting(r, mailboxes) + countExpectedMail(r)
		all = append(all, site.Delay{Key: "mail", Label: label, Count: &count})
	}
	receives := func(mailbox *record.State) bool { return slices.Contains(connection.Jobs(mailbox), connection.Inbound) }
	if slices.ContainsFunc(connectionservice.Active(r.Cache, connection.KindMailbox), receives) {
		all = append(all, site.Delay{Key: "incoming_mail", Label: i18n.T("integration.delayIncomingMail", "Incoming email")})
	}
	return all, r.Cache.Err()
}

// countExpectedMail counts the notices of tentative edits that the leader will mail, except those that an emergency sender has mailed.
// The leader may combine several of them in one email.
func countExpectedMail(r *site.ReadContext) (count int) {
	for _, state := range r.TentativeRecords() {
		for _, m := range correspondence.Messages(state) {
			if m.Outgoing && r.Desk.IsTentative(state.ID, m.Edit) {
				count += len(m.Recipients())
			}
		}
		for _, notice := range peopleservice.CurrentNotices(r.Cache, approvals.Predicted(r.Desk, state), r.AsOf) {
			edit, isTentative := r.Store.PendingEdit(notice.Edit)
			if isTentative && notice.Source == state.ID && !connectionservice.IsSilent(edit) &&
				ShouldMail(r.Cache, &notice, state) && !pagingservice.IsMailedByFallback(r.Cache, &notice) {
				count++
			}
		}
	}
	return count
}
