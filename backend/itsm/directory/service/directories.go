package service

import (
	"context"

	"holdfast/backend/engine/record"
	"holdfast/backend/itsm/connection"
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

// ValidateCloudDirectory refuses malformed settings.
func ValidateCloudDirectory(_ context.Context, _ *site.ReadContext, edit site.EnteredValues) error {
	return clouddirectory.ValidateSettings(edit.Added)
}
