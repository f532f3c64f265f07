package service

import (
	"cmp"
	"slices"

	"holdfast/backend/desk"
	"holdfast/backend/engine/record"
	"holdfast/backend/itsm/connection"
)

// OutgoingMailboxes returns the mailboxes that can send, including paused ones, oldest first.
func OutgoingMailboxes(records *desk.RecordCache) []*record.State {
	return slices.DeleteFunc(records.Find(connection.KindMailbox, nil), func(mailbox *record.State) bool {
		return !slices.Contains(connection.Jobs(mailbox), connection.Outbound)
	})
}

// SendingMailbox returns the oldest active mailbox that can send, or nil.
func SendingMailbox(records *desk.RecordCache) *record.State {
	isPaused := func(mailbox *record.State) bool { return !connection.IsActive(mailbox) }
	return cmp.Or(slices.DeleteFunc(OutgoingMailboxes(records), isPaused)...)
}

// HasOutgoingMailbox reports whether email is accepted for sending. A paused mailbox counts, because its email waits until it is resumed.
// What cannot wait, such as a page, needs a SendingMailbox.
func HasOutgoingMailbox(records *desk.RecordCache) bool { return len(OutgoingMailboxes(records)) > 0 }
