package httpapi

import (
	"context"
	"maps"
	"net/http"
	"slices"
	"time"

	"github.com/danielgtaylor/huma/v2"

	"holdfast/app/api"
	"holdfast/backend/engine/record"
	"holdfast/backend/itsm/monitoring/check"
)

// CheckBoard are all checks, those that fail first.
type CheckBoard struct {
	Checks []CheckView `json:"checks"`
}

// CheckView is a check with what was seen from each site that this device shares.
type CheckView struct {
	Check  api.Ref    `json:"check"`
	Target string     `json:"target"`
	Sites  []SiteLook `json:"sites"`
}

// SiteLook is the newest that a node of a site has told.
type SiteLook struct {
	Site        string    `json:"site"`
	Outcome     string    `json:"outcome" enum:"passed,failed,unknown,stale" doc:"stale: nothing was heard for two hours"`
	Why         string    `json:"why"`
	At          time.Time `json:"at"`
	Took        int64     `json:"took" doc:"in milliseconds"`
	Certificate time.Time `json:"certificate,omitzero" doc:"when it runs out"`
	Hours       []int     `json:"hours" doc:"the last 24: milliseconds of the slowest look, -1 where one failed, 0 where none is known"`
}

func (s routes) registerChecks(router huma.API) {
	api.Handle(router, http.MethodGet, "/checks", "check-board", "What the nodes have found", api.WithReading(s.Server, checkBoard))
}

func checkBoard(_ context.Context, r *api.Reading, _ *api.None) (CheckBoard, error) {
	troubled, well := []CheckView{}, []CheckView{}
	for _, state := range r.Shelf.All(check.Kind, nil) {
		view := CheckView{Check: *r.Ref(state.ID), Target: check.Of(state).Target, Sites: siteLooks(r, state)}
		if slices.ContainsFunc(view.Sites, func(look SiteLook) bool { return look.Outcome != check.Passed }) {
			troubled = append(troubled, view)
		} else {
			well = append(well, view)
		}
	}
	return CheckBoard{Checks: append(troubled, well...)}, nil
}

func siteLooks(r *api.Reading, of *record.State) []SiteLook {
	newest := map[string]check.History{}
	for _, state := range r.Shelf.Naming(check.KindHistory, check.FieldCheck, of.ID) {
		site, history := state.Space.Site(), check.HistoryOf(state)
		if history.Last.At.After(newest[site].Last.At) && r.Shelf.IsFor(of, check.FieldSite, site) {
			newest[site] = history
		}
	}
	looks := []SiteLook{}
	for _, site := range slices.Sorted(maps.Keys(newest)) {
		history := newest[site]
		last, hours := history.Last, history.HoursUntil(r.AsOf)
		if r.AsOf.Sub(last.At) > 2*check.TellEvery {
			last.Outcome = "stale"
		}
		looks = append(looks, SiteLook{
			Site: site, Outcome: last.Outcome, Why: last.Why, At: last.At, Took: last.Took.Milliseconds(), Certificate: last.Certificate, Hours: hours[:],
		})
	}
	return looks
}
