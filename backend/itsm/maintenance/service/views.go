package service

import (
	"cmp"
	"context"
	"slices"
	"time"

	"holdfast/backend/engine/query"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/itsm/maintenance"
	"holdfast/backend/service/sla"
	"holdfast/backend/site"
)

// historyMax limits the inspections on an asset's page. The list has the others.
const historyMax = 20

// MaintenancePlanView is a plan's form and progress.
type MaintenancePlanView struct {
	Form    []maintenance.InspectionItem `json:"form"`
	Assets  int                          `json:"assets" doc:"the number of assets on this device to which it applies"`
	Open    int                          `json:"open"`
	Overdue int                          `json:"overdue"`
	NextDue string                       `json:"nextDue,omitempty" doc:"the next due date; for an inactive plan, the first after activation"`
}

// GetPlan returns a plan's form and progress.
func GetPlan(_ context.Context, r *site.ReadContext, plan *record.State) (MaintenancePlanView, error) {
	p := newPlanner(r.Cache, r.Tables, r.AsOf)
	covered := p.covered(plan)
	view := MaintenancePlanView{Form: formOf(r.Cache, plan.ID), Assets: len(covered)}
	schedule := maintenance.ScheduleOf(plan, r.AsOf, r.Zone())
	view.NextDue = dayText(schedule.NextDay(&maintenance.Subject{AddedOn: schedule.Today}))
	if !isActive(plan) && len(schedule.Days) > 0 && schedule.Days[0].Before(schedule.Today) {
		byAsset := p.inspectionsByAsset(map[string][]string{maintenance.FieldPlan: {plan.ID.String()}})
		if slices.ContainsFunc(covered, func(of query.Row) bool {
			return schedule.NextDay(p.subject(plan, &of, byAsset[of.ID])) == schedule.Days[0]
		}) {
			view.NextDue = dayText(schedule.Days[0])
		}
	}
	wanted := map[string][]string{maintenance.FieldPlan: {plan.ID.String()}, query.FacetPhase: unfinishedPhases}
	for _, row := range rowsOf(p.inspections, p.inspections.Matching(wanted)) {
		view.Open++
		if due := p.day(&row, trait.FieldDueOn); !due.IsZero() && due.Before(schedule.Today) {
			view.Overdue++
		}
	}
	return view, nil
}

func dayText(day sla.Date) string {
	if day.IsZero() {
		return ""
	}
	return day.String()
}

// InspectionView is an inspection's form, and what has been recorded.
type InspectionView struct {
	Instructions string                       `json:"instructionsHtml"`
	Form         []maintenance.InspectionItem `json:"form" doc:"the plan's present form; empty once the inspection is finished"`
	Reports      []InspectionReport           `json:"reports" doc:"more than one if people inspected the asset while apart"`
}

// InspectionReport is the form as one person filled it in.
type InspectionReport struct {
	By      *site.Ref        `json:"by"`
	At      time.Time        `json:"at"`
	Results []ReportedResult `json:"results"`

	Superseded bool `json:"superseded,omitempty" doc:"the inspection was reopened afterwards"`
}

// ReportedResult is a result with the incident that it has opened or was added to.
type ReportedResult struct {
	maintenance.InspectionResult
	Incident *site.RecordSummary `json:"incident,omitempty"`
}

// GetInspection returns an inspection's form and results.
func GetInspection(_ context.Context, r *site.ReadContext, state *record.State) (InspectionView, error) {
	plan := state.Ref(maintenance.FieldPlan)
	view := InspectionView{Instructions: instructionsOf(r.WhenFinished(state), plan), Reports: reportsOf(r, state)}
	if view.Form = []maintenance.InspectionItem{}; !r.Desk.IsFinal(state) {
		view.Form = formOf(r.Cache, plan)
	}
	return view, nil
}

func instructionsOf(r *site.ReadContext, plan record.ID) string {
	if state := r.Cache.Get(plan); state != nil {
		return r.RenderMarkdown(state.Text(trait.FieldDescription))
	}
	return ""
}

func reportsOf(r *site.ReadContext, state *record.State) []InspectionReport {
	reports, edits := []InspectionReport{}, []record.Origin{}
	for _, result := range maintenance.ResultsOf(state) {
		at := slices.Index(edits, result.Origin)
		if at < 0 {
			at, edits = len(edits), append(edits, result.Origin)
			reports = append(
				reports, InspectionReport{By: r.Ref(result.Author), At: result.When().Time(), Superseded: result.IsSuperseded(state)},
			)
		}
		reported := ReportedResult{InspectionResult: result.InspectionResult}
		if id := incidentOf(state, &result); result.Failed && r.Cache.Get(id) != nil {
			incident := r.RecordSummary(id)
			reported.Incident = &incident
		}
		reports[at].Results = append(reports[at].Results, reported)
	}
	return reports
}

// AssetMaintenance says when an asset is next due, and how its inspections went.
type AssetMaintenance struct {
	Plans   []AssetPlan      `json:"plans"`
	History []PastInspection `json:"history" doc:"the newest first"`
	Total   int              `json:"total" doc:"counts the finished inspections beyond the limit too"`
}

// AssetPlan is a plan that applies to an asset.
type AssetPlan struct {
	Plan       site.RecordSummary `json:"plan"`
	Inspection *site.Ref          `json:"inspection,omitempty" doc:"the open inspection that is due first"`
	NextDue    string             `json:"nextDue,omitempty"`
	Overdue    bool               `json:"overdue"`
	Meter      int64              `json:"meter" doc:"the newest reading"`
	NextMeter  int64              `json:"nextMeter,omitempty" doc:"the reading at which it is due"`
}

// PastInspection is an inspection that was carried out or skipped.
type PastInspection struct {
	site.RecordSummary
	At time.Time `json:"at"`
}

// GetAssetMaintenance returns the plans that apply to an asset, and its history.
func GetAssetMaintenance(_ context.Context, r *site.ReadContext, state *record.State) (AssetMaintenance, error) {
	p, view := newPlanner(r.Cache, r.Tables, r.AsOf), AssetMaintenance{Plans: []AssetPlan{}, History: []PastInspection{}}
	rows := rowsOf(p.inspections, p.inspections.Matching(map[string][]string{maintenance.FieldAsset: {state.ID.String()}}))
	slices.SortFunc(rows, p.compareDue)
	for i := range rows {
		if visit := p.visit(&rows[i], time.UTC); visit.IsDone || visit.IsSkipped {
			view.History = append(view.History, PastInspection{r.RecordSummary(visit.ID), visit.Ended})
		}
	}
	slices.SortStableFunc(view.History, func(a, b PastInspection) int { return b.At.Compare(a.At) })
	view.History, view.Total = view.History[:min(len(view.History), historyMax)], len(view.History)
	of, isListed := p.assets.Row(state.ID)
	for _, plan := range r.Cache.Find(maintenance.KindPlan, nil) {
		if isListed && plan.Text(trait.FieldStatus) != maintenance.Draft && r.Desk.IsActive(plan) && p.covers(plan, &of) {
			view.Plans = append(view.Plans, assetPlan(r, p, plan, &of, rows))
		}
	}
	return view, nil
}

func (p *planner) compareDue(a, b query.Row) int {
	return cmp.Or(
		cmp.Compare(p.inspections.Date(&a, trait.FieldDueOn), p.inspections.Date(&b, trait.FieldDueOn)), cmp.Compare(a.Title, b.Title),
		slices.Compare(a.ID[:], b.ID[:]),
	)
}

// assetPlan says when an asset is next due under a plan. inspections are its own under any plan, by due date.
func assetPlan(r *site.ReadContext, p *planner, plan *record.State, of *query.Row, inspections []query.Row) AssetPlan {
	schedule, subject := p.scheduleAt(plan, of.Space), p.subject(plan, of, inspections)
	view := AssetPlan{Plan: r.RecordSummary(plan.ID), Meter: subject.Meter}
	if !isActive(plan) {
		return view
	}
	due := schedule.NextDay(subject)
	isNext := func(row query.Row) bool { return p.isOpen(&row) && p.ref(&row, maintenance.FieldPlan) == plan.ID }
	if at := slices.IndexFunc(inspections, isNext); at >= 0 {
		view.Inspection, due = r.Ref(inspections[at].ID), cmp.Or(p.day(&inspections[at], trait.FieldDueOn), due)
	}
	view.NextDue, view.Overdue = dayText(due), !due.IsZero() && due.Before(schedule.Today)
	if schedule.MeterInterval > 0 {
		view.NextMeter, _ = schedule.NextMeter(subject)
	}
	return view
}
