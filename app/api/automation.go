package api

import (
	"context"
	"net/http"
	"time"

	"github.com/danielgtaylor/huma/v2"
)

// Rehearsal is what a rule would have done to the records that are here.
type Rehearsal struct {
	Records  int         `json:"records" doc:"that were looked at, the newest first"`
	Since    time.Time   `json:"since" doc:"when the oldest of them was made"`
	Left     int         `json:"left" doc:"records that were not looked at; see all"`
	Met      int         `json:"met" doc:"records on which the rule would have had something to do"`
	Times    int         `json:"times" doc:"how often, in all"`
	Examples []Rehearsed `json:"examples" doc:"the newest of them"`
}

// Rehearsed is a record on which a rule would have had something to do.
type Rehearsed struct {
	ID     string    `json:"id"`
	Kind   string    `json:"kind"`
	Number string    `json:"number"`
	Title  string    `json:"title"`
	At     time.Time `json:"at" doc:"the last time"`
	Times  int       `json:"times"`
}

func (s configRoutes) registerAutomation(router huma.API) {
	Handle(router, http.MethodPost, "/config/rehearsal", "config-rehearsal", "What a rule would have done to past records, from its file as it is typed",
		s.configRehearsal)
}

func (s configRoutes) configRehearsal(ctx context.Context, in *ConfigEffectsInput) (*Body[Rehearsal], error) {
	return configuration(s.Server, "api.configRehearsal", func(c Configuration) (Rehearsal, error) {
		return c.Rehearse(ctx, in.Body.Path, in.Body.Text, in.Body.All)
	})
}
