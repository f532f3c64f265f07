package httpapi

import (
	"cmp"
	"context"

	"holdfast/app/api"
	"holdfast/app/remote/clouddirectory"
	"holdfast/backend/engine/record"
	"holdfast/backend/itsm/integration/connection"
)

// findDirectory returns the directory of any kind that has an id.
func findDirectory(ctx context.Context, r *api.ReadContext, id string) (*record.State, error) {
	if state, err := r.FindAny(ctx, id); err != nil || connection.IsDirectory(state.Kind) {
		return state, err
	}
	return r.Find(ctx, connection.KindDirectory, id) // fails with the usual message
}

// validateCloudDirectory refuses malformed settings, and any edit while a node of an earlier release could become the leader.
func validateCloudDirectory(ctx context.Context, r *api.ReadContext, edit api.EnteredValues) error {
	return cmp.Or(api.RequireUpgradedNodes(ctx, r, edit), clouddirectory.ValidateSettings(edit.Added))
}
