package recovery

import (
	"context"
	"time"

	"holdfast/app/node/cluster"
	"holdfast/backend/core/i18n"
	"holdfast/backend/desk/membership"
	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/record"
	"holdfast/backend/site/storewatch"
)

// revokeTimeout limits how long a rejoined node waits for its handed-over edits to be decided and for its old identity to be revoked.
const revokeTimeout = 15 * time.Second

// revokeFormerDevice revokes the device that this node was before. It first waits until none of that device's edits is undecided,
// because those would be sent to review. If the cluster does not answer in time, it tells the user how to revoke it later.
func (r *rejoiner) revokeFormerDevice(ctx context.Context, s *cluster.Replica, former record.DeviceID) error {
	timeoutCtx, cancel := context.WithTimeout(ctx, revokeTimeout)
	defer cancel()
	awaitRecord := func(condition func(*record.State) bool) error {
		return storewatch.Until(timeoutCtx, s.Store, func() (bool, error) {
			state, err := s.Store.Committed(identity.DeviceRecord(former))
			return state != nil && condition(state), err
		})
	}
	err := awaitRecord(func(*record.State) bool { return !s.HasPendingEditsOf(former) })
	if err == nil {
		revocation := membership.Revocation{Why: "Rejoined as " + s.Trust.Device().ID().String(), As: identity.Left}
		err = membership.Revoke(timeoutCtx, s.Desk, s.Maintainer(), former, revocation)
	}
	if err == nil {
		err = awaitRecord(func(state *record.State) bool { return len(state.Shown(identity.FieldRevoked)) > 0 })
	}
	if ctx.Err() != nil {
		return ctx.Err()
	}
	if err != nil {
		r.folder.Log.Info("the former record of this device could not be revoked", "error", err)
		r.report(
			i18n.T(
				"recovery.formerEntry",
				"This node's former entry is still in the list of devices. Revoke it once all edits are committed: {{.command}}", "command",
				"holdfast devices --shut-out "+former.String()+` --as left --why "joined again"`,
			),
		)
	}
	return nil
}
