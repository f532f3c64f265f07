// Package keyring encrypts the secrets of connections for the devices that need them, and decrypts them there.
package keyring

import (
	"bytes"
	"cmp"
	"context"
	"crypto/ed25519"
	"encoding/hex"
	"io"
	"slices"
	"strings"
	"sync"

	"filippo.io/age"

	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/desk"
	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/store"
	"holdfast/backend/itsm/connection"
	connectionservice "holdfast/backend/itsm/connection/service"
	"holdfast/backend/itsm/discovery"
	discoveryservice "holdfast/backend/itsm/discovery/service"
	"holdfast/backend/itsm/paging/channel"
	pagingservice "holdfast/backend/itsm/paging/service"
	"holdfast/backend/scheduler"
)

const (
	recipientsKey = "nodes" // the concatenated ids of the devices that can decrypt it
)

// Keyring holds a device's key to the secrets. It is safe for concurrent use.
type Keyring struct {
	Desk     *desk.Desk
	Store    *store.Store
	Device   record.DeviceID
	Identity age.Identity
	// RecipientOf returns the recipient that matches the Identity of the device with a key.
	RecipientOf func(ed25519.PublicKey) (age.Recipient, error)

	recipients sync.Map // age.Recipient by device key
}

// Jobs returns the leader's jobs that keep the secrets readable for the right devices.
func (k *Keyring) Jobs(p *scheduler.Poller) []scheduler.Job {
	return []scheduler.Job{
		p.Task("secrets", i18n.T("jobs.secrets", "Sharing credentials between nodes"), k.reencryptSecrets),
		p.Task("push-key", i18n.T("jobs.pushKey", "Setting up push notifications"), k.createPushKey),
	}
}

// The keys of an encrypted secret's stored value.
const (
	ciphertextKey = "age"
)

// recipientsOf returns the public keys (age recipients) for which a connection's secret is encrypted, and the concatenated ids of their
// devices: all nodes, a channel's emergency senders and a discovery range's laptops, unless revoked. There are none without a node.
func (k *Keyring) recipientsOf(conn *record.State) (recipients []age.Recipient, ids string) {
	records := k.Desk.CommittedRecords()
	devices := records.Find(identity.Device, map[string][]string{identity.FieldRole: {identity.RoleNode}})
	devices = slices.DeleteFunc(devices, func(device *record.State) bool { return device.Text(identity.FieldRole) != identity.RoleNode })
	if conn.Kind == channel.Kind && len(devices) > 0 {
		devices = append(devices, pagingservice.SendersOf(records, channel.ConfigOf(conn))...)
	}
	if conn.Kind == discovery.KindRange && len(devices) > 0 {
		devices = append(devices, discoveryservice.LaptopsOf(records, conn)...)
	}
	for _, device := range devices {
		key, _ := hex.DecodeString(device.Text(identity.FieldKey)) // an invalid key fails the check below
		recipient, err := k.recipientFor(key)
		genuine := err == nil && identity.DeviceRecord(record.DeviceOf(key)) == device.ID
		if genuine && device.Text(identity.FieldRevoked) == "" && !strings.Contains(ids, device.ID.String()) {
			recipients, ids = append(recipients, recipient), ids+device.ID.String()
		}
	}
	return recipients, ids
}

// recipientFor converts a device's public key to an age recipient. The leader needs the recipients in every pass, and validating a key
// takes a key exchange, so the result is cached.
func (k *Keyring) recipientFor(key []byte) (age.Recipient, error) {
	if cached, found := k.recipients.Load(string(key)); found {
		return cached.(age.Recipient), nil
	}
	recipient, err := k.RecipientOf(key)
	if err == nil {
		k.recipients.Store(string(key), recipient)
	}
	return recipient, err
}

// EncryptSecret encrypts a connection's secret so that only the devices of recipientsOf can read it. Any device can do this offline.
func (k *Keyring) EncryptSecret(conn *record.State, secret string) (record.Value, error) {
	recipients, ids := k.recipientsOf(conn)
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
// encrypted for another server or other devices.
func (k *Keyring) Secret(conn *record.State) (string, error) {
	const op = "connector.Secret"
	stored, err := k.Store.Committed(connection.SecretID(conn.ID))
	if conn.Kind == discovery.KindRange { // an administrator can enter a range and scan it while offline
		stored, err = discoveryservice.Authorised(k.Store, k.Device, connection.SecretID(conn.ID))
	}
	if err != nil || stored == nil {
		return "", cmp.Or[error](err, fault.New(fault.NotFound, op, connection.SecretMissing))
	}
	var plain []byte
	opened, err := age.Decrypt(bytes.NewReader(stored.Shown(connection.FieldSealed).AsNamed()[ciphertextKey].AsBytes()), k.Identity)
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

// reencryptSecrets encrypts the secrets again when their recipients have changed, so that any node can become the leader, and
// emergency senders gain and lose access. It skips secrets that this node cannot decrypt.
func (k *Keyring) reencryptSecrets(ctx context.Context, p *scheduler.Poller) error {
	records := k.Desk.CommittedRecords()
	holders := records.Find(discovery.KindRange, nil)
	for _, conn := range connectionservice.Connections(records) {
		holders = append(holders, connection.SecretHolders(conn)...)
	}
	for _, state := range holders {
		stored := records.Get(connection.SecretID(state.ID))
		if stored == nil {
			continue
		}
		if _, ids := k.recipientsOf(state); stored.Shown(connection.FieldSealed).AsNamed()[recipientsKey].AsText() == ids {
			continue
		}
		secret, err := k.Secret(state)
		if err != nil {
			continue // the connection's job reports this error
		}
		sealed, err := k.EncryptSecret(state, secret)
		if err == nil {
			sealed = withExposure(records, stored, sealed)
			err = p.Commit(ctx, record.Draft{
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

// withExposure returns sealed, the re-encrypted value for the secret record stored. It marks it as exposed if a desktop that could decrypt
// an earlier value is no longer a recipient. That desktop keeps the old ciphertext, so the mark stays until somebody enters a new secret.
func withExposure(records *desk.RecordCache, stored *record.State, sealed record.Value) record.Value {
	before, after := stored.Shown(connection.FieldSealed).AsNamed()[recipientsKey].AsText(), sealed.AsNamed()
	isRemovedDesktop := func(device *record.State) bool {
		return device.Text(identity.FieldRole) != identity.RoleNode && strings.Contains(before, device.ID.String()) &&
			!strings.Contains(after[recipientsKey].AsText(), device.ID.String())
	}
	if connection.IsExposed(stored) || slices.ContainsFunc(records.Find(identity.Device, nil), isRemovedDesktop) {
		after[connection.ExposedKey] = record.Flag(true)
	}
	return record.Named(after)
}
