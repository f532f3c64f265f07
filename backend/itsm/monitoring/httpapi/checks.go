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

// CheckBoard lists all availability checks, failing ones first.
type CheckBoard struct {
	Checks []CheckView `json:"checks"`
}

// CheckView is a check with its results from each site that this device syncs.
type CheckView struct {
	Check  api.Ref    `json:"check"`
	Target string     `json:"target"`
	Sites  []SiteLook `json:"sites"`
}

// SiteCheckResult is the latest result of a check from one site.
type SiteLook struct {
	Site        string    `json:"site"`
	Outcome     string    `json:"outcome" enum:"passed,failed,unknown,stale" doc:"stale: no result for two hours"`
	Why         string    `json:"why"`
	At          time.Time `json:"at"`
	Took        int64     `json:"took" doc:"in milliseconds"`
	Certificate time.Time `json:"certificate,omitzero" doc:"when the certificate expires"`
	Hours       []int     `json:"hours" doc:"the last 24 hours: the slowest response in milliseconds, -1 if a probe failed, 0 without data"`
}

func (s routes) registerChecks(router huma.API) {
	api.Handle(router, http.MethodGet, "/checks", "check-board", "What the nodes have found", api.WithReading(s.Server, getCheckBoard))
}

func getCheckBoard(_ context.Context, r *api.Reading, _ *api.None) (CheckBoard, error) {
	failing, passing := []CheckView{}, []CheckView{}
	for _, state := range r.Shelf.All(check.Kind, nil) {
		view := CheckView{Check: *r.Ref(state.ID), Target: check.Of(state).Target, Sites: siteResults(r, state)}
		if slices.ContainsFunc(view.Sites, func(result SiteLook) bool { return result.Outcome != check.Passed }) {
			failing = append(failing, view)
		} else {
			passing = append(passing, view)
		}
	}
	return CheckBoard{Checks: append(failing, passing...)}, nil
}

func siteResults(r *api.Reading, of *record.State) []SiteLook {
	newest := map[string]check.History{}
	for _, state := range r.Shelf.Naming(check.KindHistory, check.FieldCheck, of.ID) {
		site, history := state.Space.Site(), check.HistoryOf(state)
		if history.Last.At.After(newest[site].Last.At) && r.Shelf.IsFor(of, check.FieldSite, site) {
			newest[site] = history
		}
	}
	results := []SiteLook{}
	for _, site := range slices.Sorted(maps.Keys(newest)) {
		history := newest[site]
		last, hours := history.Last, history.HoursUntil(r.AsOf)
		if r.AsOf.Sub(last.At) > 2*check.TellEvery {
			last.Outcome = "stale"
		}
		results = append(results, SiteLook{
			Site: site, Outcome: last.Outcome, Why: last.Why, At: last.At, Took: last.Took.Milliseconds(), Certificate: last.Certificate, Hours: hours[:],
		})
	}
	return results
}
