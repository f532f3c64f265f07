// Package change defines ITIL changes: their workflow, risk assessment, approval policy and schedule conflicts.
//
// It is the root of the change area. Sub-package meeting models CAB meetings, and release models releases. Operations are in service,
// routes in httpapi, and module registers the area.
package change

import (
	"holdfast/backend/engine/link"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/engine/workflow"
)

// Change is the record kind.
const Change = "change"

// Field names, in addition to those of the traits.
const (
	FieldType           = "type"
	FieldProcedure      = "procedure" // the pre-approved template of a standard change
	FieldReason         = "reason"
	FieldServices       = trait.FieldServices
	FieldAssets         = trait.FieldAssets
	FieldImplementer    = "implementer"
	FieldPlan           = "plan"
	FieldTestPlan       = "test_plan"
	FieldBackoutPlan    = "backout_plan"
	FieldOutage         = "outage" // whether the change causes an outage for users
	FieldRisk           = "risk"
	FieldRiskAnswers    = "risk_answers"  // the answers to the risk questionnaire, by question key
	FieldConflictReason = "clash_reason"  // why the change is scheduled despite a conflict
	FieldTimingReason   = "timing_reason" // why the change started outside its approved time
	FieldOnHold         = "on_hold"
	FieldRecorded       = "recorded" // empty means Beforehand
	FieldResult         = "result"
	FieldClosureCode    = "close_code"
)

// Change types. Each has its own path through the workflow.
const (
	Standard  = "standard"
	Normal    = "normal"
	Emergency = "emergency"
)

// Values of FieldRecorded: an emergency change is normally recorded before it is implemented, but may be recorded retrospectively.
const (
	Beforehand = "beforehand"
	Afterwards = "afterwards"
)

// States of a change.
const (
	New       = "new"
	Assess    = "assess"
	Authorize = "authorize"
	Scheduled = "scheduled"
	Implement = "implement"
	Review    = "review"
	Closed    = "closed"
	Cancelled = "cancelled"
)

// Closure codes.
const (
	Successful   = "successful"
	WithIssues   = "with_issues"
	Unsuccessful = "unsuccessful"
	BackedOut    = "backed_out"
)

// Kinds returns the record kinds of this package.
func Kinds() []record.Kind {
	register, set := record.RuleRegister, record.RuleSet
	plan := func(name, label string) record.Definition {
		return record.Definition{Name: name, Label: label, Rule: record.RuleText, Type: record.TypeMarkdown, Searchable: true}
	}
	return []record.Kind{trait.WithApprovedFields(trait.Compose(record.Kind{
		Name: Change, Label: "Change", Prefix: "CHG", Title: trait.FieldTitle, Like: "ticket",
		LinkedAs: map[string]string{"incident": link.Causes, "request": link.FollowsUp, "problem": link.FollowsUp},
		Counted:  []record.Counted{IncidentCount()},
		Fields: []record.Definition{
			{Name: FieldType, Label: "Type", Rule: register, Type: record.TypeChoice, Facet: true, Judged: true, Choices: []record.Choice{
				{Key: Normal, Label: "Normal", Hint: "Assessed, then approved"},
				{Key: Standard, Label: "Standard", Hint: "Routine and pre-approved"},
				{Key: Emergency, Label: "Emergency", Hint: "Urgent, reviewed after implementation"},
			}},
			{
				Name: FieldProcedure, Label: "Standard change template", Rule: register, Type: record.TypeChoice, Facet: true,
				ShownWhen: []record.Condition{{Field: FieldType, Values: []string{Standard}}},
			},
			{
				Name: FieldRecorded, Label: "Recorded before or after implementation", Rule: register, Type: record.TypeChoice,
				Judged: true,
				Choices: []record.Choice{
					{Key: Beforehand, Label: "In advance"}, {Key: Afterwards, Label: "Retrospectively", Hint: "Already implemented"},
				},
				ShownWhen: []record.Condition{{Field: FieldType, Values: []string{Emergency}}},
			},
			plan(FieldReason, "Reason"),
			{
				Name: FieldServices, Label: "Affected services", Rule: set, Type: record.TypeRef, Target: "service", Facet: true,
				Judged: true,
			},
			{Name: FieldAssets, Label: "Affected assets", Rule: set, Type: record.TypeRef, Target: "asset", Filter: true, Judged: true},
			{Name: trait.FieldStart, Label: "Start", Rule: register, Type: record.TypeInstant, Judged: true},
			{
				Name: trait.FieldEnd, Label: "End", Rule: register, Type: record.TypeInstant, Judged: true, Start: trait.FieldStart,
				IsPlanned: true,
			},
			{Name: FieldOutage, Label: "Causes an outage", Rule: register, Type: record.TypeFlag, Facet: true, Judged: true},
			{Name: FieldImplementer, Label: "Implementer", Rule: register, Type: record.TypeRef, Target: "person", Facet: true},
			{Name: trait.FieldTeam, Label: "Team", Rule: register, Type: record.TypeRef, Target: "team", Facet: true},
			{Name: FieldRisk, Label: "Risk", Rule: register, Type: record.TypeChoice, Facet: true, Choices: RiskChoices()},
			{Name: FieldRiskAnswers, Label: "Risk assessment", Rule: register, Type: record.TypeEntry},
			plan(FieldPlan, "Implementation plan"),
			plan(FieldTestPlan, "Test plan"),
			plan(FieldBackoutPlan, "Backout plan"),
			{Name: FieldConflictReason, Label: "Schedule conflict justification", Rule: register, Type: record.TypeText},
			{Name: FieldTimingReason, Label: "Reason for starting outside the planned window", Rule: register, Type: record.TypeText},
			{Name: FieldResult, Label: "Outcome and lessons learnt", Rule: record.RuleText, Type: record.TypeMarkdown, Searchable: true},
			ClosureCodeField(),
			{Name: FieldOnHold, Label: "On hold", Rule: register, Type: record.TypeFlag, Facet: true},
		},
	}, trait.Numbered, trait.Titled, trait.HasWorkflow, trait.Owned, trait.Tagged, trait.HasComments, trait.Imported, trait.Linked,
		trait.HasApprovals, trait.Finishable),
		trait.FieldTitle, trait.FieldDescription, FieldReason, FieldRisk, FieldPlan, FieldTestPlan, FieldBackoutPlan)}
}

// IncidentCount defines the list column that shows how many incidents are linked to each change as caused by it.
func IncidentCount() record.Counted {
	return link.Counted("incidents", "Incidents", link.Causes, "incident")
}

// ClosureCodeField defines the closure code field, which changes and releases share.
func ClosureCodeField() record.Definition {
	return record.Definition{
		Name: FieldClosureCode, Label: "Closure code", Rule: record.RuleRegister, Type: record.TypeChoice, Facet: true,
		Choices: []record.Choice{
			{Key: Successful, Label: "Successful"},
			{Key: WithIssues, Label: "Successful with issues"},
			{Key: Unsuccessful, Label: "Unsuccessful"},
			{Key: BackedOut, Label: "Backed out"},
		},
	}
}

// ManagerRole is the role responsible for change management.
const ManagerRole = "service-manager"

// ApproverRoles returns the roles that may approve a change for which no approver is named.
func ApproverRoles() []string { return []string{"service-owner", ManagerRole, "administrator"} }

// IsBeforeApproval reports whether a change in the given state has yet to be approved.
func IsBeforeApproval(state string) bool {
	return state == New || state == Assess || state == Authorize
}

// NeedsConflictCheck reports whether entering the state fixes a change's time slot, so that it must fit into the schedule.
func NeedsConflictCheck(state string) bool { return state == Authorize || state == Scheduled }

// RiskChoices returns the risk levels as field choices, lowest first.
func RiskChoices() []record.Choice {
	choices := make([]record.Choice, 0, len(bands))
	for _, band := range bands {
		choices = append(choices, record.Choice{Key: string(band.risk), Label: band.label})
	}
	return choices
}

// Workflows returns the workflow of a change. The available transitions depend on its type.
func Workflows() []workflow.Definition {
	approvers := ApproverRoles()
	only := func(kind string) map[string][]string { return map[string][]string{FieldType: {kind}} }
	dates := []string{trait.FieldStart, trait.FieldEnd}
	return []workflow.Definition{{
		Kind: Change,
		States: []workflow.State{
			{Key: New, Label: "New", Phase: workflow.Open, Initial: true, Required: []string{trait.FieldTitle, FieldType}},
			{Key: Assess, Label: "Assessment", Phase: workflow.Open, Required: []string{FieldServices}},
			{Key: Authorize, Label: "Approval", Phase: workflow.Open, Required: append([]string{FieldServices}, dates...)},
			{Key: Scheduled, Label: "Scheduled", Phase: workflow.Open, Required: append([]string{FieldImplementer}, dates...)},
			{Key: Implement, Label: "Implementation", Phase: workflow.Open},
			{Key: Review, Label: "Review", Phase: workflow.Open, Required: []string{FieldClosureCode}},
			{Key: Closed, Label: "Closed", Phase: workflow.Closed, Required: []string{FieldResult}, TasksDone: workflow.AllTasks},
			{Key: Cancelled, Label: "Cancelled", Phase: workflow.Closed, Required: []string{trait.FieldCancelReason}},
		},
		Transitions: []workflow.Transition{
			{From: New, To: Assess, Label: "Assess", When: only(Normal)},
			{
				From: New, To: Authorize, Label: "Request approval", When: only(Emergency),
				Required: []string{FieldImplementer, FieldBackoutPlan},
			},
			{
				From: New, To: Scheduled, Label: "Schedule", When: only(Standard),
				Required: []string{FieldProcedure, FieldPlan, FieldBackoutPlan},
			},
			{From: New, To: Cancelled, Label: "Cancel change"},
			{
				From: Assess, To: Authorize, Label: "Request approval",
				Required: []string{FieldImplementer, FieldRisk, FieldPlan, FieldTestPlan, FieldBackoutPlan, FieldOutage},
			},
			{From: Assess, To: New, Label: "Return for rework"},
			{From: Assess, To: Cancelled, Label: "Cancel change"},
			{
				From: Authorize, To: Scheduled, Label: "Approve", Roles: approvers,
				When: map[string][]string{FieldRecorded: {"", Beforehand}},
			},
			{From: Authorize, To: Review, Label: "Approve", Roles: approvers, When: map[string][]string{FieldRecorded: {Afterwards}}},
			{From: Authorize, To: New, Label: "Reject", Roles: approvers},
			{From: Authorize, To: Cancelled, Label: "Cancel change"},
			{From: Scheduled, To: Implement, Label: "Start implementation"},
			{From: Scheduled, To: New, Label: "Reschedule"},
			{From: Scheduled, To: Cancelled, Label: "Cancel change"},
			{From: Implement, To: Review, Label: "Complete"},
			{From: Implement, To: Cancelled, Label: "Cancel change"},
			{From: Review, To: Closed, Label: "Close"},
		},
	}}
}
