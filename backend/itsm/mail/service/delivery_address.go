package service

import (
	"holdfast/backend/desk"
	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/record"
	"holdfast/backend/itsm/connection"
)

// DeliveryAddress returns the address to which a delivery to a person went, or will go if it is waiting. A delivery stores no address,
// because that would outlive an erasure, so a former one comes from the person's history. It is empty if it is erased or unknown.
func DeliveryAddress(records *desk.RecordCache, delivery, person *record.State) string {
	address := person.Text(identity.FieldEmail)
	if address == record.Removed {
		return ""
	}
	// A later bounce changes the status, but not the number of attempts.
	sentAt := delivery.Origin(connection.FieldAttempts).At
	if delivery.Text(connection.FieldDeliveryStatus) == connection.Waiting ||
		address != "" && person.Origin(identity.FieldEmail).At <= sentAt {
		return address
	}
	rows, _ := records.Desk().History(person.ID)
	for _, row := range rows {
		if row.Field == identity.FieldEmail && row.At > sentAt {
			if former := row.From.AsText(); former != record.Removed {
				return former
			}
			break
		}
	}
	return ""
}
