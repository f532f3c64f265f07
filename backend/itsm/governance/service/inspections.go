package service

import (
	"cmp"
	"context"
	"slices"

	"holdfast/backend/engine/query"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/itsm/asset"
	"holdfast/backend/itsm/catalog"
	"holdfast/backend/itsm/change"
	continuityservice "holdfast/backend/itsm/continuity/service"
	contractservice "holdfast/backend/itsm/contract/service"
	financeservice "holdfast/backend/itsm/finance/service"
	"holdfast/backend/itsm/governance"
	"holdfast/backend/itsm/reporting"
	reportingservice "holdfast/backend/itsm/reporting/service"
	"holdfast/backend/service/approval"
	"holdfast/backend/site"
)

// tallyByInspection evaluates an indicator that no list filter can decide, record by record. It returns the number of records to which the
// indicator applies, and those that fail or have no data.
func tallyByInspection(
	ctx context.Context, r *site.ReadContext, indicator governance.Indicator, localizer site.Localizer,
) (found indicatorTally, err error) {
	ids, err := queryAllIDs(ctx, r, indicator.Population, localizer)
	if err != nil || len(ids) == 0 {
		return found, err
	}
	inspect, err := newInspector(ctx, r, indicator.Key, localizer)
	if err != nil {
		return found, err
	}
	for _, id := range ids {
		verdict, err := inspect(cmp.Or(r.Cache.Get(id), &record.State{}))
		switch {
		case err != nil:
			return found, err
		case verdict == governance.NotApplicable:
			continue
		case verdict == governance.Fails:
			found.failing = append(found.failing, id)
		case verdict == governance.NoData:
			found.unknown = append(found.unknown, id)
		}
		found.all++
	}
	return found, nil
}

// newInspector loads the data that an indicator needs, and returns the function that evaluates one record.
func newInspector(
	ctx context.Context, r *site.ReadContext, indicator string, localizer site.Localizer,
) (func(*record.State) (governance.Verdict, error), error) {
	switch indicator {
	case "plans_exercised":
		all, err := continuityservice.ComputeReadiness(ctx, r)
		return func(state *record.State) (governance.Verdict, error) {
			at := slices.IndexFunc(all.Plans, func(p continuityservice.PlanReadiness) bool { return p.Plan.ID == state.ID.String() })
			overdue := at >= 0 && (all.Plans[at].Exercised.IsZero() || governance.HasDayEnded(all.Plans[at].Due, r.AsOf))
			return governance.VerdictOf(overdue, at >= 0), nil
		}, err
	case "budgets_kept":
		all, err := financeservice.ListBudgets(ctx, r, &financeservice.BudgetsInput{On: "today"}, localizer)
		return func(state *record.State) (governance.Verdict, error) {
			at := slices.IndexFunc(all.Budgets, func(b financeservice.BudgetLine) bool { return b.Budget.ID == state.ID.String() })
			if at < 0 {
				return governance.NoData, nil
			}
			return governance.VerdictOf(all.Budgets[at].Forecast > all.Budgets[at].Amount, all.Budgets[at].Forecast != 0), nil
		}, err
	case "licences_covered":
		installed := r.Tables.For(asset.Asset).Keys(asset.FieldSoftware)
		inventoried := slices.ContainsFunc(installed, func(key string) bool { return key != query.None })
		return func(state *record.State) (governance.Verdict, error) {
			position, err := contractservice.ComputeLicencePosition(r.Services, state, site.ZoneParam{})
			return governance.VerdictOf(position.Short > 0, position.Used > 0 || inventoried), err
		}, nil
	case "suppliers_reliable":
		return func(state *record.State) (governance.Verdict, error) {
			missed, all, err := supplierMisses(ctx, r, state, localizer)
			return governance.VerdictOf(governance.LightOf(missed, all) == governance.Red, all > 0), err
		}, nil
	case "duties_apart":
		defined := slices.ContainsFunc(r.Cache.Find(governance.KindRight, nil), func(right *record.State) bool {
			return len(right.Refs(governance.FieldExcludes)) > 0
		})
		return func(state *record.State) (governance.Verdict, error) {
			return governance.VerdictOf(
				HasConflictingRight(r.Cache, state.Ref(governance.FieldHolder), state.Ref(governance.FieldRight)),
				defined,
			), nil
		}, nil
	}
	return func(state *record.State) (governance.Verdict, error) {
		return inspectRecord(ctx, r, indicator, state, localizer), nil
	}, nil
}

// inspectRecord returns a record's compliance verdict for one of the indicators that need no shared data, such as whether a change was
// approved, access was reviewed within a year, or a breach was reported in time. Targets, controls and policies can also lack data, and an
// untested control with automated evidence is not applicable. An unknown indicator yields governance.Fails.
func inspectRecord(
	ctx context.Context, r *site.ReadContext, indicator string, state *record.State, localizer site.Localizer,
) governance.Verdict {
	fails, hasData := true, true
	switch indicator {
	case "changes_approved":
		decided := r.ApprovalView(state)
		fails = state.Text(change.FieldType) != change.Standard && (decided == nil || decided.Outcome != string(approval.Approved))
	case "access_reviewed":
		fails = GrantOf(r.Cache, state).LastConfirmed().Before(r.AsOf.AddDate(-1, 0, 0))
	case "access_removed":
		since := state.Origin(trait.FieldStatus).When().Time()
		fails = state.Text(trait.FieldStatus) == governance.Revoking && since.Before(r.AsOf.AddDate(0, 0, -2))
	case "services_valued":
		fails = len(state.Shown(catalog.FieldValue)) == 0
	case "targets_reached":
		g := reportingservice.ComputeGauge(ctx, r, state, reportingservice.ReportParamsOf(state), localizer)
		fails, hasData = g.Missed() || g.Mistake != "", g.Reached != nil
	case "controls_tested":
		light := lastTest(r, state, localizer).Light
		live := cmp.Or(
			state.Text(governance.FieldIndicator), state.Text(governance.FieldEmptyList), state.Text(reporting.FieldMetric),
		) != ""
		if light == governance.Unrated && live {
			return governance.NotApplicable // it relies on automated evidence and needs no manual tests
		}
		fails, hasData = light == governance.Red, light != governance.Unrated
	case "policies_read":
		fails = governance.CurrentPolicyVersion(state).ID == (record.ID{}) || len(PendingReaders(r.Cache, state)) > 0
		hasData = len(governance.Acknowledgements(state)) > 0
	case "breaches_reported":
		fails = governance.IsReportedLate(state, r.AsOf)
	}
	return governance.VerdictOf(fails, hasData)
}

// supplierMisses counts a supplier's missed and total targets and deliveries, in the same way as its scorecard.
func supplierMisses(ctx context.Context, r *site.ReadContext, of *record.State, localizer site.Localizer) (missed, all int, err error) {
	var score contractservice.SupplierScorecard
	err = contractservice.ScorePerformance(ctx, r, &score, of, localizer.Location)
	missed = score.Breached + score.Late
	return missed, missed + score.Met + score.OnTime, err
}
