package httpapi

import (
	"context"

	ticketservice "holdfast/backend/itsm/ticket/service"
	"holdfast/backend/site"
	"holdfast/backend/web"
)

// previewSLAImpact returns how the draft configuration, with one unsaved file, would change the due times of open tickets and the SLA
// compliance of finished ones. Nothing is saved.
func previewSLAImpact(ctx context.Context, r *site.ReadContext, in *web.ConfigEffectsInput) (ticketservice.SLAImpact, error) {
	return ticketservice.PreviewSLAs(ctx, r.Services, in.Body.Path, in.Body.Text, in.Body.All)
}
