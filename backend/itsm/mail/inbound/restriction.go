package inbound

import (
	"cmp"

	"holdfast/backend/engine/record"
	"holdfast/backend/itsm/connection"
	"holdfast/backend/itsm/mail/mailmodel"
)

// restrictionFor returns the team for a new ticket or a quarantined mail: the one for which it was held as spam, the mailbox's, or else
// that of related, a record that the mail refers to and may quote. related may be nil.
func (r *mailRouter) restrictionFor(related *record.State) record.ID {
	none := &record.State{}
	return cmp.Or(cmp.Or(r.Held, none).RestrictedTo(), r.Mailbox.Ref(mailmodel.FieldRestrictTo), cmp.Or(related, none).RestrictedTo())
}

// withinRestriction returns the thread that the mail may continue, which is normally t. If this mailbox restricts its tickets to a team and
// t's ticket is not restricted to that team, the result names the ticket only as related, so that the mail opens a new one. An answer to a
// mail that went through this mailbox stays in t.
func (r *mailRouter) withinRestriction(t thread) thread {
	team, previous := r.Mailbox.Ref(mailmodel.FieldRestrictTo), cmp.Or(t.answered, t.earlier)
	cameThisWay := previous != nil && previous.Ref(connection.FieldConnection) != record.ID{} && r.cameByThisQueue(previous)
	if team == (record.ID{}) || t.about == nil || t.about.RestrictedTo() == team || cameThisWay {
		return t
	}
	return thread{related: t.about}
}
