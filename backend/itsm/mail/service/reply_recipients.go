package service

import (
	"cmp"
	"slices"
	"strings"

	"holdfast/backend/desk"
	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/format/mail"
	"holdfast/backend/itsm/connection"
	"holdfast/backend/itsm/mail/mailmodel"
	"holdfast/backend/itsm/people/notification"
	"holdfast/backend/itsm/ticket/correspondence"
	ticketservice "holdfast/backend/itsm/ticket/service"
)

// MailboxAddresses returns the addresses and aliases of the service desk's own mailboxes.
func MailboxAddresses(records *desk.RecordCache) (own []mail.Address) {
	for _, mailbox := range records.Find(connection.KindMailbox, nil) {
		for _, address := range mailmodel.AddressesOf(mailbox) {
			own = append(own, mail.Address{Email: address})
		}
	}
	return own
}

// AddressesOf returns all email addresses of a person, who may be nil.
func AddressesOf(person *record.State) (all []mail.Address) {
	if person != nil {
		for _, email := range append(identity.OtherEmails(person), person.Text(identity.FieldEmail)) {
			all = append(all, mail.Address{Email: email})
		}
	}
	return all
}

// RecipientOf returns the name and address under which a person is mailed, or nothing if they cannot be.
func RecipientOf(person *record.State) []mail.Address {
	email := strings.ToLower(identity.Address(person))
	if email == "" {
		return nil
	}
	if name := person.Text(identity.FieldTitle); !strings.EqualFold(name, email) {
		return []mail.Address{{Name: name, Email: email}}
	}
	return []mail.Address{{Email: email}}
}

// ReplyRecipients returns whom a reply to all on a ticket addresses: the people of its own party and of each ticket merged into it.
func ReplyRecipients(records *desk.RecordCache, state *record.State) correspondence.Header {
	return replyToAll(partiesOf(records, state))
}

// replyToAll joins what is proposed for some parties, with each address once.
func replyToAll(parties []party) (all correspondence.Header) {
	for i := range parties {
		all.To = append(all.To, correspondence.Without(parties[i].proposed.To, all.To)...)
	}
	for i := range parties {
		all.Cc = append(all.Cc, correspondence.Without(parties[i].proposed.Cc, all.Recipients())...)
	}
	return all
}

// SideRecipients returns whom a reply to all in a side conversation addresses. The requesters of a ticket are among them only if an
// agent's latest message addressed them, so that a supplier who copies one does not expose the conversation.
func SideRecipients(records *desk.RecordCache, state *record.State, side *correspondence.SideConversation) correspondence.Header {
	var requesters, chosen []mail.Address
	for _, member := range ticketservice.WithMerged(records, state) {
		requesters = append(requesters, AddressesOf(records.Get(member.Ref(trait.FieldCaller)))...)
	}
	for _, m := range side.Messages {
		if m.Outgoing {
			chosen = slices.Concat(m.To, m.Cc)
		}
	}
	all, hidden := correspondence.ReplyAll(side.Messages), correspondence.Without(requesters, chosen)
	all.To, all.Cc = correspondence.Without(all.To, hidden), correspondence.Without(all.Cc, hidden)
	return withoutMailboxes(records, all)
}

// withoutMailboxes removes the service desk's own addresses and invalid ones, and whatever exceeds correspondence.RecipientsMax.
func withoutMailboxes(records *desk.RecordCache, all correspondence.Header) correspondence.Header {
	own, room := MailboxAddresses(records), correspondence.RecipientsMax
	for _, list := range []*[]mail.Address{&all.To, &all.Cc} {
		kept := slices.DeleteFunc(correspondence.Without(*list, own), func(one mail.Address) bool { return !mail.IsAddress(one.Email) })
		*list = kept[:min(len(kept), room)]
		room -= len(*list)
	}
	return all
}

// isAddressedDirectly reports whether a reply with recipients of its own replaces the mail for a notice about a ticket: its person is one
// of them, or its author has left them out. If the author wrote to the requester, somebody who has become the requester since is notified.
func isAddressedDirectly(records *desk.RecordCache, notice *notification.Notice, about, person *record.State) bool {
	if notice.Occasion != notification.Answer && notice.Occasion != notification.Reply {
		return false
	}
	m := correspondence.Find(correspondence.Messages(cmp.Or(records.Get(notice.Source), &record.State{})), notice.Item)
	switch {
	case m == nil || !m.Outgoing:
		return false
	case correspondence.Overlap(AddressesOf(person), m.Recipients()):
		return true
	case notice.Person == about.Ref(trait.FieldCaller):
		return !slices.ContainsFunc(m.Requesters, func(one mail.Address) bool { return m.PartyOf(one.Email) == about.ID })
	}
	return correspondence.Overlap(AddressesOf(person), m.Removed) && !records.Desk().IsAgent(person.ID)
}

// CurrentRecipients returns those recipients of an outgoing message who are mailed under the number of the ticket about, and may still
// receive it. A requester or watcher must still be one, at that address. A restriction that the author did not know of leaves only the
// requester and the team.
func CurrentRecipients(
	records *desk.RecordCache, book identity.AddressBook, m *correspondence.Message, about *record.State,
) correspondence.Header {
	p := participantsOf(records, records.Get(m.Ticket), about)
	header, wereParticipants := m.Header, m.Participants()
	header.KeepRecipients(func(email string) bool {
		switch {
		case m.PartyOf(email) != about.ID:
			return false
		case correspondence.Includes(wereParticipants, email):
			return p.isRequester(email) || p.isWatcher(email)
		case p.restriction == record.ID{}, p.restriction == m.Restriction, !m.IsNote && p.isRequester(email):
			return true
		}
		person := book.ByAddress(email)
		return person != nil && identity.IsMember(records.Reader(), person.ID, p.restriction)
	})
	return header
}
