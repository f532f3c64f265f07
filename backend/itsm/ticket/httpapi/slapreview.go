package httpapi

import (
	"context"

	ticketservice "holdfast/backend/itsm/ticket/service"
	"holdfast/backend/web"
)

// previewSLAImpact returns how the draft configuration, with one unsaved file, would change the due times of open tickets and the SLA
// compliance of finished ones. Nothing is saved.
func previewSLAImpact(ctx context.Context, r *web.Request, in *web.ConfigEffectsInput) (ticketservice.SLAImpact, error) {
	return ticketservice.PreviewSLAs(ctx, r.Services, r.Parts.Config, in.Body.Path, in.Body.Text, in.Body.All)
}
