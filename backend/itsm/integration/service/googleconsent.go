package service

import (
	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/record"
	"holdfast/backend/itsm/integration/connection"
)

// ConsentSettings identifies the settings for which a consent is given.
func ConsentSettings(mailbox *record.State) string {
	return connection.SecretAudience(mailbox) + " " + mailbox.Text(identity.FieldEmail) + " " + mailbox.Text(connection.FieldClient)
}
