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
		s.dryRunRule)
	s.registerAutomationReview(router)
}

// dryRunRule responds with the records on which the submitted automation rule would have fired in the past. Nothing is saved.
func (s *routes) dryRunRule(ctx context.Context, in *web.ConfigEffectsInput) (*web.Body[site.RuleDryRun], error) {
	return withConfiguration(ctx, s, "api.configRehearsal", func(c site.Configuration) (site.RuleDryRun, error) {
		return c.DryRunRule(ctx, in.Body.Path, in.Body.Text, in.Body.All)
	})
}
