package membership

import (
	"context"
	"encoding/base64"
	"slices"

	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/desk"
	"holdfast/backend/engine/clusterrecovery"
	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/record"
)

// ActionRecover is the action of the edits that repair records after a cluster is recovered.
const ActionRecover = record.ActionRecover

// StoreAuthority saves the cluster's certificate authority, encrypted to a recovery key, in the cluster record that every device syncs.
// It replaces the previous one. recipient is the key that backups are encrypted to. It returns the edit's id.
func StoreAuthority(ctx context.Context, d *desk.Desk, actor desk.Actor, sealed, recipient []byte) (record.EditID, error) {
	const op = "desk.KeepAuthority"
	state, err := d.Store().View(clusterrecovery.ClusterID)
	if err != nil {
		return record.EditID{}, err
	}
	draft := record.Draft{Space: record.Organisation, Author: actor.Person, Action: "keep_authority"}
	if state == nil {
		draft.Mutations = append(draft.Mutations, record.Mutation{
			Op: record.OpCreate, Record: clusterrecovery.ClusterID, Kind: clusterrecovery.Cluster,
		})
	}
	for _, field := range []struct {
		name  string
		value []byte
	}{{clusterrecovery.FieldAuthority, sealed}, {clusterrecovery.FieldRecipient, recipient}} {
		m := record.Mutation{
			Op:     record.OpSet,
			Record: clusterrecovery.ClusterID,
			Field:  field.name,
			Value:  record.Text(base64.StdEncoding.EncodeToString(field.value)),
		}
		if state != nil {
			m.Seen = state.SeenIn(field.name)
		}
		draft.Mutations = append(draft.Mutations, m)
	}
	if err := d.CheckLocally(op, draft); err != nil {
		return record.EditID{}, err
	}
	return AppendOne(ctx, d.Store(), draft)
}

// actionBackup is the action of the edits that announce a verified backup.
const actionBackup = "back_up"

// AnnounceBackup records how far a verified backup reaches, so that replicas no longer have to retain their own committed edits up to
// there. It does nothing if earlier backups reach as far.
func AnnounceBackup(ctx context.Context, d *desk.Desk, actor desk.Actor, frontiers []record.Frontier) error {
	state, err := d.Store().View(clusterrecovery.ClusterID)
	if err != nil || state == nil {
		return err
	}
	covered := clusterrecovery.Covered(state)
	var mutations []record.Mutation
	for _, f := range frontiers {
		coverage := clusterrecovery.Coverage{Space: f.Space, Generation: f.Generation, Commit: f.Commit}
		if !coverage.After(covered[f.Space]) {
			continue
		}
		value, err := coverage.Value()
		if err != nil {
			return err
		}
		mutations = append(mutations, record.Mutation{Op: record.OpAdd, Field: clusterrecovery.FieldCovered, Value: value})
		covered[f.Space] = coverage
	}
	if len(mutations) == 0 {
		return nil
	}
	for _, element := range state.Fields[clusterrecovery.FieldCovered].Elements {
		coverage, err := clusterrecovery.ReadCoverage(element.Value)
		if err != nil || covered[coverage.Space].After(coverage) {
			mutations = append(mutations, record.Mutation{
				Op: record.OpRemove, Field: clusterrecovery.FieldCovered, Value: element.Value, Seen: element.Adds,
			})
		}
	}
	_, err = d.Edit(ctx, actor, desk.Intent{Record: clusterrecovery.ClusterID, Action: actionBackup, Mutations: mutations})
	return err
}

// BackupCoverage returns how far verified backups reach in a space.
func BackupCoverage(d *desk.Desk, space record.Space) (clusterrecovery.Coverage, error) {
	state, err := d.Store().Committed(clusterrecovery.ClusterID)
	return clusterrecovery.Covered(state)[space], err
}

// AppendOne saves one draft without validating it, and returns the edit's id.
func AppendOne(ctx context.Context, store desk.Store, draft record.Draft) (record.EditID, error) {
	ids, err := store.Append(ctx, draft)
	if err != nil {
		return record.EditID{}, err
	}
	return ids[0], nil
}

// SealedAuthority returns the cluster's certificate authority, encrypted to the recovery key, or nil if no recovery key was ever created.
func SealedAuthority(r record.Reader) ([]byte, error) {
	return clusterBytes(r, clusterrecovery.FieldAuthority)
}

// BackupRecipient returns the key that backups are encrypted to, or nil if no recovery key was ever created.
func BackupRecipient(r record.Reader) ([]byte, error) {
	return clusterBytes(r, clusterrecovery.FieldRecipient)
}

// clusterBytes decodes a base64 field of the cluster record.
func clusterBytes(r record.Reader, field string) ([]byte, error) {
	state, err := r.Committed(clusterrecovery.ClusterID)
	if err != nil || state == nil {
		return nil, err
	}
	raw, err := base64.StdEncoding.DecodeString(state.Shown(field).AsText())
	return raw, fault.Wrap(
		err,
		fault.Corrupt,
		"desk.SealedAuthority",
		i18n.T("desk.recoveryDataDamaged", "The cluster's recovery data is damaged on this device. Use another device or a backup."),
	)
}

// Reinstate makes the device that recovered the cluster a node and, if it was a desktop, makes its person an administrator. That lets
// the holder of the recovery key rebuild the cluster even if no administrator's device is left. A device restored from a backup gets a
// new record. It returns the edit's id, or zero if the device's record needs no update.
func Reinstate(ctx context.Context, d *desk.Desk, f DeviceInfo) (record.EditID, error) {
	id := identity.DeviceRecord(record.DeviceOf(f.Key))
	state, err := d.Store().View(id)
	if err != nil {
		return record.EditID{}, err
	}
	if state == nil { // it was restored from a backup
		return appendCreations(ctx, d, ActionRecover, []desk.Creation{deviceCreation(f)})
	}
	draft := record.Draft{Space: record.Organisation, Action: ActionRecover}
	if state.Shown(identity.FieldRole).AsText() != identity.RoleNode {
		if err := makeAdministrator(ctx, d, f.Person); err != nil {
			return record.EditID{}, err
		}
	}
	for _, to := range [][2]string{{identity.FieldRole, identity.RoleNode}, {identity.FieldAddress, f.Address}} {
		field, value := to[0], to[1]
		if state.Shown(field).AsText() != value {
			draft.Mutations = append(draft.Mutations, record.Mutation{
				Op: record.OpSet, Record: id, Field: field, Value: record.Text(value), Seen: state.SeenIn(field),
			})
		}
	}
	if len(draft.Mutations) == 0 {
		return record.EditID{}, nil
	}
	return AppendOne(ctx, d.Store(), draft)
}

// makeAdministrator makes a person an active administrator.
func makeAdministrator(ctx context.Context, d *desk.Desk, id record.ID) error {
	state, err := d.Store().View(id)
	if err != nil || state == nil {
		return err
	}
	var mutations []record.Mutation
	if !slices.Contains(state.Texts(identity.FieldRoles), RoleAdministrator) {
		role := record.Text(RoleAdministrator)
		mutations = append(mutations, record.Mutation{Op: record.OpAdd, Record: id, Field: identity.FieldRoles, Value: role})
	}
	if !identity.IsActive(state) {
		mutations = append(mutations, state.SetMutation(identity.FieldActive, record.Flag(true)))
	}
	if state.Archived {
		mutations = append(mutations, record.Mutation{Op: record.OpRestore, Record: id, Seen: state.SeenAll()})
	}
	if len(mutations) == 0 {
		return nil
	}
	_, err = AppendOne(ctx, d.Store(), record.Draft{Space: state.Space, Action: ActionRecover, Mutations: mutations})
	return err
}
