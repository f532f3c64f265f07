package mailer

import (
	"cmp"
	"slices"

	"holdfast/backend/core/i18n"
	"holdfast/backend/desk"
	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/record"
	"holdfast/backend/format/mail"
	"holdfast/backend/format/maillayout"
	"holdfast/backend/itsm/mail/mailcontent"
	mailservice "holdfast/backend/itsm/mail/service"
	"holdfast/backend/itsm/people/notification"
	"holdfast/backend/itsm/ticket"
	"holdfast/backend/itsm/ticket/correspondence"
	ticketservice "holdfast/backend/itsm/ticket/service"
)

// conversationOccasions are the notices whose mail repeats the earlier conversation.
var conversationOccasions = []string{
	notification.Answer, notification.Reply, notification.Mention, notification.Resolved, notification.Rejected,
}

// history returns the messages of a ticket that precede an envelope's notices and that all its recipients may see, newest first.
func (s *mailSender) history(records *desk.RecordCache, locale i18n.Locale, e envelope) (all []mailcontent.Message) {
	about, readers := e[0].about, s.readers(records, &e[0])
	if len(readers) == 0 || !e.hasHistory(records) {
		return nil
	}
	hasDescription := slices.ContainsFunc(e, func(n pendingNotice) bool { return mailcontent.RepeatsDescription(n.Occasion) })
	for _, m := range mailservice.EarlierMessages(records, about, readers) {
		if m.ID == (record.ID{}) && hasDescription || m.When() > e[len(e)-1].When() ||
			m.ID != (record.ID{}) && slices.ContainsFunc(e, func(n pendingNotice) bool { return n.Item == m.ID }) {
			continue
		}
		if m.ID == (record.ID{}) {
			m.Text = s.Desk.FormOf(about).Display(m.Text, locale)
		}
		all = append(all, mailcontent.Message{Author: s.Desk.NameOf(m.Author), At: m.When().Time(), Text: m.Text})
		if len(all) > maillayout.HistoryEntriesMax { // one more than is shown, so that the mail says that there are more
			break
		}
	}
	return all
}

// hasHistory reports whether a mail repeats the earlier conversation. An automatic response does not, because its recipient's address may
// be forged. Nor does an agent's notification of a message from a merged ticket's party, because their answer goes to that party.
func (e envelope) hasHistory(records *desk.RecordCache) bool {
	about := e[0].about
	return ticket.IsTicket(about.Kind) && e.autoSubmitted() != mail.AutoReplied &&
		slices.ContainsFunc(e, func(n pendingNotice) bool { return slices.Contains(conversationOccasions, n.Occasion) }) &&
		!slices.ContainsFunc(e, func(n pendingNotice) bool {
			return !ticket.AudienceIncludes(n.Audience, about.ID) || ticketservice.JoinedByMerge(records, about, n.Author)
		})
}

// readers returns everybody who receives the mail for a notice, or nothing if that is not known.
func (s *mailSender) readers(records *desk.RecordCache, notice *pendingNotice) (all []mailservice.MailReader) {
	shared, _ := mailservice.AddressedMessage(records, notice.delivery)
	if shared == nil {
		return []mailservice.MailReader{{Email: identity.Address(notice.to), Person: notice.to.ID}}
	}
	book, err := s.AddressBook()
	if err != nil {
		return nil
	}
	current := mailservice.CurrentRecipients(records, book, shared, notice.about)
	for _, recipient := range correspondence.Without(current.Recipients(), mailservice.MailboxAddresses(records)) {
		person := cmp.Or(book.ByAddress(recipient.Email), &record.State{})
		all = append(all, mailservice.MailReader{Email: recipient.Email, Person: person.ID})
	}
	return all
}
