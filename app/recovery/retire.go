package recovery

import (
	"context"
	"time"

	"holdfast/app/cluster"
	"holdfast/app/storewatch"
	"holdfast/backend/desk"
	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/record"
)

// retireTime bounds how long a node that joined again waits for the cluster to decide what it had handed over, and then to note that it left as what it was.
const retireTime = 15 * time.Second

// retire shuts out the device that this node was before: its key is set aside and nobody works with it any more. While something of it is undecided it stays as
// it is, because that would go to review; where the cluster does not answer in time, it is said how to do it later.
func (r *rejoining) retire(ctx context.Context, s *cluster.Replica, former record.DeviceID) error {
	within, cancel := context.WithTimeout(ctx, retireTime)
	defer cancel()
	committed := func(so func(*record.State) bool) error {
		return storewatch.Until(within, s.Store, func() (bool, error) {
			state, err := s.Store.Committed(identity.DeviceRecord(former))
			return state != nil && so(state), err
		})
	}
	err := committed(func(*record.State) bool { return !s.HasPendingEditsOf(former) })
	if err == nil {
		out := desk.Revocation{Why: "It joined again as " + s.Trust.Device().ID().String(), As: identity.Left}
		err = s.Desk.Cluster().Revoke(within, s.Maintainer(), former, out)
	}
	if err == nil {
		err = committed(func(state *record.State) bool { return len(state.Shown(identity.FieldRevoked)) > 0 })
	}
	if ctx.Err() != nil {
		return ctx.Err()
	}
	if err != nil {
		r.folder.Log.Info("the former entry of this device is still there", "error", err)
		r.told(
			"What this node was before is still in the list of devices. Take it out once everything is agreed: holdfast devices --shut-out " + former.String() + " --as left --why \"joined again\"",
		)
	}
	return nil
}
