package api

import (
	"context"
	"net/http"
	"time"
)

// RuleDryRun reports what an automation rule would have done to the records on this device.
type RuleDryRun struct {
	Records  int               `json:"records" doc:"the number of records examined, newest first"`
	Since    time.Time         `json:"since" doc:"when the oldest of them was created"`
	Skipped  int               `json:"left" doc:"the number of records not examined; see the parameter all"`
	Matched  int               `json:"met" doc:"the number of records on which the rule would have fired"`
	Times    int               `json:"times" doc:"how often it would have fired in total"`
	Examples []RuleDryRunMatch `json:"examples" doc:"the newest matching records"`
}

// RuleDryRunMatch is a record on which the rule would have fired.
type RuleDryRunMatch struct {
	ID     string    `json:"id"`
	Kind   string    `json:"kind"`
	Number string    `json:"number"`
	Title  string    `json:"title"`
	At     time.Time `json:"at" doc:"when it would last have fired"`
	Times  int       `json:"times"`
}

// registerAutomation adds the route to dry-run an automation rule against past records.
func (s configRoutes) registerAutomation(router *Router) {
	Handle(router, http.MethodPost, "/config/rehearsal", "config-rehearsal",
		"Dry-run an unsaved automation rule against past records",
		s.dryRunRule)
}

// dryRunRule responds with the records on which the submitted automation rule would have fired in the past. Nothing is saved.
func (s configRoutes) dryRunRule(ctx context.Context, in *ConfigEffectsInput) (*Body[RuleDryRun], error) {
	return withConfiguration(ctx, s.Server, "api.configRehearsal", func(c Configuration) (RuleDryRun, error) {
		return c.DryRunRule(ctx, in.Body.Path, in.Body.Text, in.Body.All)
	})
}
