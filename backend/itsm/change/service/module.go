// Package service holds the rules of change and release management that need other records: schedule conflicts and blackouts.
// It also computes the area's views and documents.
package service

import (
	"slices"

	"holdfast/backend/core/i18n"
	"holdfast/backend/desk"
	"holdfast/backend/engine/trait"
	"holdfast/backend/itsm/change"
	"holdfast/backend/itsm/change/meeting"
	"holdfast/backend/itsm/change/release"
	"holdfast/backend/service/metrics"
)

// Module returns what the change area adds to the desk.
func Module() desk.Module {
	return desk.Module{
		Kinds:     slices.Concat(change.Kinds(), meeting.Kinds(), release.Kinds()),
		Workflows: slices.Concat(change.Workflows(), meeting.Workflows(), release.Workflows()),
		Rules: map[string]desk.KindRules{
			change.Change: {
				Required:  change.MissingFields,
				Objection: changeObjection,
				Complete:  withCancellationCode,
				Cleared:   clearedByReopening,
				Together:  []string{trait.FieldStart, trait.FieldEnd},
				Timer:     &desk.Timer{States: []string{change.Scheduled}, Due: unscheduleWhenDue},
				Approval: desk.ApprovalRules{
					Default: change.DefaultApproval, OwnerRequests: true, IsUrgent: change.IsEmergency, HoldField: change.FieldOnHold,
					Represented: meeting.RepresentedBy, ImplementerField: change.FieldImplementer, IsRequired: lacksPreapproval,
				},
			},
			release.Release: {
				Objection: releaseObjection, Approval: desk.ApprovalRules{Default: release.DefaultApproval, OwnerRequests: true},
				Complete: releaseCompletion.Mark,
				Starts:   map[string]string{release.Plan: release.Build}, Together: []string{trait.FieldStart, trait.FieldEnd},
			},
		},
		Fields: desk.FieldRules{
			SelfReported: map[string]i18n.Text{
				meeting.FieldAttendance: i18n.T(
					"change.ownAttendanceOnly", "Members can only record their own attendance at a CAB meeting.",
				),
			},
		},
		Guards:  []desk.Guard{{Stage: desk.WholeEdit, Check: guardBlackout}, {Stage: desk.ImportUpdate, Check: guardImportedBlackout}},
		Effects: []desk.Effect{{Stage: desk.BeforeDerivedFields, Derive: deriveCancellationCode}},
		Actions: map[string]desk.SystemAction{
			actionUnschedule: {IsObsolete: isUnschedulingObsolete}, releaseCompletion.Action: releaseCompletion.SystemAction(),
		},
		Jobs:  []desk.Job{releaseCompletion.Job()},
		Facts: map[string]func(*desk.FactContext, *metrics.Fact) error{change.Change: changeFact},
	}
}
