package httpapi

import (
	"context"
	"net/http"

	ticketservice "holdfast/backend/itsm/ticket/service"
	"holdfast/backend/site"
	"holdfast/backend/web"
)

// registerSLAPreview adds the route that previews how the draft configuration would affect the SLAs of open tickets.
func (s routes) registerSLAPreview(router *web.Router) {
	web.Handle(
		router, http.MethodPost, "/config/effects", "config-effects",
		"Preview how the draft configuration, with one unsaved file, would affect open tickets",
		web.WithReadContext(s.Server, previewSLAImpact),
	)
}

// previewSLAImpact returns how the draft configuration, with one unsaved file, would change the due times of open tickets and the SLA
// compliance of finished ones. Nothing is saved.
func previewSLAImpact(ctx context.Context, r *site.ReadContext, in *web.ConfigEffectsInput) (ticketservice.SLAImpact, error) {
	return ticketservice.PreviewSLAs(ctx, r.Services, in.Body.Path, in.Body.Text, in.Body.All)
}
