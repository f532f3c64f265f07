package service

import (
	"cmp"
	"context"
	"slices"

	"holdfast/backend/core/clock"
	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/desk"
	"holdfast/backend/engine/config"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/itsm/continuity/plan"
	"holdfast/backend/site"
)

// changedRunbookFindings reports the published runbooks whose instructions have changed since a plan was last put into effect: the one from
// which its steps were copied, and those that its steps name. Before that, only the former is compared, with the version that was copied.
// It also reports the removal of the former. Plan validation reports that of the others.
func changedRunbookFindings(ctx context.Context, r *site.ReadContext, state *record.State, steps []RecoveryStep) ([]PlanFinding, error) {
	source := state.Shown(plan.FieldSourceRunbook).AsNamed()
	sourcePath := source[plan.SourcePath].AsText()
	published, err := r.Config.Runbooks(ctx)
	published = slices.DeleteFunc(published, func(runbook site.Runbook) bool {
		isNamed := slices.ContainsFunc(steps, func(step RecoveryStep) bool { return step.Runbook == runbook.Path })
		return !isNamed && runbook.Path != sourcePath
	})
	if err != nil || len(published) == 0 && sourcePath == "" {
		return nil, err
	}
	approved, err := approvedCommit(ctx, r, state)
	if err != nil {
		return nil, err
	}
	var findings []PlanFinding
	for _, runbook := range published {
		known, sentence := approved, i18n.T(
			"continuity.runbookChanged",
			"The runbook “{{.title}}” has changed since the plan was put into effect. Return the plan to draft, check its steps, and put it into effect again.",
			"title", runbook.Title,
		)
		if approved == "" && runbook.Path == sourcePath {
			known, sentence = source[plan.SourceCommit].AsText(), i18n.T(
				"continuity.sourceRunbookChanged",
				"The runbook “{{.title}}” has changed since the plan was created from it. Check the steps before you put the plan into effect.",
				"title", runbook.Title,
			)
		}
		if known == "" {
			continue
		}
		earlier, err := r.Config.File(ctx, runbook.Path, known)
		if fault.Is(err, fault.NotFound) { // The step has named it since, or the plan comes from another organisation's export.
			continue
		} else if err != nil {
			return nil, err
		}
		if !hasSameInstructions(earlier.Text, runbook.Text) {
			findings = append(findings, PlanFinding{Sentence: sentence})
		}
	}
	if sourcePath == "" || slices.ContainsFunc(published, func(runbook site.Runbook) bool { return runbook.Path == sourcePath }) {
		return findings, nil
	}
	removed, err := removedSourceFindings(ctx, r, sourcePath, cmp.Or(approved, source[plan.SourceCommit].AsText()))
	return append(findings, removed...), err
}

// removedSourceFindings reports a source runbook that is no longer published, unless the known version already lacked it.
func removedSourceFindings(ctx context.Context, r *site.ReadContext, path, known string) ([]PlanFinding, error) {
	earlier, err := r.Config.File(ctx, path, known)
	if fault.Is(err, fault.NotFound) {
		return nil, nil
	} else if err != nil {
		return nil, err
	}
	return []PlanFinding{{Sentence: i18n.T(
		"continuity.sourceRunbookRemoved",
		"The runbook “{{.title}}”, from which the plan was created, has been removed. Check whether the steps still apply. Putting the plan into effect from draft clears this warning.",
		"title", cmp.Or(config.NameOf(path, earlier.Text), path),
	)}}, nil
}

// hasSameInstructions compares two runbooks without their front matter, in which a review changes only a date.
func hasSameInstructions(a, b string) bool {
	overviewA, stepsA := plan.ParseRunbook("", a)
	overviewB, stepsB := plan.ParseRunbook("", b)
	return overviewA == overviewB && slices.Equal(stepsA, stepsB)
}

// approvedCommit returns the configuration's version that was published when a plan was last put into effect, or "" if it never was. A
// plan that had not been synced by then was approved with the version that it was created from.
func approvedCommit(ctx context.Context, r *site.ReadContext, state *record.State) (string, error) {
	history, err := r.Store.History(ctx, state.ID)
	if err != nil {
		return "", err
	}
	var approvedAt clock.Stamp
	for _, row := range history {
		if row.Field == trait.FieldStatus && row.To.AsText() == plan.InForce && row.Result != record.Parked {
			approvedAt = max(approvedAt, row.At)
		}
	}
	syncedAt, err := r.Store.DecidedAt(state.Created.Edit)
	if err != nil || approvedAt == 0 {
		return "", err
	}
	if copied := state.Shown(plan.FieldSourceRunbook).AsNamed()[plan.SourceCommit].AsText(); copied != "" && syncedAt > approvedAt {
		return copied, nil
	}
	return commitPublishedAt(ctx, r, approvedAt)
}

// commitPublishedAt goes by the time at which a publication was committed, because one that was made offline takes effect only then.
func commitPublishedAt(ctx context.Context, r *site.ReadContext, at clock.Stamp) (string, error) {
	rows, err := r.Store.History(ctx, desk.RepositoryID)
	rows = slices.DeleteFunc(rows, func(row record.Change) bool {
		return row.Field != desk.FieldMain || row.Commit == 0 || row.Result == record.Parked
	})
	slices.SortFunc(rows, func(a, b record.Change) int { return cmp.Compare(b.Commit, a.Commit) })
	for _, row := range rows {
		if committedAt, err := r.Store.DecidedAt(row.Edit); err != nil || committedAt <= at {
			return row.To.AsText(), err
		}
	}
	return "", err
}
