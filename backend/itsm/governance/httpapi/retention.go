package httpapi

import (
	"cmp"
	"context"
	"net/http"
	"slices"
	"time"

	"holdfast/backend/core/feature"
	"holdfast/backend/core/i18n"
	"holdfast/backend/itsm/governance"
	governanceservice "holdfast/backend/itsm/governance/service"
	"holdfast/backend/site"
	"holdfast/backend/web"
)

// unattendedRetention needs a leader that runs retention rules by itself.
var unattendedRetention = feature.Feature{Since: "0.3.0"}

// RetentionDryRun reports what a retention rule would erase now.
type RetentionDryRun struct {
	Before    time.Time            `json:"before" doc:"the cut-off: records closed, or people made inactive, before this time"`
	Total     int                  `json:"total"`
	Records   []site.RecordSummary `json:"records" doc:"the oldest 100, which one run processes"`
	Texts     int                  `json:"texts" doc:"the number of texts and files in those records"`
	MayRemove bool                 `json:"mayRemove"`
	Coverage  i18n.Text            `json:"coverage" doc:"says which records were not counted"`
	targets   []governanceservice.ErasureTarget
}

type retentionInput struct {
	web.ByID
	site.LocaleParams
	Body struct {
		Records []string `json:"records" doc:"the records from the dry run; nothing else is erased"`
	}
}

type unattendedInput struct {
	web.ByID
	site.LocaleParams
	Body struct {
		Settings string `json:"settings" doc:"the settings from the rule's status turn unattended runs on; an empty text turns them off"`
	}
}

const maxRecordsPerRun = 100

// registerRetention adds the routes that preview and run a retention rule, which erases data permanently.
func (s routes) registerRetention(router *web.Router) {
	web.Handle(
		router, http.MethodGet, "/retention-rules/{id}/run", "retention-dry-run", "Preview what a retention rule would erase",
		web.WithReadContext(s.Server, web.Localized(dryRunRetention)),
	)
	web.Handle(
		router, http.MethodPost, "/retention-rules/{id}/run", "retention-run", "Apply a retention rule and erase the data permanently",
		web.WithReadContext(s.Server, web.Localized(runRetention)),
	)
	web.Handle(
		router, http.MethodPost, "/retention-rules/{id}/unattended", "retention-unattended", "Turn a rule's unattended runs on or off",
		web.WithReadContext(s.Server, web.Localized(setUnattended)),
	)
}

func setUnattended(ctx context.Context, r *site.ReadContext, in *unattendedInput, localizer site.Localizer) (PrivacyStatus, error) {
	rule, err := r.Find(ctx, governance.KindRetention, in.ID)
	if err == nil && in.Body.Settings != "" {
		err = r.Desk.Features().Require("api.setUnattended", unattendedRetention)
	}
	if err == nil {
		err = governanceservice.SetUnattended(ctx, r.Desk, r.Actor, rule, in.Body.Settings, localizer.Locale)
	}
	if err != nil {
		return PrivacyStatus{}, err
	}
	return getPrivacyStatus(ctx, r.NewReadContext(), &in.ByID)
}

// dryRunRetention finds the records past a retention rule's period, and the content that one run would erase from the first
// maxRecordsPerRun of them. It changes nothing.
func dryRunRetention(
	ctx context.Context, r *site.ReadContext, in *web.LocalizedByID, localizer site.Localizer,
) (run RetentionDryRun, err error) {
	rule, err := r.Find(ctx, governance.KindRetention, in.ID)
	if err != nil {
		return run, err
	}
	due, before, err := governanceservice.FindExpired(ctx, r, rule, r.AsOf.In(localizer.Location))
	if err != nil {
		return run, err
	}
	run = RetentionDryRun{Before: before, Total: len(due), Records: []site.RecordSummary{}, Coverage: governanceservice.PartialCoverage}
	for _, id := range due[:min(len(due), maxRecordsPerRun)] {
		run.Records = append(run.Records, r.RecordSummary(id))
		for _, p := range governanceservice.ErasableContent(r, r.Cache.Get(id)) {
			run.targets = append(
				run.targets, governanceservice.ErasureTarget{Record: id.String(), Field: p.Field.Name, Item: site.IDOrEmpty(p.Item)},
			)
		}
	}
	run.Texts = len(run.targets)
	run.MayRemove, err = governanceservice.CanErase(r)
	return run, err
}

// runRetention permanently erases the texts and files of those among the first maxRecordsPerRun expired records that the request also
// names. If it erased anything, it logs the run as a note on the rule.
func runRetention(
	ctx context.Context, r *site.ReadContext, in *retentionInput, localizer site.Localizer,
) (governanceservice.ErasureResult, error) {
	run, err := dryRunRetention(ctx, r, &web.LocalizedByID{ByID: in.ByID}, localizer)
	if err != nil {
		return governanceservice.ErasureResult{}, err
	}
	confirmed := slices.DeleteFunc(run.targets, func(p governanceservice.ErasureTarget) bool {
		return !slices.Contains(in.Body.Records, p.Record)
	})
	reason := localizer.Text(i18n.T(
		"governance.retentionReason", "Retention rule: ended before {{.date}}", "date", localizer.Date(run.Before),
	))
	done, err := governanceservice.EraseAll(ctx, r, confirmed, reason)
	if done.Removed > 0 {
		err = cmp.Or(err, governanceservice.LogRetentionRun(ctx, r, in.ID, confirmed[:done.Removed], localizer))
	}
	return done, err
}
