package inbound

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
	"holdfast/backend/itsm/connection"
	"holdfast/backend/itsm/mail/mailmodel"
	ticketservice "holdfast/backend/itsm/ticket/service"
)

// A mail to several mailboxes is received once for each queue, which is the team and the site that a mailbox names. The id of the first
// copy's record follows from the Message-ID alone, and those of further copies also from their mailbox.

// furtherCopyID returns the id under which a mailbox records its copy of a mail that another queue's mailbox has already received.
func furtherCopyID(messageID string, mailbox record.ID) record.ID {
	return uuid.NewSHA1(mailmodel.MailID(messageID), mailbox[:])
}

// ReceivedMail detects a duplicate: it returns the record of the mail if this mailbox, or one with the same address or the same team
// and site, has received it already, and nil otherwise.
func ReceivedMail(d *desk.Desk, a *IncomingMail) (*record.State, error) {
	s := &mailRouter{IncomingMail: a, desk: d, records: d.Records()}
	copies := slices.DeleteFunc(s.copiesOf(a.ID), func(one *record.State) bool { return !s.cameByThisQueue(one) })
	return cmp.Or(copies...), s.records.Err()
}

// copiesOf returns the records of the received mail with a Message-ID.
func (r *mailRouter) copiesOf(messageID string) []*record.State {
	first := r.firstCopyOf(messageID)
	if first == nil {
		return nil
	}
	copies := []*record.State{first}
	for _, mailbox := range r.records.Find(connection.KindMailbox, nil) {
		if further := r.records.Get(furtherCopyID(messageID, mailbox.ID)); further != nil {
			copies = append(copies, further)
		}
	}
	return copies
}

// cameByThisQueue reports whether a received mail or a delivery went through this mailbox, or one with the same address or the same
// team, site and restriction. It is also true if that mailbox is unknown.
func (r *mailRouter) cameByThisQueue(mailRecord *record.State) bool {
	other := r.records.Get(mailRecord.Ref(connection.FieldConnection))
	return other == nil || strings.EqualFold(other.Text(identity.FieldEmail), r.Mailbox.Text(identity.FieldEmail)) ||
		other.Ref(trait.FieldTeam) == r.Mailbox.Ref(trait.FieldTeam) &&
			other.Ref(connection.FieldSite) == r.Mailbox.Ref(connection.FieldSite) &&
			other.Ref(mailmodel.FieldRestrictTo) == r.Mailbox.Ref(mailmodel.FieldRestrictTo)
}

// handledByOtherMailbox reports whether an incoming mail continues a conversation of another team's active mailbox and is addressed to
// both mailboxes, so that the other one receives its own copy. It is false for automatic mail and for a ticket of this mailbox's team.
func (r *mailRouter) handledByOtherMailbox(t thread) bool {
	mailRecord, team := cmp.Or(t.answered, t.earlier), r.Mailbox.Ref(trait.FieldTeam)
	if mailRecord == nil || r.Automatic || r.cameByThisQueue(mailRecord) || team != (record.ID{}) && t.about.Ref(trait.FieldTeam) == team {
		return false
	}
	other := r.records.Get(mailRecord.Ref(connection.FieldConnection))
	return !other.Archived && connection.IsActive(other) && isAddressedTo(r.Mail, other) && isAddressedTo(r.Mail, r.Mailbox)
}

// isAddressedTo reports whether a mail has a mailbox's address or one of its aliases in To or Cc.
func isAddressedTo(m *mail.Mail, mailbox *record.State) bool {
	own := mailmodel.AddressesOf(mailbox)
	return slices.ContainsFunc(m.Others, func(one mail.Address) bool { return slices.Contains(own, strings.ToLower(one.Email)) })
}

// ticketsOfCopies returns the records on which other mailboxes have put this mail.
func (r *mailRouter) ticketsOfCopies() (tickets []*record.State) {
	for _, one := range r.copiesOf(r.ID) {
		if about := ticketservice.CurrentTicket(r.records, r.records.Get(one.Ref(connection.FieldAbout))); about != nil {
			tickets = append(tickets, about)
		}
	}
	return tickets
}
