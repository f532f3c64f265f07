package api

import (
	"context"
	"net/http"

	"holdfast/backend/site"
	"holdfast/backend/web"
)

// registerAutomation adds the routes to dry-run an automation rule against past records and to review automation.
func (s *routes) registerAutomation(router *web.Router) {
	web.Handle(router, http.MethodPost, "/config/rehearsal", "config-rehearsal",
		"Dry-run an unsaved automation rule against past records",
		web.WithReadContext(s.Server, dryRunRule))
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

// dryRunRule responds with the records on which the submitted automation rule would have fired in the past. Nothing is saved.
func dryRunRule(ctx context.Context, r *site.ReadContext, in *web.ConfigEffectsInput) (site.RuleDryRun, error) {
	return r.Config.DryRunRule(ctx, in.Body.Path, in.Body.Text, in.Body.All)
}
