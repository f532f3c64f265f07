package service

import (
	"cmp"

	"holdfast/backend/engine/record"
	"holdfast/backend/itsm/integration/connection"
)

// restrictionFor returns the team for a new ticket or a quarantined mail: the mailbox's, or else that of related, a record that the mail
// refers to and may quote. related may be nil.
func (r *mailRouter) restrictionFor(related *record.State) record.ID {
	return cmp.Or(r.Mailbox.Ref(connection.FieldRestrictTo), cmp.Or(related, &record.State{}).RestrictedTo())
}

// withinRestriction keeps a mail to a restricting mailbox off a ticket that other people read, unless it answers a mail that went through
// this mailbox. It then opens a related ticket instead.
func (r *mailRouter) withinRestriction(t thread) thread {
	team, previous := r.Mailbox.Ref(connection.FieldRestrictTo), cmp.Or(t.answered, t.earlier)
	if team == (record.ID{}) || t.about == nil || t.about.RestrictedTo() == team || previous != nil && r.cameByThisQueue(previous) {
		return t
	}
	return thread{related: t.about}
}
