package signin

import (
	"context"

	"holdfast/backend/engine/record"
	"holdfast/backend/format/maillayout"
	"holdfast/backend/itsm/connection/connector"
	"holdfast/backend/site"
)

// Node is what the portal and browser access use of the sync node that serves them.
type Node struct {
	*connector.Runner
	*connector.People
	Services *site.Services
	// SendNow sends a mail that expires quickly and must not be stored. With an empty address it only connects.
	SendNow func(ctx context.Context, mailbox *record.State, to, subject string, content *maillayout.Message) error
}
