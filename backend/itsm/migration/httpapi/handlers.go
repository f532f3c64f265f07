package httpapi

import (
	"context"

	migrationservice "holdfast/backend/itsm/migration/service"
	"holdfast/backend/site"
	"holdfast/backend/web"
)

// APIImportRequest asks the leader to act on an import.
type APIImportRequest struct {
	Action string `json:"action" enum:"preview,run,stop,cut_over,cut_over_now" doc:"run also resumes; cut_over_now skips the last update"`

	Readers string `json:"readers,omitempty" doc:"for run and cut_over, who may read new tickets: agents, or the id of a team; see needsReaders"`
}

type requestInput struct {
	web.ByID
	Body APIImportRequest
}

func saveRequest(ctx context.Context, r *site.ReadContext, in *requestInput) (migrationservice.APIImportStatus, error) {
	return migrationservice.SaveRequest(ctx, r, in.ID, in.Body.Action, in.Body.Readers)
}

type differencesInput struct {
	web.ByID
	Page int `query:"page" minimum:"1" default:"1"`
}

func listDifferences(ctx context.Context, r *site.ReadContext, in *differencesInput) (migrationservice.APIImportDifferences, error) {
	return migrationservice.ListDifferences(ctx, r, in.ID, in.Page)
}
