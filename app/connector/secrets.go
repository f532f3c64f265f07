package connector

import (
	"bytes"
	"cmp"
	"context"
	"encoding/hex"
	"io"
	"strings"

	"filippo.io/age"

	"holdfast/app/remote"
	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/desk"
	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/record"
	"holdfast/backend/itsm/integration/connection"
	integrationservice "holdfast/backend/itsm/integration/service"
	"holdfast/sync/enrol"
)

// The keys of an encrypted secret's stored value.
const (
	ciphertextKey = "age"
	recipientsKey = "nodes"
)

// nodeRecipients returns the age recipients of all nodes that are not revoked, and their concatenated ids.
func (c *Connector) nodeRecipients() (recipients []age.Recipient, ids string) {
	for _, device := range c.desk.CommittedRecords().Find(identity.Device, map[string][]string{identity.FieldRole: {identity.RoleNode}}) {
		key, _ := hex.DecodeString(device.Text(identity.FieldKey)) // an invalid key fails the check below
		recipient, err := enrol.FileRecipient(key)
		genuine := err == nil && identity.DeviceRecord(record.DeviceOf(key)) == device.ID
		if genuine && device.Text(identity.FieldRole) == identity.RoleNode && device.Text(identity.FieldRevoked) == "" {
			recipients, ids = append(recipients, recipient), ids+device.ID.String()
		}
	}
	return recipients, ids
}

// EncryptSecret encrypts a connection's secret so that only the nodes can read it. Any device can do this offline.
func (c *Connector) EncryptSecret(conn *record.State, secret string) (record.Value, error) {
	recipients, ids := c.nodeRecipients()
	var file bytes.Buffer
	writer, err := age.Encrypt(&file, recipients...)
	if err != nil {
		return nil, fault.Wrap(
			err, fault.Unavailable, "connector.Seal",
			i18n.T("connector.noSyncNode", "This device has not connected to a sync node yet. Wait until it has synced, then try again."),
		)
	}
	_, err = io.WriteString(writer, connection.SecretAudience(conn)+"\n"+secret)
	err = cmp.Or(err, writer.Close())
	return record.Named(map[string]record.Value{ciphertextKey: record.Bytes(file.Bytes()), recipientsKey: record.Text(ids)}), err
}

// Secret decrypts a connection's committed secret. It fails with fault.NotFound if there is none, and with fault.Forbidden if it was
// encrypted for another server or other nodes.
func (c *Connector) Secret(conn *record.State) (string, error) {
	const op = "connector.Secret"
	stored, err := c.Store.Committed(connection.SecretID(conn.ID))
	if err != nil || stored == nil {
		return "", cmp.Or[error](err, fault.New(fault.NotFound, op, connection.SecretMissing))
	}
	var plain []byte
	opened, err := age.Decrypt(bytes.NewReader(stored.Shown(connection.FieldSealed).AsNamed()[ciphertextKey].AsBytes()), c.Identity)
	if err == nil {
		plain, err = io.ReadAll(opened)
	}
	secret, audienceMatches := strings.CutPrefix(string(plain), connection.SecretAudience(conn)+"\n")
	if err != nil || !audienceMatches {
		return "", fault.New(
			fault.Forbidden, op, connection.SecretOutdated,
		)
	}
	return secret, nil
}

// reencryptSecrets encrypts the secrets again when the set of nodes has changed, so that any node can become the leader.
func (c *Connector) reencryptSecrets(ctx context.Context) error {
	records := c.desk.CommittedRecords()
	for _, state := range integrationservice.Connections(records) {
		stored := records.Get(connection.SecretID(state.ID))
		if _, ids := c.nodeRecipients(); stored == nil || stored.Shown(connection.FieldSealed).AsNamed()[recipientsKey].AsText() == ids {
			continue
		}
		secret, err := c.Secret(state)
		if err != nil {
			continue // the connection's job reports this error
		}
		sealed, err := c.EncryptSecret(state, secret)
		if err == nil {
			err = c.commit(ctx, record.Draft{
				Space: stored.Space, Action: desk.ActionUpsert,
				Mutations: []record.Mutation{stored.SetMutation(connection.FieldSealed, sealed)},
			})
		}
		if err != nil {
			return err
		}
	}
	return records.Err()
}

// account returns the servers and credentials of a mailbox. One that only sends through a relay needs no secret.
func (c *Connector) account(mailbox *record.State) (*remote.Account, error) {
	secret, err := c.Secret(mailbox)
	if imap, _ := connection.MailServers(mailbox); err != nil && (imap != "" || !fault.Is(err, fault.NotFound)) {
		return nil, err
	}
	return remote.NewAccount(mailbox, secret)
}
