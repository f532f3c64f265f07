// Package release defines releases: changes that are deployed together once their mandatory tasks are done.
package release

import (
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/engine/workflow"
	"holdfast/backend/itsm/change"
	"holdfast/backend/service/approval"
)

// Release is the record kind.
const Release = "release"

// Field names, in addition to those of the traits.
const (
	FieldChanges = "changes"       // the changes in the release
	FieldFixes   = "fixes"         // the problems that the release fixes
	FieldNotes   = "release_notes" // the release notes for users
)

// States of a release.
const (
	Plan      = "plan"
	Build     = "build"
	Test      = "test"
	Approve   = "approve"
	Ready     = "ready"
	Deploy    = "deploy"
	Review    = "review"
	Closed    = "closed"
	Cancelled = "cancelled"
)

// Kinds returns the record kinds of this package.
func Kinds() []record.Kind {
	register, set := record.RuleRegister, record.RuleSet
	text := func(name, label string) record.Definition {
		return record.Definition{Name: name, Label: label, Rule: record.RuleText, Type: record.TypeMarkdown, Searchable: true}
	}
	return []record.Kind{trait.WithApprovedFields(trait.Compose(record.Kind{
		Name: Release, Label: "Release", Prefix: "REL", Title: trait.FieldTitle, Like: "ticket",
		Fields: trait.ConditionFields([]record.Definition{
			{
				Name: change.FieldServices, Label: "Affected services", Rule: set, Type: record.TypeRef, Target: "service", Facet: true,
				Judged: true,
			},
			{Name: FieldChanges, Label: "Changes", Rule: set, Type: record.TypeRef, Target: change.Change, Filter: true, Judged: true},
			{Name: FieldFixes, Label: "Problems fixed", Rule: set, Type: record.TypeRef, Target: "problem", Filter: true},
			{Name: trait.FieldStart, Label: "Start", Rule: register, Type: record.TypeInstant, Judged: true},
			{
				Name: trait.FieldEnd, Label: "End", Rule: register, Type: record.TypeInstant, Judged: true, Start: trait.FieldStart,
				IsPlanned: true,
			},
			{Name: trait.FieldTeam, Label: "Team", Rule: register, Type: record.TypeRef, Target: "team", Facet: true},
			text(change.FieldPlan, "Implementation plan"),
			text(change.FieldBackoutPlan, "Backout plan"),
			text(FieldNotes, "Release notes"),
			text(change.FieldResult, "Outcome and lessons learnt"),
			change.ClosureCodeField(),
		}),
	}, trait.Numbered, trait.Titled, trait.HasWorkflow, trait.Owned, trait.Tagged, trait.HasComments, trait.Imported, trait.Linked,
		trait.HasApprovals, trait.Finishable),
		trait.FieldTitle, trait.FieldDescription, change.FieldPlan, change.FieldBackoutPlan)}
}

// Workflows returns the workflow of a release. It cannot be deployed while a mandatory task is open.
func Workflows() []workflow.Definition {
	approvers := change.ApproverRoles()
	return []workflow.Definition{{
		Kind: Release,
		States: []workflow.State{
			{Key: Plan, Label: "In planning", Phase: workflow.Open, Initial: true, Required: []string{trait.FieldTitle}},
			{Key: Build, Label: "In development", Phase: workflow.Open, Required: []string{trait.FieldOwner}},
			{Key: Test, Label: "In testing", Phase: workflow.Open},
			{
				Key: Approve, Label: "Approval", Phase: workflow.Open,
				Required: []string{trait.FieldStart, trait.FieldEnd, change.FieldBackoutPlan},
			},
			{Key: Ready, Label: "Approved", Phase: workflow.Open},
			{Key: Deploy, Label: "In deployment", Phase: workflow.Open, TasksDone: workflow.CompulsoryTasks},
			{Key: Review, Label: "Review", Phase: workflow.Open, Required: []string{change.FieldClosureCode}},
			{Key: Closed, Label: "Closed", Phase: workflow.Closed, Required: []string{change.FieldResult}, TasksDone: workflow.AllTasks},
			{Key: Cancelled, Label: "Cancelled", Phase: workflow.Closed, Required: []string{trait.FieldCancelReason}},
		},
		Transitions: []workflow.Transition{
			{From: Plan, To: Build, Label: "Start development"},
			{From: Plan, To: Cancelled, Label: "Cancel release"},
			{From: Build, To: Test, Label: "Start testing"},
			{From: Build, To: Plan, Label: "Reschedule"},
			{From: Build, To: Cancelled, Label: "Cancel release"},
			{From: Test, To: Approve, Label: "Request approval"},
			{From: Test, To: Build, Label: "Return to development"},
			{From: Test, To: Cancelled, Label: "Cancel release"},
			{From: Approve, To: Ready, Label: "Approve", Roles: approvers},
			{From: Approve, To: Plan, Label: "Reject", Roles: approvers},
			{From: Approve, To: Cancelled, Label: "Cancel release"},
			{From: Ready, To: Deploy, Label: "Deploy"},
			{From: Ready, To: Plan, Label: "Reschedule"},
			{From: Ready, To: Cancelled, Label: "Cancel release"},
			{From: Deploy, To: Review, Label: "Complete"},
			{From: Review, To: Closed, Label: "Close"},
		},
	}}
}

// DefaultApproval returns the approval policy that applies if none is configured: one change manager and all service owners.
func DefaultApproval() *approval.Policy {
	return &approval.Policy{Groups: []approval.GroupRule{
		{Label: "Change management", Role: change.ManagerRole, Quorum: approval.Any},
		{Label: "Owners of the services", Owner: true, Quorum: approval.All},
	}}
}
