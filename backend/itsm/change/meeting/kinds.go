// Package meeting defines the meetings of the change advisory board: what is on the agenda, who is there, and what is said of each change.
package meeting

import (
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/engine/workflow"
	"holdfast/backend/itsm/change"
)

// Meeting is the name of the kind.
const Meeting = "meeting"

// Names of its fields beside those of its traits.
const (
	FieldChair      = "chair"
	FieldLeastRisk  = "least_risk"      // the agenda leaves out changes of a lower one
	FieldServices   = "agenda_services" // and those of other services, where some are named
	FieldAttendance = "attendance"      // each says for themselves that they are there
)

// States of a meeting.
const (
	Planned   = "planned"
	InSession = "in_session"
	Held      = "held"
	Cancelled = "cancelled"
)

// Kinds gives the definitions of this area.
func Kinds() []record.Kind {
	register := record.RuleRegister
	return []record.Kind{trait.Compose(record.Kind{
		Name: Meeting, Label: "Board meeting", Prefix: "CAB", Title: trait.FieldTitle, Like: "ticket",
		Fields: []record.Definition{
			{Name: trait.FieldStart, Label: "Start", Rule: register, Type: record.TypeInstant},
			{Name: FieldChair, Label: "Chair", Rule: register, Type: record.TypeRef, Target: "person", Facet: true},
			{Name: FieldLeastRisk, Label: "From this risk on", Rule: register, Type: record.TypeChoice, Choices: change.Risks()},
			{Name: FieldServices, Label: "Only these services", Rule: record.RuleSet, Type: record.TypeRef, Target: "service"},
			{Name: FieldAttendance, Label: "Attendance", Rule: record.RuleList, Type: record.TypeEntry},
		},
	}, trait.Numbered, trait.Titled, trait.Staged, trait.Discussed, trait.Linked)}
}

// Lifecycles gives the states of a meeting and the steps between them.
func Lifecycles() []workflow.Definition {
	return []workflow.Definition{{
		Kind: Meeting,
		States: []workflow.State{
			{Key: Planned, Label: "Scheduled", Phase: workflow.Open, Initial: true, Required: []string{trait.FieldTitle}},
			{Key: InSession, Label: "In session", Phase: workflow.Open, Required: []string{FieldChair}},
			{Key: Held, Label: "Ended", Phase: workflow.Closed},
			{Key: Cancelled, Label: "Cancelled", Phase: workflow.Closed},
		},
		Transitions: []workflow.Transition{
			{From: Planned, To: InSession, Label: "Begin the meeting"},
			{From: Planned, To: Cancelled, Label: "Cancel"},
			{From: InSession, To: Held, Label: "End the meeting"},
		},
	}}
}
