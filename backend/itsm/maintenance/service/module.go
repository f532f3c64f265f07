// Package service schedules inspections, records their results, opens incidents for failed items, and computes the area's views.
package service

import (
	"context"

	"holdfast/backend/core/i18n"
	"holdfast/backend/desk"
	"holdfast/backend/engine/policy"
	"holdfast/backend/engine/record"
	"holdfast/backend/itsm/asset"
	"holdfast/backend/itsm/maintenance"
	"holdfast/backend/site"
)

// Module returns what the area adds to the desk.
func Module() desk.Module {
	return desk.Module{
		Kinds:     maintenance.Kinds(),
		Workflows: maintenance.Workflows(),
		Rules: map[string]desk.KindRules{
			maintenance.KindPlan: {Objection: planObjection},
			maintenance.KindItem: {Permission: func(*record.Mutation) string { return maintenance.KindPlan + "." + policy.Edit }},
			maintenance.KindInspection: {
				Objection: inspectionObjection, StaysIncompleteIn: []string{maintenance.Passed, maintenance.Failed},
				NotFinalIn: []string{maintenance.Cancelled}, Cleared: clearedByReopening,
			},
		},
		Fields: desk.FieldRules{Personal: []string{maintenance.FieldResults}},
		Guards: []desk.Guard{{Stage: desk.ProtectedFacts, Check: guardIndirectWork}},
		Jobs:   []desk.Job{{MayHaveWork: mayNeedFollowUp, IsPersistent: needsFollowUp, Propose: followUp}},
		Actions: map[string]desk.SystemAction{
			actionSchedule:     {IsObsolete: isSchedulingObsolete, SkipsWorkflow: true},
			actionConclude:     {IsObsolete: isConclusionObsolete, SkipsWorkflow: true},
			actionReport:       {IsObsolete: isFindingReported},
			actionAddFinding:   {IsObsolete: isFindingAdded},
			actionMarkReported: {IsObsolete: isFindingReported},
		},
		IsRedundant: isLateFinish,
	}
}

// Extension returns what the area tells the generic views and operations about its records.
func Extension() site.Extension {
	cancelled := i18n.T("maintenance.areCancelled", "Scheduled inspections are cancelled")
	return site.Extension{Kinds: map[string]site.Presenter{
		maintenance.KindItem: {Validate: validator(itemProblem), HiddenFromSearch: true},
		maintenance.KindInspection: {
			PDFSection:     addResultsToPDF,
			ComputedFields: []string{maintenance.FieldTrigger, maintenance.FieldPlannedOn, maintenance.FieldInspectedAt, asset.FieldMeter},
			RelatedColumns: map[string]string{asset.FieldTag: maintenance.FieldAsset, asset.FieldLocation: maintenance.FieldAsset},
			WhenRetired:    map[string]i18n.Text{maintenance.FieldAsset: cancelled, maintenance.FieldPlan: cancelled},
		},
	}}
}

func validator(problem func(site.EnteredValues) i18n.Text) func(context.Context, *site.ReadContext, site.EnteredValues) error {
	return func(_ context.Context, _ *site.ReadContext, edit site.EnteredValues) error {
		return invalid(problem(edit))
	}
}

func exists(state *record.State) bool { return state != nil && !state.IsPlaceholder() }
