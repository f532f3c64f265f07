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
	s.registerAutomationReview(router)
}

// dryRunRule responds with the records on which the submitted automation rule would have fired in the past. Nothing is saved.
func dryRunRule(ctx context.Context, r *site.ReadContext, in *web.ConfigEffectsInput) (site.RuleDryRun, error) {
	return r.Config.DryRunRule(ctx, in.Body.Path, in.Body.Text, in.Body.All)
}
