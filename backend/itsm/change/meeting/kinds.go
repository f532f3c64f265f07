// Package meeting defines meetings of the change advisory board (CAB): their agenda, attendance and minutes.
package meeting

import (
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/engine/workflow"
	"holdfast/backend/itsm/change"
)

// Meeting is the record kind.
const Meeting = "meeting"

// Field names, in addition to those of the traits.
const (
	FieldChair      = "chair"
	FieldMinRisk    = "least_risk"      // the agenda omits changes with a lower risk
	FieldServices   = "agenda_services" // if set, the agenda omits changes to other services
	FieldAttendance = "attendance"      // each member records their own attendance
)

// States of a meeting.
const (
	Planned   = "planned"
	InSession = "in_session"
	Held      = "held"
	Cancelled = "cancelled"
)

// Kinds returns the record kinds of this package.
func Kinds() []record.Kind {
	register := record.RuleRegister
	return []record.Kind{trait.Compose(record.Kind{
		Name: Meeting, Label: "CAB meeting", Prefix: "CAB", Title: trait.FieldTitle, Like: "ticket",
		Fields: []record.Definition{
			{Name: trait.FieldStart, Label: "Start", Rule: register, Type: record.TypeInstant},
			{Name: FieldChair, Label: "Chair", Rule: register, Type: record.TypeRef, Target: "person", Facet: true},
			{
				Name: FieldMinRisk, Label: "Minimum risk for the agenda", Rule: register, Type: record.TypeChoice,
				Choices: change.RiskChoices(),
			},
			{Name: FieldServices, Label: "Limit to services", Rule: record.RuleSet, Type: record.TypeRef, Target: "service"},
			{Name: FieldAttendance, Label: "Attendance", Rule: record.RuleList, Type: record.TypeEntry},
		},
	}, trait.Numbered, trait.Titled, trait.HasWorkflow, trait.HasComments, trait.Linked, trait.Finishable)}
}

// Workflows returns the workflow of a CAB meeting.
func Workflows() []workflow.Definition {
	return []workflow.Definition{{
		Kind: Meeting,
		States: []workflow.State{
			{Key: Planned, Label: "Scheduled", Phase: workflow.Open, Initial: true, Required: []string{trait.FieldTitle}},
			{Key: InSession, Label: "In session", Phase: workflow.Open, Required: []string{FieldChair}},
			{Key: Held, Label: "Ended", Phase: workflow.Closed},
			{Key: Cancelled, Label: "Cancelled", Phase: workflow.Closed},
		},
		Transitions: []workflow.Transition{
			{From: Planned, To: InSession, Label: "Start meeting"},
			{From: Planned, To: Cancelled, Label: "Cancel meeting"},
			{From: InSession, To: Held, Label: "End meeting"},
		},
	}}
}
