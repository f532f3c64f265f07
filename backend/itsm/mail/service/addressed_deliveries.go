package service

import (
	"fmt"
	"strings"

	"github.com/google/uuid"

	"holdfast/backend/desk"
	"holdfast/backend/engine/record"
	"holdfast/backend/itsm/connection"
	"holdfast/backend/itsm/people/notification"
	"holdfast/backend/itsm/ticket/correspondence"
	ticketservice "holdfast/backend/itsm/ticket/service"
)

// A message with recipients of its own is one email, but has a delivery record for each recipient, so that each is retried and reported
// separately. The record holds the recipient's position in the message instead of the address, which is erased with the message. On a
// merge target there is one email for each party, and a delivery is about its recipient's own ticket.

// sideOccasion is not one for requesters, so an answer becomes an internal note.
const sideOccasion = "side"

// AddressedDeliveryID returns the id of the delivery of a ticket's message to the recipient at a position. An email's Message-ID holds
// that of its first recipient.
func AddressedDeliveryID(ticket, message record.ID, position int) record.ID {
	return uuid.NewSHA1(ticket, fmt.Appendf(nil, "%s recipient %d", message, position))
}

// AddressedTopic returns the topic of that delivery. Like a notice's key, it begins with an occasion and ends with the entry's id.
func AddressedTopic(m *correspondence.Message, position int) string {
	occasion := notification.Answer
	if m.IsNote {
		occasion = sideOccasion
	}
	return fmt.Sprintf("%s #%d %s", occasion, position, m.ID)
}

// AddressedBy returns the message and the recipient's position that a delivery stands for. It reports false for nil and other deliveries.
func AddressedBy(delivery *record.State) (message record.ID, position int, is bool) {
	if delivery == nil {
		return message, 0, false
	}
	_, rest, _ := strings.Cut(delivery.Text(connection.FieldTopic), " #")
	var id string
	if _, err := fmt.Sscanf(rest, "%d %s", &position, &id); err != nil || position < 0 {
		return message, 0, false
	}
	message, err := uuid.Parse(id)
	return message, position, err == nil
}

// AddressedMessage returns the message that a delivery sends, or nil if it is another delivery, the message was retracted or erased,
// or the merge through which it was sent has been undone.
func AddressedMessage(records *desk.RecordCache, delivery *record.State) (m *correspondence.Message, position int) {
	id, position, is := AddressedBy(delivery)
	if !is {
		return nil, 0
	}
	if about := records.Get(delivery.Ref(connection.FieldAbout)); about != nil {
		m = correspondence.Find(correspondence.Messages(about), id)
		for _, target := range ticketservice.MergeTargets(records, about) {
			if m == nil {
				m = correspondence.Find(correspondence.Messages(target.Ticket), id)
			}
		}
	}
	if m == nil || position >= len(m.Recipients()) {
		return nil, 0
	}
	return m, position
}
