package service

import (
	"context"

	"holdfast/backend/itsm/update"
	"holdfast/backend/site"
)

// FindUpdate reads an update from the store, so that a withdrawal counts as soon as it has arrived. An invalid record yields an update
// without a signature, which no device installs.
func FindUpdate(ctx context.Context, r *site.ReadContext, id string) (update.Update, error) {
	state, err := r.Find(ctx, update.Kind, id)
	if err != nil {
		return update.Update{}, err
	}
	u, _ := ReadUpdate(r, state)
	return u, nil
}
