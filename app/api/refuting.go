package api

import (
	"cmp"
	"context"
	"slices"
	"sync"

	"holdfast/backend/approval"
	"holdfast/backend/catalog"
	"holdfast/backend/change"
	"holdfast/backend/governance"
	"holdfast/backend/record"
	"holdfast/backend/sla"
	"holdfast/backend/supplier"
	"holdfast/backend/trait"
)

// refuting gives those of some records that an indicator is not true of, where no filter of a list can tell.
func (r *reading) refuting(ctx context.Context, indicator string, ids []record.ID, reader speech) (failing []record.ID, err error) {
	plans := sync.OnceValues(func() (Readiness, error) { return r.readiness(ctx, nil) })
	budgets := sync.OnceValues(func() (BudgetList, error) { return r.budgetList(ctx, &budgetsInput{On: "today"}, reader) })
	for _, id := range ids {
		state, fails := cmp.Or(r.shelf.One(id), &record.State{}), false
		switch indicator {
		case "plans_exercised":
			var all Readiness
			all, err = plans()
			fails = slices.ContainsFunc(all.Plans, func(p PlanReadiness) bool {
				return p.Plan.ID == id.String() && (p.Exercised.IsZero() || governance.IsOver(p.Due, r.now))
			})
		case "budgets_kept":
			var all BudgetList
			all, err = budgets()
			fails = slices.ContainsFunc(all.Budgets, func(b BudgetLine) bool { return b.Budget.ID == id.String() && b.Spending.Forecast > b.Spending.Amount })
		case "licences_covered":
			var position LicencePosition
			position, err = r.positionOf(state, Zoned{})
			fails = position.Short > 0
		case "suppliers_reliable":
			var missed, all int
			missed, all, err = r.missedBy(ctx, state, reader)
			fails = governance.LightOf(missed, all) == governance.Red
		default:
			fails = r.refutes(ctx, indicator, state, reader)
		}
		if err != nil {
			return nil, err
		}
		if fails {
			failing = append(failing, id)
		}
	}
	return failing, nil
}

func (r *reading) refutes(ctx context.Context, indicator string, state *record.State, reader speech) bool {
	switch indicator {
	case "changes_approved":
		decided := r.approval(state)
		return state.Text(change.FieldType) != change.Standard && (decided == nil || decided.Outcome != string(approval.Approved))
	case "access_reviewed":
		return r.shelf.Grant(state).Confirmed().Before(r.now.AddDate(-1, 0, 0))
	case "access_removed":
		return state.Text(trait.FieldStatus) == governance.Revoking && state.Origin(trait.FieldStatus).When().Time().Before(r.now.AddDate(0, 0, -2))
	case "duties_apart":
		return r.shelf.Clashes(state.Ref(governance.FieldHolder), state.Ref(governance.FieldRight))
	case "services_valued":
		return len(state.Shown(catalog.FieldValue)) == 0
	case "targets_reached":
		g := r.gauge(ctx, state, askedBy(state), reader)
		return g.missed() || g.Mistake != ""
	case "controls_tested":
		return r.lastTest(state, reader).Light == governance.Red
	case "policies_read":
		return governance.InForceOf(state).ID == (record.ID{}) || len(r.yetToRead(state)) > 0
	case "breaches_reported":
		return governance.ReportedLate(state, r.now)
	}
	return true
}

// missedBy counts a supplier's targets and deliveries, as its score does.
func (r *reading) missedBy(ctx context.Context, of *record.State, reader speech) (missed, all int, err error) {
	var score ScoreView
	today := sla.DateOf(r.now.In(reader.zone))
	since := today.Add(-scoredDays).Midnight(reader.zone)
	if team := of.Ref(supplier.FieldTeam); team != (record.ID{}) {
		err = r.scoreTickets(&score, team, since)
	}
	err = cmp.Or(err, r.scoreDeliveries(ctx, &score, of.Text(trait.FieldTitle), since, today, reader.zone))
	missed = score.Broken + score.Late
	return missed, missed + score.Kept + score.OnTime, err
}
