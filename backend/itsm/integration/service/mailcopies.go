package service

import (
	"cmp"
	"slices"
	"strings"

	"github.com/google/uuid"

	"holdfast/backend/desk"
	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/format/mail"
	"holdfast/backend/itsm/integration/connection"
	ticketservice "holdfast/backend/itsm/ticket/service"
)

// A mail to several mailboxes is received once for each queue, which is the team and the site that a mailbox names. The id of the first
// copy's record follows from the Message-ID alone, and those of further copies also from their mailbox.

// furtherCopyID returns the id of the record of a mail that another queue has received first.
func furtherCopyID(messageID string, mailbox record.ID) record.ID {
	return uuid.NewSHA1(connection.MailID(messageID), mailbox[:])
}

// ReceivedMail returns the record of the mail if the mailbox's queue has it already, and nil otherwise.
func ReceivedMail(d *desk.Desk, a *IncomingMail) (*record.State, error) {
	s := &mailRouter{IncomingMail: a, desk: d, records: d.Records()}
	copies := slices.DeleteFunc(s.copiesOf(a.ID), func(one *record.State) bool { return !s.cameByThisQueue(one) })
	return cmp.Or(copies...), s.records.Err()
}

// copiesOf returns the records of the received mail with a Message-ID.
func (s *mailRouter) copiesOf(messageID string) []*record.State {
	first := s.records.Get(connection.MailID(messageID))
	if first == nil {
		return nil
	}
	copies := []*record.State{first}
	for _, mailbox := range s.records.Find(connection.KindMailbox, nil) {
		if further := s.records.Get(furtherCopyID(messageID, mailbox.ID)); further != nil {
			copies = append(copies, further)
		}
	}
	return copies
}

// cameByThisQueue reports whether a received mail or a delivery went through this mailbox, or one with the same address or queue.
func (s *mailRouter) cameByThisQueue(mailRecord *record.State) bool {
	other := s.records.Get(mailRecord.Ref(connection.FieldConnection))
	return other == nil || strings.EqualFold(other.Text(identity.FieldEmail), s.Mailbox.Text(identity.FieldEmail)) ||
		other.Ref(trait.FieldTeam) == s.Mailbox.Ref(trait.FieldTeam) &&
			other.Ref(connection.FieldSite) == s.Mailbox.Ref(connection.FieldSite)
}

// handledByOtherMailbox reports whether the thread is another team's, whose own mailbox the mail is also addressed to.
func (s *mailRouter) handledByOtherMailbox(t thread) bool {
	mailRecord, team := cmp.Or(t.answered, t.earlier), s.Mailbox.Ref(trait.FieldTeam)
	if mailRecord == nil || s.Automatic || s.cameByThisQueue(mailRecord) || team != (record.ID{}) && t.about.Ref(trait.FieldTeam) == team {
		return false
	}
	addressed := func(mailbox *record.State) bool {
		return slices.ContainsFunc(s.Others, func(one mail.Address) bool {
			return strings.EqualFold(one.Email, mailbox.Text(identity.FieldEmail))
		})
	}
	other := s.records.Get(mailRecord.Ref(connection.FieldConnection))
	return !other.Archived && connection.IsActive(other) && addressed(other) && addressed(s.Mailbox)
}

// ticketsOfCopies returns the records on which other mailboxes have put this mail.
func (s *mailRouter) ticketsOfCopies() (tickets []*record.State) {
	for _, one := range s.copiesOf(s.ID) {
		if about := ticketservice.CurrentTicket(s.records, s.records.Get(one.Ref(connection.FieldAbout))); about != nil {
			tickets = append(tickets, about)
		}
	}
	return tickets
}
