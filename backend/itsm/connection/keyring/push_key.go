package keyring

import (
	"context"
	"slices"
	"strings"

	"holdfast/backend/desk"
	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/itsm/connection"
	pagingservice "holdfast/backend/itsm/paging/service"
	"holdfast/backend/remote/channels"
	"holdfast/backend/scheduler"
)

// createPushKey generates the key that signs push messages once Web Push is allowed, and encrypts it for the nodes. Every phone must
// subscribe again to a new key, so it replaces one only if all nodes that could read it are gone, as after a recovery.
func (k *Keyring) createPushKey(ctx context.Context, p *scheduler.Poller) error {
	records := k.Desk.CommittedRecords()
	access := pagingservice.PushAccess(records)
	if access == nil {
		return records.Err()
	}
	holder := connection.PushKeyOf(access)
	if isReadableByANode(records, records.Get(connection.SecretID(holder.ID))) || records.Err() != nil {
		return records.Err()
	}
	key, err := channels.NewPushKey()
	if err != nil {
		return err
	}
	sealed, err := k.EncryptSecret(holder, key)
	if err != nil {
		return err
	}
	return p.Upsert(ctx, desk.Creation{ID: connection.SecretID(holder.ID), Kind: connection.KindSecret, Fields: map[string]record.Value{
		trait.FieldTitle: access.Shown(trait.FieldTitle), connection.FieldConnection: record.Ref(access.ID), connection.FieldSealed: sealed,
	}})
}

// isReadableByANode reports whether a secret record, which may be nil, is encrypted for a node that has not been revoked.
func isReadableByANode(records *desk.RecordCache, secret *record.State) bool {
	if secret == nil {
		return false
	}
	recipients := secret.Shown(connection.FieldSealed).AsNamed()[recipientsKey].AsText()
	nodes := records.Find(identity.Device, map[string][]string{identity.FieldRole: {identity.RoleNode}})
	return slices.ContainsFunc(nodes, func(node *record.State) bool {
		return node.Text(identity.FieldRevoked) == "" && strings.Contains(recipients, node.ID.String())
	})
}
