package api

import (
	"context"

	"holdfast/backend/site/conflict"
)

type pendingEditsInput struct {
	Limit int `query:"limit" default:"100" minimum:"1" maximum:"1000"`
}

// listPendingEdits responds with the oldest tentative edits of all devices, and their total number.
func listPendingEdits(_ context.Context, reviewer *conflict.Reviewer, in *pendingEditsInput) (conflict.PendingEdits, error) {
	return conflict.BuildPendingEdits(reviewer, in.Limit)
}
