package api

import (
	"context"
	"net/http"

	"holdfast/backend/site"
	"holdfast/backend/web"
)

func (s *routes) registerAutomationReview(router *web.Router) {
	web.Handle(
		router, http.MethodGet, "/config/automation-review", "automation-review", "List the automation that may change protected facts",
		web.WithReadContext(s.Server, func(_ context.Context, r *site.ReadContext, _ *web.None) (site.AutomationReview, error) {
			return site.ReviewAutomation(r), nil
		}),
	)
	web.Handle(
		router, http.MethodPost, "/config/automation-review", "confirm-automation", "Let a rule or integration change protected facts",
		web.WithBody(s.Server, site.ConfirmAutomation),
	)
}
