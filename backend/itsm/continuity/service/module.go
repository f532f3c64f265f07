// Package service holds the operations of continuity plans, their events, and major incidents.
// It also computes the area's views and documents.
package service

import (
	"slices"

	"holdfast/backend/desk"
	"holdfast/backend/engine/attachment"
	"holdfast/backend/engine/entryfile"
	"holdfast/backend/engine/record"
	"holdfast/backend/itsm/continuity/bia"
	"holdfast/backend/itsm/continuity/major"
	"holdfast/backend/itsm/continuity/outage"
	"holdfast/backend/itsm/continuity/plan"
)

// Module returns what the continuity area adds to the desk.
func Module() desk.Module {
	return desk.Module{
		Kinds:     slices.Concat(bia.Kinds(), plan.Kinds(), major.Kinds(), outage.Kinds()),
		Workflows: slices.Concat(plan.Workflows(), major.Workflows()),
		Rules: map[string]desk.KindRules{
			plan.KindPlan: {
				Objection:     planObjection,
				SearchedFiles: func(state *record.State) []attachment.File { return entryfile.Of(state).Current() },
			},
			plan.KindEvent: {
				Cascade: cascadeEvent, Family: eventRecords, Permission: eventPermission, Objection: eventObjection,
				Complete: exerciseValidation.Mark, PreviewTransition: warnOfShortfall, NotFinalIn: []string{plan.Cancelled},
			},
			outage.Kind: {IsDone: outage.HasEnd},
			major.Kind:  {Cascade: cascadeMajorStatus, Family: majorRecords, NotFinalIn: []string{major.Rejected}},
		},
		Fields:  desk.FieldRules{Personal: []string{plan.FieldDrill}},
		Guards:  []desk.Guard{{Stage: desk.AuthorsDevice, Check: refuseCycles}, {Stage: desk.ProtectedFacts, Check: guardDrill}},
		Effects: []desk.Effect{{Stage: desk.BeforeDerivedFields, Derive: settleConcurrentUpdates}},
		Jobs:    []desk.Job{{MayHaveWork: mayHaveDuplicates, Propose: alignDuplicates}, exerciseValidation.Job()},
		Actions: map[string]desk.SystemAction{
			outage.ActionAlign:        {IsObsolete: isAlignmentObsolete, SkipsWorkflow: true},
			exerciseValidation.Action: exerciseValidation.SystemAction(),
		},

		IsRedundant: isOutdatedReply,
	}
}
