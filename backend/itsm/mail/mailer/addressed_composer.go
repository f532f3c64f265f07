package mailer

import (
	"slices"

	"holdfast/backend/core/i18n"
	"holdfast/backend/desk"
	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/format/mail"
	"holdfast/backend/format/maillayout"
	"holdfast/backend/format/markdown"
	"holdfast/backend/itsm/connection"
	"holdfast/backend/itsm/mail/inbound"
	"holdfast/backend/itsm/mail/mailmodel"
	mailservice "holdfast/backend/itsm/mail/service"
	"holdfast/backend/itsm/ticket/correspondence"
	ticketservice "holdfast/backend/itsm/ticket/service"
)

// composeAddressed builds the mail of a message with recipients of its own. Every attempt has the same headers, whoever is still due.
func (s *mailSender) composeAddressed(records *desk.RecordCache, a *addressedMail) (message *mail.Outgoing, err error) {
	if a.IsNote {
		message, err = s.composeSide(records, a)
	} else {
		message, err = s.compose(records, envelope{sharedReply(records, a)})
	}
	own := mailservice.MailboxAddresses(records)
	message.To, message.Cc = correspondence.Without(a.current.To, own), correspondence.Without(a.current.Cc, own)
	message.Bcc = correspondence.Without(a.current.Bcc, own)
	if len(a.addresses) < len(message.Recipients()) {
		message.Only = a.addresses
	}
	return message, err
}

// sharedReply returns the notice of a reply. It is written for the requester if they are in To, and otherwise for nobody in particular.
func sharedReply(records *desk.RecordCache, a *addressedMail) pendingNotice {
	notice := a.notice
	requester := records.Get(notice.about.Ref(trait.FieldCaller))
	if correspondence.Overlap(a.current.To, mailservice.AddressesOf(requester)) {
		notice.to, notice.Person = requester, requester.ID
	} else if correspondence.Overlap(a.current.Cc, mailservice.AddressesOf(requester)) {
		notice.to = &record.State{ID: requester.ID} // they get their link to the portal, but the greeting is not for them
	}
	return notice
}

// composeSide builds the mail of a side conversation or a forward. It says nothing about the ticket but its number, and refers only to
// the earlier mails of its own conversation.
func (s *mailSender) composeSide(records *desk.RecordCache, a *addressedMail) (*mail.Outgoing, error) {
	notice := a.notice
	if book, err := s.AddressBook(); err == nil && book.ByAddress(a.Recipients()[0].Email) != nil {
		notice.to = book.ByAddress(a.Recipients()[0].Email) // for their language
	}
	locale, tickets := i18n.For(s.language(&notice), "en"), ticketservice.WithMerged(records, notice.about)
	reference := correspondence.Reference(notice.about.Text(trait.FieldNumber), a.Side)
	content := &maillayout.Message{
		Locale: locale, Sections: []maillayout.Section{{Body: a.Text}}, Signature: s.signature(records, locale, a.Author, a.Text),
		Footer: []string{markdown.Escape(locale.Text(i18n.T(
			"correspondence.keepReference", "When you reply, please keep the reference {{.reference}} in the subject.",
			"reference", reference,
		)))},
	}
	if a.Quoted != "" {
		content.Sections[0].QuoteTitle = locale.Text(i18n.T("correspondence.forwardedMessage", "Forwarded message"))
		content.Sections[0].Quote, notice.Text = a.Quoted, a.Text+a.Quoted // its pictures are embedded too
	}
	earlier := slices.DeleteFunc(correspondence.Messages(tickets...), func(m correspondence.Message) bool {
		return m.Side != a.Side || m.When() >= a.When()
	})
	subject := reference + " " + a.Subject
	if len(earlier) > 0 {
		subject = "Re: " + subject
	}
	message := s.newMail(records, s.Connection, subject, content)
	message.ID, message.Submitted = sideMessageID(notice.delivery.ID, message.From.Email), ""
	message.References = s.sideReferences(records, tickets, earlier)
	return message, s.attachFiles(message, envelope{notice})
}

// sideMessageID has no ticket number, because a number would lead an answer into the public conversation if the delivery is unknown.
func sideMessageID(delivery record.ID, from string) string { return mail.MessageID("", delivery, from) }

// sideReferences returns the Message-IDs of the latest messages of a side conversation on some tickets, oldest first.
func (s *mailSender) sideReferences(records *desk.RecordCache, tickets []*record.State, messages []correspondence.Message) (ids []string) {
	known := map[record.ID]string{}
	for _, state := range tickets {
		for _, received := range records.Referring(mailmodel.KindMail, connection.FieldAbout, state.ID) {
			known[inbound.EntryOfMail(received)] = received.Text(mailmodel.FieldMessageID)
		}
		for _, m := range messages {
			if delivery := records.Get(mailservice.AddressedDeliveryID(state.ID, m.ID, 0)); delivery != nil {
				known[m.ID] = sideMessageID(delivery.ID, s.Connection.Text(identity.FieldEmail))
			}
		}
	}
	for _, m := range messages {
		if known[m.ID] != "" {
			ids = append(ids, known[m.ID])
		}
	}
	return ids[max(len(ids)-referencesMax, 0):]
}
