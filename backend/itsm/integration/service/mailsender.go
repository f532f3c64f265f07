package service

import (
	"cmp"
	"slices"

	"holdfast/backend/format/mail"
	"holdfast/backend/itsm/integration/connection"
)

// Mail servers can verify From, but anybody can write any Reply-To or X-Original-From. These therefore name the requester of a new ticket,
// and never give access to an existing ticket or an agent's rights.

// isAgent reports whether an address belongs to a person who may edit tickets.
func (s *mailRouter) isAgent(address mail.Address) bool {
	person := s.Book.ByAddress(address.Email)
	return person != nil && s.desk.IsAgent(person.ID)
}

// sentByAgent reports whether an agent sent the mail, directly or through a mailing list. It restricts who reads a mail and grants
// nothing.
func (s *mailRouter) sentByAgent() bool {
	return s.isAgent(s.From) || s.Relayed && s.isAgent(s.OnBehalfOf)
}

func (s *mailRouter) isMailboxAddress(address mail.Address) bool {
	return slices.Contains(s.Own, address.Email)
}

// isLoop reports whether one of the mailboxes sent the mail. A web form that sends from a mailbox's address names its user in Reply-To.
func (s *mailRouter) isLoop() bool {
	return s.isMailboxAddress(s.requester()) || s.Relayed && s.isMailboxAddress(s.OnBehalfOf)
}

// requester returns for whom the mail would open a ticket.
func (s *mailRouter) requester() mail.Address {
	if s.isMailboxAddress(s.OnBehalfOf) {
		return s.From
	}
	return cmp.Or(s.OnBehalfOf, s.From)
}

// sender returns whose access the mail has: that of From, or of the original author if a group in a mailbox's own domain relayed it.
func (s *mailRouter) sender() mail.Address {
	ownDomain := slices.ContainsFunc(s.Own, func(own string) bool { return mail.Domain(own) == mail.Domain(s.From.Email) })
	if s.Relayed && ownDomain && !s.isAgent(s.OnBehalfOf) {
		return s.OnBehalfOf
	}
	return s.From
}

// author returns in whose name the mail is recorded on a thread; the zero thread stands for a new ticket. Only its recipient knows the
// Message-ID of a delivery, so an answer to one confirms the address that the mail claims.
func (s *mailRouter) author(t thread) mail.Address {
	claimed := s.requester()
	person := s.Book.ByAddress(claimed.Email)
	confirmed := t.answered != nil && person != nil && t.answered.Ref(connection.FieldRecipient) == person.ID
	if (t.about == nil || confirmed) && !s.isAgent(claimed) && !s.isAgent(s.From) {
		return claimed
	}
	return s.sender()
}

// otherRecipients returns the people in To and Cc, without the sender and the mailboxes.
func (s *mailRouter) otherRecipients() []mail.Address {
	return slices.DeleteFunc(slices.Clone(s.Others), func(recipient mail.Address) bool {
		return recipient.Email == s.From.Email || recipient.Email == s.sender().Email || s.isMailboxAddress(recipient)
	})
}
