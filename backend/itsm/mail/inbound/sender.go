package inbound

import (
	"cmp"
	"regexp"
	"slices"

	"holdfast/backend/desk"
	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/record"
	"holdfast/backend/format/mail"
	"holdfast/backend/itsm/connection"
	mailservice "holdfast/backend/itsm/mail/service"
	"holdfast/backend/itsm/ticket/correspondence"
)

// From can be verified (see evidence.go), but Reply-To and X-Original-From cannot. These therefore name the requester of a new ticket,
// and never give access to an existing ticket or an agent's rights.

// isAgent reports whether an address belongs to a person who may edit tickets.
func (r *mailRouter) isAgent(address mail.Address) bool {
	person := r.Book.Correspondent(address.Email)
	return person != nil && r.desk.IsAgent(person.ID)
}

// sentByAgent reports whether an agent sent the mail, directly or through a mailing list. The addresses are not verified, so use the
// result only to restrict who reads a mail, never to grant access.
func (r *mailRouter) sentByAgent() bool {
	return r.isAgent(r.From) || r.Relayed && r.isAgent(r.OnBehalfOf)
}

// isMailboxAddress reports whether an email address is one of the service desk's own.
func (r *mailRouter) isMailboxAddress(address mail.Address) bool {
	return slices.Contains(r.Own, address.Email)
}

// isLoop reports whether one of the mailboxes sent the mail. A web form that sends from a mailbox's address names its user in Reply-To.
func (r *mailRouter) isLoop() bool {
	return r.isMailboxAddress(r.requester()) || r.Relayed && r.isMailboxAddress(r.OnBehalfOf)
}

// requester returns the address for which the mail would open a ticket: the one on whose behalf it was sent, unless that is empty or a
// mailbox's own, and otherwise From.
func (r *mailRouter) requester() mail.Address {
	if r.isMailboxAddress(r.OnBehalfOf) {
		return r.From
	}
	return cmp.Or(r.OnBehalfOf, r.From)
}

// sender returns the address whose permissions apply to the mail: From, or the original author if a mailing list in a mailbox's own
// domain relayed it and that author is not an agent.
func (r *mailRouter) sender() mail.Address {
	ownDomain := slices.ContainsFunc(r.Own, func(own string) bool { return mail.Domain(own) == mail.Domain(r.From.Email) })
	if r.Relayed && ownDomain && !r.isAgent(r.OnBehalfOf) {
		return r.OnBehalfOf
	}
	return r.From
}

// author returns the address to record as the mail's author. That is the requester for a new ticket (the zero thread) and for an answer
// to a mail that was sent to that requester, since only the recipient knows its Message-ID. Otherwise, or if the requester or From is
// an agent, it is the sender, except that an unverified agent opens no ticket for somebody else.
func (r *mailRouter) author(t thread) mail.Address {
	claimed := r.requester()
	if (t.about == nil || r.answersMailTo(t, claimed)) && !r.isAgent(claimed) && !r.isAgent(r.From) ||
		t.about == nil && r.isAgent(r.From) && !r.isVerified {
		return claimed
	}
	return r.sender()
}

// answersMailTo reports whether the mail answers one that Holdfast sent to the person with an address alone.
func (r *mailRouter) answersMailTo(t thread, address mail.Address) bool {
	if m, _ := mailservice.AddressedMessage(r.records, t.answered); m != nil {
		return len(m.Recipients()) == 1 && correspondence.Includes(m.Recipients(), address.Email)
	}
	person := r.Book.Correspondent(address.Email)
	return t.answered != nil && person != nil && t.answered.Ref(connection.FieldRecipient) == person.ID
}

// otherRecipients returns the people in To and Cc, without the sender and the mailboxes.
func (r *mailRouter) otherRecipients() []mail.Address {
	return slices.DeleteFunc(slices.Clone(r.Others), func(recipient mail.Address) bool {
		return recipient.Email == r.From.Email || recipient.Email == r.sender().Email || r.isMailboxAddress(recipient)
	})
}

// plainName matches a name that cannot pass for an address or a link, and has no invisible characters.
var plainName = regexp.MustCompile(`^\pL[\pL\pM\d .,'’()&·・-]{0,99}$`)

// nameSender queues the edit that gives the name in From to a person whom the system created under their address. Anybody can write any
// name there, so it never renames an agent or takes the name of another person. Lists, forms and robots put other people's names into
// From, and whoever adds a mail file may only create people.
func (r *mailRouter) nameSender() {
	known := r.Book.ByAddress(r.From.Email)
	if known == nil || !plainName.MatchString(r.From.Name) || r.Automatic || r.OnBehalfOf.Email != "" || r.isFromFile() {
		return
	}
	person := r.records.Get(known.ID)
	if person == nil || person.Text(identity.FieldTitle) != r.From.Email || person.Origin(identity.FieldTitle).Author != (record.ID{}) ||
		person.Origin(identity.FieldTitle).Edit != person.Created.Edit || r.isAgent(r.From) ||
		len(r.records.EverNamed(identity.Person, r.From.Name)) > 0 {
		return
	}
	r.addPersonEdits(r.desk.UpsertDrafts(desk.Creation{
		ID: person.ID, Action: desk.ActionMail, Fields: map[string]record.Value{identity.FieldTitle: record.Text(r.From.Name)},
	}))
}
