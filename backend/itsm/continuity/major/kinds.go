// Package major defines major incidents: their roles, stakeholder updates and review.
package major

import (
	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/engine/workflow"
	"holdfast/backend/itsm/ticket"
)

// Kind is the record kind. It is separate from the incident, because the review continues after the ticket is closed.
const Kind = "major_incident"

// Field names, in addition to those of the traits.
const (
	FieldIncident      = "of_incident"
	FieldLead          = "major_lead"
	FieldTechnical     = "major_technical"
	FieldCommunication = "major_communication"
	FieldScribe        = "major_scribe"
	FieldUpdateMinutes = "update_minutes"
	FieldUpdates       = "updates"
	FieldResult        = "result"
)

// States of a major incident.
const (
	Candidate = "candidate"
	Active    = "active"
	Rejected  = "rejected"
	Resolved  = "resolved"
	Reviewed  = "reviewed" // the follow-up actions are being tracked
	Closed    = "closed"
)

// RoleFields are the fields that name who has a role in a major incident.
var RoleFields = []string{FieldLead, FieldTechnical, FieldCommunication, FieldScribe}

// IsOngoing reports whether a major incident is proposed or active.
func IsOngoing(state *record.State) bool {
	status := state.Text(trait.FieldStatus)
	return status == Candidate || status == Active
}

// Kinds returns the record kinds of this package.
func Kinds() []record.Kind {
	role := func(name, label string) record.Definition {
		return record.Definition{Name: name, Label: label, Rule: record.RuleRegister, Type: record.TypeRef, Target: "person", Facet: true}
	}
	return []record.Kind{trait.Compose(record.Kind{
		Name: Kind, Label: "Major incident", Prefix: "MAJ", Title: trait.FieldTitle, Like: "ticket",
		RestrictedWith: []string{FieldIncident},
		Fields: []record.Definition{
			{
				Name: FieldIncident, Label: "Incident", Rule: record.RuleRegister, Type: record.TypeRef, Target: ticket.Incident,
				Required: true, Filter: true,
			},
			role(FieldLead, "Incident lead"), role(FieldTechnical, "Technical lead"), role(FieldCommunication, "Communications lead"),
			role(FieldScribe, "Scribe"),
			{Name: FieldUpdateMinutes, Label: "Update interval (minutes)", Rule: record.RuleRegister, Type: record.TypeInteger},
			trait.IntendedWork(),
			{
				Name: FieldUpdates, Label: "Status updates", Rule: record.RuleList, Type: record.TypeEntry, Searchable: true,
				MarkdownEntries: true,
			},
			{Name: FieldResult, Label: "Outcome and lessons learnt", Rule: record.RuleText, Type: record.TypeMarkdown, Searchable: true},
			identity.ForSites("Affected sites"),
		},
	}, trait.Numbered, trait.Titled, trait.HasWorkflow, trait.HasComments, trait.Linked, trait.Finishable)}
}

// Workflows returns the workflow of a major incident.
func Workflows() []workflow.Definition {
	return []workflow.Definition{{
		Kind: Kind,
		States: []workflow.State{
			{Key: Candidate, Label: "Proposed", Phase: workflow.Open, Initial: true, Required: []string{trait.FieldTitle}},
			{
				Key: Active, Label: "Active", Phase: workflow.Open,
				Required: []string{FieldLead, FieldTechnical, FieldCommunication, FieldScribe},
			},
			{Key: Resolved, Label: "Review due", Phase: workflow.Open},
			{Key: Reviewed, Label: "Reviewed", Phase: workflow.Open, Required: []string{FieldResult}},
			{Key: Closed, Label: "Closed", Phase: workflow.Closed, TasksDone: workflow.AllTasks},
			{Key: Rejected, Label: "Not a major incident", Phase: workflow.Closed},
		},
		Transitions: []workflow.Transition{
			{From: Candidate, To: Active, Label: "Accept"},
			{From: Candidate, To: Rejected, Label: "Reject proposal"},
			{From: Active, To: Resolved, Label: "Mark as restored"},
			{From: Active, To: Rejected, Label: "Downgrade to incident"},
			{From: Resolved, To: Reviewed, Label: "Complete review"},
			{From: Resolved, To: Active, Label: "Reopen"},
			{From: Reviewed, To: Closed, Label: "Close"},
			{From: Rejected, To: Active, Label: "Accept"},
		},
	}}
}
