package connector

import (
	"errors"
	"testing"

	"github.com/google/uuid"

	"holdfast/backend/engine/record"
	"holdfast/backend/itsm/connection"
)

func TestAStoredResponseRepeatsNoneOfTheConnectionsSecrets(t *testing.T) {
	mailbox := &record.State{ID: uuid.New(), Kind: connection.KindMailbox}
	secrets := map[record.ID]string{mailbox.ID: "imap-password", connection.RelayOf(mailbox).ID: "relay-password"}
	runner := &Runner{Secret: func(holder *record.State) (string, error) { return secrets[holder.ID], nil }}
	response := errors.New("535 neither imap-password\r\n  nor relay-password is valid")
	got := runner.NewWorker(mailbox, connection.Outbound).SanitiseResponse(response).AsText()
	if want := "535 neither … nor … is valid"; got != want {
		t.Errorf("the stored response is %q, want %q", got, want)
	}
}
