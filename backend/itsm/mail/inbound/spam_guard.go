package inbound

import (
	"cmp"
	"slices"
	"strings"

	"holdfast/backend/core/i18n"
	"holdfast/backend/desk"
	"holdfast/backend/engine/attachment"
	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/policy"
	"holdfast/backend/engine/record"
	"holdfast/backend/format/mail"
	"holdfast/backend/itsm/connection"
	"holdfast/backend/itsm/mail/mailmodel"
	mailservice "holdfast/backend/itsm/mail/service"
)

// setsOnly reports whether a mutation sets a field and nothing with it.
func setsOnly(m *record.Mutation, field string) bool {
	return m.Op == record.OpSet && m.Field == field && len(m.With) == 0
}

func isRelease(m *record.Mutation) bool {
	return setsOnly(m, mailmodel.FieldOutcome) && m.Value.AsText() == mailmodel.Released
}

// spamPermission lets agents release mail and block senders. Any other edit of a mail's record stays privileged.
func spamPermission(m *record.Mutation) string {
	if isRelease(m) || setsOnly(m, mailmodel.FieldBlockedSender) {
		return policy.TicketEdit
	}
	return ""
}

// guardSpam refuses the release of a mail that is not held, and a block that is not its author's to make.
func guardSpam(c *desk.GuardContext) (*record.Reason, error) {
	m := c.Mutation
	if c.Author == (record.ID{}) || m.Op.Redacts() || !m.Writes(mailmodel.FieldOutcome, mailmodel.FieldBlockedSender) {
		return nil, nil
	}
	state := c.Existing(m.Record)
	if isRelease(m) && state != nil && (!mailmodel.IsHeld(state) || len(attachment.Of(state)) == 0) {
		return desk.Invalid(spamGoneMessage), nil
	}
	if !m.Writes(mailmodel.FieldBlockedSender) {
		return nil, nil
	}
	mailbox := cmp.Or(c.Edited[connection.FieldConnection].AsRef(), cmp.Or(state, &record.State{}).Ref(connection.FieldConnection))
	team := cmp.Or(c.Records.Get(mailbox), &record.State{}).Ref(mailmodel.FieldRestrictTo)
	address := c.Edited[mailmodel.FieldBlockedSender].AsText()
	switch {
	case team != record.ID{} && !identity.IsMember(c.Reader, c.Author, team):
		return desk.Forbidden(i18n.T(
			"spam.restrictedMailbox", "This mailbox is restricted to a team. Ask a member of the team to block or unblock its senders.",
		)), nil
	case address != "" && isOfServiceDesk(c.Records, address):
		return desk.Invalid(i18n.T(
			"spam.ownAddress",
			"This address belongs to an agent or a mailbox and cannot be blocked. If it was forged, tell your mail administrator.",
		)), nil
	}
	return nil, nil
}

var spamGoneMessage = i18n.T(
	"spam.gone", "This email is no longer in the spam list. If it has expired or was erased, look for it on the mail server.",
)

// isOfServiceDesk reports whether an address is that of a mailbox or an agent.
func isOfServiceDesk(records *desk.RecordCache, address string) bool {
	person := identity.NewAddressBook(records.Find(identity.Person, nil)).ByAddress(address)
	return person != nil && records.Desk().IsAgent(person.ID) ||
		slices.Contains(mailservice.MailboxAddresses(records), mail.Address{Email: strings.ToLower(address)})
}

// followsRelease reports whether an edit releases or expires a mail that somebody has released in the meantime.
func followsRelease(r record.Reader, e *record.Edit) (bool, error) {
	if len(e.Mutations) != 1 || !setsOnly(&e.Mutations[0], mailmodel.FieldOutcome) {
		return false, nil
	}
	m := &e.Mutations[0]
	state, err := r.Committed(m.Record)
	isReleased := state != nil && state.Text(mailmodel.FieldOutcome) == mailmodel.Released
	return isReleased && (isRelease(m) || m.Value.AsText() == mailmodel.Expired), err
}
