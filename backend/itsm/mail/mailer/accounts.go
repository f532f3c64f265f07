package mailer

import (
	"holdfast/backend/core/fault"
	"holdfast/backend/engine/record"
	"holdfast/backend/itsm/connection"
	"holdfast/backend/itsm/mail/mailmodel"
	"holdfast/backend/remote"
)

// account returns the servers and credentials of a mailbox. One that only sends may have no secret.
func (c *Mailer) account(mailbox *record.State) (*remote.Account, error) {
	secret, err := c.Secret(mailbox)
	if reading, _ := connection.MailServers(mailbox); err != nil && (reading != "" || !fault.Is(err, fault.NotFound)) {
		return nil, err
	}
	return remote.NewAccount(mailbox, secret)
}

// sendingAccount returns the account through which a mailbox sends: its relay if it has one, and otherwise its own.
func (c *Mailer) sendingAccount(mailbox *record.State) (*remote.Account, error) {
	if !connection.HasRelay(mailbox) {
		return c.account(mailbox)
	}
	if mailbox.Text(mailmodel.FieldRelayUser) == "" {
		return remote.NewRelayAccount(mailbox, "")
	}
	secret, err := c.Secret(connection.RelayOf(mailbox))
	switch {
	case fault.Is(err, fault.NotFound):
		return nil, fault.New(fault.NotFound, "connector.sendingAccount", connection.RelaySecretMissing)
	case fault.Is(err, fault.Forbidden):
		return nil, fault.New(fault.Forbidden, "connector.sendingAccount", connection.RelaySecretOutdated)
	case err != nil:
		return nil, err
	}
	return remote.NewRelayAccount(mailbox, secret)
}
