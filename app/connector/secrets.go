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
	"holdfast/backend/desk"
	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/record"
	"holdfast/backend/itsm/integration/connection"
	integrationservice "holdfast/backend/itsm/integration/service"
	"holdfast/sync/enrol"
)

// Names in a sealed secret.
const (
	sealedFile = "age"
	sealedFor  = "nodes"
)

// nodes gives what encrypts to each node that is not shut out, and their ids.
func (c *Connector) nodes() (recipients []age.Recipient, ids string) {
	for _, device := range c.desk.AgreedShelf().All(identity.Device, map[string][]string{identity.FieldRole: {identity.RoleNode}}) {
		key, _ := hex.DecodeString(device.Text(identity.FieldKey)) // a bad one is no recipient
		recipient, err := enrol.FileRecipient(key)
		genuine := err == nil && identity.DeviceRecord(record.DeviceOf(key)) == device.ID
		if genuine && device.Text(identity.FieldRole) == identity.RoleNode && device.Text(identity.FieldRevoked) == "" {
			recipients, ids = append(recipients, recipient), ids+device.ID.String()
		}
	}
	return recipients, ids
}

// Seal encrypts the secret of a connection so that only the nodes can read it. Any device can, without a network.
func (c *Connector) Seal(of *record.State, secret string) (record.Value, error) {
	recipients, ids := c.nodes()
	var file bytes.Buffer
	sealing, err := age.Encrypt(&file, recipients...)
	if err != nil {
		return nil, fault.Wrap(err, fault.Unavailable, "connector.Seal", "This device knows no sync node yet. Wait until it is up to date.")
	}
	_, err = io.WriteString(sealing, connection.Audience(of)+"\n"+secret)
	err = cmp.Or(err, sealing.Close())
	return record.Named(map[string]record.Value{sealedFile: record.Bytes(file.Bytes()), sealedFor: record.Text(ids)}), err
}

// Secret opens the agreed one. Faults: fault.NotFound (there is none), fault.Forbidden.
func (c *Connector) Secret(of *record.State) (string, error) {
	const op = "connector.Secret"
	kept, err := c.Store.Committed(connection.SecretOf(of.ID))
	if err != nil || kept == nil {
		return "", cmp.Or[error](err, fault.New(fault.NotFound, op, "Its secret is still missing."))
	}
	var plain []byte
	opened, err := age.Decrypt(bytes.NewReader(kept.Shown(connection.FieldSealed).AsNamed()[sealedFile].AsBytes()), c.Identity)
	if err == nil {
		plain, err = io.ReadAll(opened)
	}
	secret, meant := strings.CutPrefix(string(plain), connection.Audience(of)+"\n")
	if err != nil || !meant {
		return "", fault.New(fault.Forbidden, op, "The secret was given for another server or certificate, or for other nodes. Enter it again.")
	}
	return secret, nil
}

// reseal hands the secrets on to nodes that have come, so that any of them can lead.
func (c *Connector) reseal(ctx context.Context) error {
	shelf := c.desk.AgreedShelf()
	for _, state := range integrationservice.Connections(shelf) {
		kept := shelf.One(connection.SecretOf(state.ID))
		if _, ids := c.nodes(); kept == nil || kept.Shown(connection.FieldSealed).AsNamed()[sealedFor].AsText() == ids {
			continue
		}
		secret, err := c.Secret(state)
		if err != nil {
			continue // its job says so
		}
		sealed, err := c.Seal(state, secret)
		if err == nil {
			err = c.agree(ctx, record.Draft{Space: kept.Space, Action: desk.ActionKeep, Mutations: []record.Mutation{kept.Setting(connection.FieldSealed, sealed)}})
		}
		if err != nil {
			return err
		}
	}
	return shelf.Err()
}

// account gives a mailbox at its servers. One that only sends, through a relay, needs no secret.
func (c *Connector) account(mailbox *record.State) (*remote.Account, error) {
	secret, err := c.Secret(mailbox)
	if imap, _ := connection.Servers(mailbox); err != nil && (imap != "" || !fault.Is(err, fault.NotFound)) {
		return nil, err
	}
	return remote.AccountOf(mailbox, secret)
}
