package service

import (
	"cmp"
	"slices"
	"time"

	"holdfast/backend/desk"
	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/record"
	"holdfast/backend/itsm/connection"
	"holdfast/backend/itsm/mail/mailmodel"
	pagingservice "holdfast/backend/itsm/paging/service"
	"holdfast/backend/itsm/people/notification"
	peopleservice "holdfast/backend/itsm/people/service"
)

// ShouldMail reports whether a notice about a record is sent by mail. The recipient must have an address and want that type of notice. No
// receipt is sent if the mail that opened the ticket came from a file or is marked as wanting none, and only agents are mailed about
// mentions and about entries that arrived by mail, which the external participants already have. Nobody is notified of a reply that they
// receive as one of its own recipients.
func ShouldMail(records *desk.RecordCache, notice *notification.Notice, about *record.State) bool {
	person := records.Desk().Records().Get(notice.Person) // a new sender may be committed a moment after their ticket
	switch {
	case identity.Address(person) == "" || !notification.PreferencesOf(person).IsEnabled(notification.ByMail, notice.Category()):
		return false
	case isAddressedDirectly(records, notice, about, person):
		return false
	case notice.Occasion == notification.Receipt:
		first := cmp.Or(records.Referring(mailmodel.KindMail, connection.FieldAbout, about.ID)...)
		if first == nil || first.Created.Edit != about.Created.Edit {
			return !isFromMailFile(records.Desk(), about)
		}
		return !first.Shown(mailmodel.FieldNoReceipt).AsFlag()
	}
	return !notice.Mailed && notice.Occasion != notification.Mention || records.Desk().IsAgent(notice.Person)
}

// UnsentReplies returns the ids of the replies that have not been sent to a ticket's requester yet, because they are uncommitted or their
// email is queued. Read errors are kept for records.Err.
func UnsentReplies(records *desk.RecordCache, ticket *record.State, now time.Time) (items []record.ID) {
	for _, n := range peopleservice.CurrentNotices(records, ticket, now) {
		if n.Occasion == notification.Answer && pagingservice.IsUnsent(records, &n) {
			items = append(items, n.Item)
		}
	}
	return items
}

// isFromMailFile reports whether a ticket was created from a mail file.
func isFromMailFile(d *desk.Desk, state *record.State) bool {
	rows, _ := d.History(state.ID)
	return slices.ContainsFunc(rows, func(row record.Change) bool {
		return row.Edit == state.Created.Edit && row.Action == desk.ActionMailFile
	})
}
