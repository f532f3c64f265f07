package service

import (
	"slices"
	"strings"
	"time"

	"holdfast/backend/desk"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/itsm/connection"
	connectionservice "holdfast/backend/itsm/connection/service"
	ticketservice "holdfast/backend/itsm/ticket/service"
)

// MailDelay is how long an email waits. It combines edits made in quick succession into one email, and leaves time to undo a message.
const MailDelay = 10 * time.Second

// EntryMail is what a device knows about the emails that carry one reply or note.
type EntryMail struct {
	IsSent bool      // at least one recipient has received it
	DueAt  time.Time // when the first of the waiting emails can leave; zero if none is waiting or can still be queued
}

// MailOfEntry returns the state of the emails that carry a ticket's reply or note. Read errors are kept for records.Err.
func MailOfEntry(records *desk.RecordCache, ticket *record.State, entry *record.Item) (state EntryMail) {
	var deliveries []*record.State
	for _, member := range ticketservice.WithMerged(records, ticket) {
		deliveries = append(deliveries, records.Referring(connection.KindDelivery, connection.FieldAbout, member.ID)...)
	}
	isWaiting := func(delivery *record.State) bool {
		return delivery.Text(connection.FieldDeliveryStatus) == connection.Waiting
	}
	since, hasWaiting := entry.When().Time(), false
	for _, own := range deliveries {
		if !strings.HasSuffix(own.Text(connection.FieldTopic), entry.ID.String()) {
			continue
		}
		state.IsSent = state.IsSent || own.Text(connection.FieldDeliveryStatus) == connection.Sent
		hasWaiting = hasWaiting || isWaiting(own)
	}
	// A notification joins an earlier one that is still waiting for the requester, and leaves with it.
	if !entry.Value.AsNamed()[trait.ItemOutgoing].AsFlag() {
		for _, other := range slices.DeleteFunc(deliveries, func(one *record.State) bool { return !isWaiting(one) }) {
			person, queued := other.Ref(connection.FieldRecipient), other.Created.When().Time()
			if person != (record.ID{}) && queued.Before(since) && ticketservice.IsRequester(records, ticket, person) {
				since = queued
			}
		}
	}
	if hasWaiting || connectionservice.HasOutgoingMailbox(records) {
		state.DueAt = since.Add(MailDelay)
	}
	return state
}
