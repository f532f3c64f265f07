package service

import (
	"context"
	"maps"
	"slices"
	"time"

	"holdfast/backend/core/i18n"
	"holdfast/backend/engine/record"
	"holdfast/backend/itsm/monitoring/check"
	"holdfast/backend/site"
)

// CheckBoard lists all availability checks, failing ones first.
type CheckBoard struct {
	Checks []CheckView `json:"checks"`
}

// CheckView is a check with its results from each site that this device syncs.
type CheckView struct {
	Check  site.Ref          `json:"check"`
	Target string            `json:"target"`
	Sites  []SiteCheckResult `json:"sites"`
}

// SiteCheckResult is the latest result of a check from one site.
type SiteCheckResult struct {
	Site        string    `json:"site"`
	Outcome     string    `json:"outcome" enum:"passed,failed,unknown,stale" doc:"stale: no result for two hours"`
	Why         i18n.Text `json:"why"`
	At          time.Time `json:"at"`
	Took        int64     `json:"took" doc:"in milliseconds"`
	Certificate time.Time `json:"certificate,omitzero" doc:"when the certificate expires"`
	Hours       []int     `json:"hours" doc:"the last 24 hours: the slowest response in milliseconds, -1 if a probe failed, 0 without data"`
}

// GetCheckBoard returns all availability checks with their results by site. Checks with any result other than passed come first.
func GetCheckBoard(_ context.Context, r *site.ReadContext) (CheckBoard, error) {
	failing, passing := []CheckView{}, []CheckView{}
	for _, state := range r.Cache.Find(check.Kind, nil) {
		view := CheckView{Check: *r.Ref(state.ID), Target: check.FromRecord(state).Target, Sites: siteResults(r, state)}
		if slices.ContainsFunc(view.Sites, func(result SiteCheckResult) bool { return result.Outcome != check.Passed }) {
			failing = append(failing, view)
		} else {
			passing = append(passing, view)
		}
	}
	return CheckBoard{Checks: append(failing, passing...)}, nil
}

// siteResults returns a check's latest result from each site to which it applies, sorted by site. A result older than two report
// intervals is marked stale.
func siteResults(r *site.ReadContext, checkRecord *record.State) []SiteCheckResult {
	newest := map[string]check.History{}
	for _, state := range r.Cache.Referring(check.KindHistory, check.FieldCheck, checkRecord.ID) {
		site, history := state.Space.Site(), check.HistoryOf(state)
		if history.Last.At.After(newest[site].Last.At) && r.Cache.AppliesToSite(checkRecord, check.FieldSite, site) {
			newest[site] = history
		}
	}
	results := []SiteCheckResult{}
	for _, site := range slices.Sorted(maps.Keys(newest)) {
		history := newest[site]
		last, hours := history.Last, history.HoursUntil(r.AsOf)
		if r.AsOf.Sub(last.At) > 2*check.ReportInterval {
			last.Outcome = "stale"
		}
		results = append(results, SiteCheckResult{
			Site: site, Outcome: last.Outcome, Why: last.Reason, At: last.At, Took: last.Duration.Milliseconds(),
			Certificate: last.CertificateExpiry, Hours: hours[:],
		})
	}
	return results
}
