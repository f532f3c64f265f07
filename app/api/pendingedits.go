package api

import (
	"context"

	"holdfast/backend/site"
)

type pendingEditsInput struct {
	Limit int `query:"limit" default:"100" minimum:"1" maximum:"1000"`
}

// listPendingEdits responds with the oldest tentative edits of all devices, and their total number.
func listPendingEdits(_ context.Context, r *site.ReadContext, in *pendingEditsInput) (site.PendingEdits, error) {
	return site.BuildPendingEdits(r.Services, in.Limit)
}
