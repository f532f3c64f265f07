package service

import (
	"cmp"

	"holdfast/backend/desk"
	"holdfast/backend/engine/record"
	"holdfast/backend/itsm/connection"
	connectionservice "holdfast/backend/itsm/connection/service"
)

// ActivePortal returns the record of the portal that is being served, or nil.
func ActivePortal(records *desk.RecordCache) *record.State {
	return cmp.Or(connectionservice.Active(records, connection.KindPortal)...)
}

// SignInMailbox returns the oldest active mailbox that may send a person's link to a portal, or nil. person is nil for a new address.
func SignInMailbox(records *desk.RecordCache, portal, person *record.State) *record.State {
	for _, mailbox := range connectionservice.OutgoingMailboxes(records) {
		if connection.IsActive(mailbox) && MaySignIn(records, person, portal, mailbox) {
			return mailbox
		}
	}
	return nil
}
