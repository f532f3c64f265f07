package cluster

import (
	"context"
	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/policy"
	"holdfast/backend/engine/record"
)

// Admin offers the administrator's operations on a running Service: invites, devices, nodes, backups and cluster health.
// It implements site.Sync.
type Admin struct{ *Service }

// deviceToManage returns the record of the device with the given id. It fails as checkMayManage does, with fault.Invalid for a malformed
// id, and with fault.NotFound for an unknown device.
func (a Admin) deviceToManage(ctx context.Context, op, id string) (*record.State, error) {
	if err := a.checkMayManage(ctx, op); err != nil {
		return nil, err
	}
	device, err := record.ParseDevice(id)
	if err != nil {
		return nil, err
	}
	state, err := a.replica.Store.View(identity.DeviceRecord(device))
	if err != nil {
		return nil, err
	}
	if state == nil || state.Kind != identity.Device {
		return nil, fault.New(fault.NotFound, op, i18n.T("cluster.unknownDevice", "This device is not known here."))
	}
	return state, nil
}

// checkMayManage fails with fault.Forbidden unless the operator may manage nodes, devices and backups. op names the calling
// operation in the error.
func (a Admin) checkMayManage(ctx context.Context, op string) error {
	may, err := a.canManage(ctx)
	if err == nil && !may {
		err = fault.New(
			fault.Forbidden, op,
			i18n.T(
				"cluster.manageForbidden", "Your roles do not allow you to manage nodes, devices and backups. Contact an administrator.",
			),
		)
	}
	return err
}

// canManage reports whether the operator may manage the cluster. A node that belongs to no person always may.
func (a Admin) canManage(ctx context.Context) (bool, error) {
	person := a.replica.operator(ctx).Person
	if person == (record.ID{}) {
		return true, nil
	}
	may, err := a.replica.Desk.May(person, []string{policy.ClusterManage})
	return may[policy.ClusterManage], err
}
