package service

import (
	"cmp"
	"context"

	"holdfast/backend/engine/record"
	"holdfast/backend/itsm/integration/connection"
	"holdfast/backend/remote/clouddirectory"
	"holdfast/backend/site"
)

// FindDirectory returns the directory of any kind that has an id.
func FindDirectory(ctx context.Context, r *site.ReadContext, id string) (*record.State, error) {
	if state, err := r.FindAny(ctx, id); err != nil || connection.IsDirectory(state.Kind) {
		return state, err
	}
	return r.Find(ctx, connection.KindDirectory, id) // fails with the usual message
}

// ValidateCloudDirectory refuses malformed settings, and any edit while a node of an earlier release could become the leader.
func ValidateCloudDirectory(ctx context.Context, r *site.ReadContext, edit site.EnteredValues) error {
	return cmp.Or(site.RequireUpgradedNodes(ctx, r, edit), clouddirectory.ValidateSettings(edit.Added))
}
