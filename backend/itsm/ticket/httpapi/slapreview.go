package httpapi

import (
	"context"
	"net/http"

	ticketservice "holdfast/backend/itsm/ticket/service"
	"holdfast/backend/web"
)

// registerSLAPreview adds the route that previews how the draft configuration would affect the SLAs of open tickets.
func (s routes) registerSLAPreview(router *web.Router) {
	web.Handle(router, http.MethodPost, "/config/effects", "config-effects",
		"Preview how the draft configuration, with one unsaved file, would affect open tickets", s.previewSLAImpact)
}

// previewSLAImpact returns how the draft configuration, with one unsaved file, would change the due times of open tickets and the SLA
// compliance of finished ones. Nothing is saved.
func (s routes) previewSLAImpact(ctx context.Context, in *web.ConfigEffectsInput) (*web.Body[ticketservice.SLAImpact], error) {
	v, err := s.Services(ctx, "api.configEffects")
	if err != nil {
		return nil, err
	}
	return web.Respond(ticketservice.PreviewSLAs(ctx, v, in.Body.Path, in.Body.Text, in.Body.All))
}
