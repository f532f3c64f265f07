package service

import (
	"cmp"
	"context"
	"slices"
	"time"

	"holdfast/backend/core/i18n"
	"holdfast/backend/engine/record"
	"holdfast/backend/itsm/governance"
	"holdfast/backend/site"
)

func ConfigureUnattended(ctx context.Context, r *site.ReadContext, id, settings string, localizer site.Localizer) (PrivacyStatus, error) {
	rule, err := r.Find(ctx, governance.KindRetention, id)
	if err == nil {
		err = setUnattended(ctx, r.Desk, r.Actor, rule, settings, localizer.Locale)
	}
	if err != nil {
		return PrivacyStatus{}, err
	}
	return GetPrivacyStatus(ctx, r.NewReadContext(), id)
}

// RetentionDryRun reports what a retention rule would erase now.
type RetentionDryRun struct {
	Before    time.Time            `json:"before" doc:"the cut-off: records closed, or people made inactive, before this time"`
	Total     int                  `json:"total"`
	Records   []site.RecordSummary `json:"records" doc:"the oldest 100, which one run processes"`
	Texts     int                  `json:"texts" doc:"the number of texts and files in those records"`
	MayRemove bool                 `json:"mayRemove"`
	Coverage  i18n.Text            `json:"coverage" doc:"says which records were not counted"`
	targets   []ErasureTarget
}

const maxRecordsPerRun = 100

// DryRunRetention finds the records past a retention rule's period, and the content that one run would erase from the first
// maxRecordsPerRun of them. It changes nothing.
func DryRunRetention(
	ctx context.Context, r *site.ReadContext, rule *record.State, localizer site.Localizer,
) (run RetentionDryRun, err error) {
	due, before, err := findExpired(ctx, r, rule, r.AsOf.In(localizer.Location))
	if err != nil {
		return run, err
	}
	run = RetentionDryRun{Before: before, Total: len(due), Records: []site.RecordSummary{}, Coverage: PartialCoverage}
	for _, id := range due[:min(len(due), maxRecordsPerRun)] {
		run.Records = append(run.Records, r.RecordSummary(id))
		for _, p := range erasableContent(r, r.Cache.Get(id)) {
			run.targets = append(
				run.targets, ErasureTarget{Record: id.String(), Field: p.Field.Name, Item: site.IDOrEmpty(p.Item)},
			)
		}
	}
	run.Texts = len(run.targets)
	run.MayRemove, err = canErase(r)
	return run, err
}

// RunRetention permanently erases the texts and files of those among the first maxRecordsPerRun expired records that the request also
// names. If it erased anything, it logs the run as a note on the rule.
func RunRetention(ctx context.Context, r *site.ReadContext, id string, records []string, localizer site.Localizer) (ErasureResult, error) {
	rule, err := r.Find(ctx, governance.KindRetention, id)
	if err != nil {
		return ErasureResult{}, err
	}
	run, err := DryRunRetention(ctx, r, rule, localizer)
	if err != nil {
		return ErasureResult{}, err
	}
	confirmed := slices.DeleteFunc(run.targets, func(p ErasureTarget) bool {
		return !slices.Contains(records, p.Record)
	})
	reason := localizer.Text(i18n.T(
		"governance.retentionReason", "Retention rule: ended before {{.date}}", "date", localizer.Date(run.Before),
	))
	done, err := EraseAll(ctx, r, confirmed, reason)
	if done.Removed > 0 {
		err = cmp.Or(err, logRetentionRun(ctx, r, rule, done.erased, localizer))
	}
	return done, err
}
