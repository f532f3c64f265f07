package api

import (
	"context"
	"net/http"

	"holdfast/backend/site/configedit"
	"holdfast/backend/web"
)

// registerAutomation adds the routes to dry-run an automation rule against past records and to review automation.
func (s *routes) registerAutomation(router *web.Router) {
	web.Handle(router, http.MethodPost, "/config/rehearsal", "config-rehearsal",
		"Dry-run an unsaved automation rule against past records",
		web.WithReadContext(s.draft, dryRunRule))
	web.Handle(
		router, http.MethodGet, "/config/automation-review", "automation-review", "List the automation that may change protected facts",
		web.WithoutInput(s.editor, configedit.ReviewAutomation),
	)
	web.Handle(
		router, http.MethodPost, "/config/automation-review", "confirm-automation", "Let a rule or integration change protected facts",
		web.WithBody(s.editor, configedit.ConfirmAutomation),
	)
}

// dryRunRule responds with the records on which the submitted automation rule would have fired in the past. Nothing is saved.
func dryRunRule(ctx context.Context, draft configedit.Repository, in *web.ConfigEffectsInput) (configedit.RuleDryRun, error) {
	return draft.DryRunRule(ctx, in.Body.Path, in.Body.Text, in.Body.All)
}
