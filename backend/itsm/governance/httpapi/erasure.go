package httpapi

import (
	"context"

	"holdfast/backend/engine/record"
	governanceservice "holdfast/backend/itsm/governance/service"
	"holdfast/backend/site"
	"holdfast/backend/web"
)

type erasureInput struct {
	Body struct {
		Places []governanceservice.ErasureTarget `json:"places" maxItems:"2000"`
		Why    string                            `json:"why" doc:"the reason, which stays in the history"`
	}
}

// erasePersonalData permanently erases the texts and files that the request names, and responds with those that are left.
func erasePersonalData(ctx context.Context, r *site.ReadContext, in *erasureInput) (governanceservice.ErasureResult, error) {
	return governanceservice.ErasePersonalData(ctx, r, in.Body.Places, in.Body.Why)
}

type privacySelectionInput struct {
	web.ByID
	Body struct {
		Places []governanceservice.ErasureTarget `json:"places" minItems:"1" maxItems:"2000" doc:"those that are not among the task's matches are ignored"`
	}
}

func selectForErasure(
	ctx context.Context, r *site.ReadContext, task *record.State, in *privacySelectionInput,
) (governanceservice.PrivacyStatus, error) {
	return governanceservice.SelectForErasure(ctx, r, task, in.Body.Places)
}
