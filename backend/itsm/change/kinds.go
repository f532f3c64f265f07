// Package change defines changes to what the organisation runs on: how they are planned, judged and reviewed, how risky they are, and whether they get in each
// other's way.
package change

import (
	"holdfast/backend/engine/link"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/engine/workflow"
)

// Change is the name of the kind.
const Change = "change"

// Names of the fields that rules, lists and scripts refer to, beside those of its traits.
const (
	FieldType         = "type"
	FieldProcedure    = "procedure" // the template by which a standard change is done, approved beforehand
	FieldReason       = "reason"
	FieldServices     = trait.FieldServices
	FieldAssets       = trait.FieldAssets
	FieldImplementer  = "implementer"
	FieldPlan         = "plan"
	FieldTestPlan     = "test_plan"
	FieldBackoutPlan  = "backout_plan"
	FieldOutage       = "outage" // whether people notice while it is done
	FieldRisk         = "risk"
	FieldRiskAnswers  = "risk_answers"  // to the questions from which the risk follows, by question
	FieldClashReason  = "clash_reason"  // why it is planned although it gets in the way of something
	FieldTimingReason = "timing_reason" // why it was begun at another time than was approved
	FieldOnHold       = "on_hold"
	FieldRecorded     = "recorded" // empty is Beforehand
	FieldResult       = "result"
	FieldCloseCode    = "close_code"
)

// The types of a change, each with a path of its own through the life cycle.
const (
	Standard  = "standard"
	Normal    = "normal"
	Emergency = "emergency"
)

// When an emergency change is written down: before it is done, as is usual, or once it is.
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

// How a change ends.
const (
	Successful   = "successful"
	WithIssues   = "with_issues"
	Unsuccessful = "unsuccessful"
	BackedOut    = "backed_out"
)

// Kinds gives the definitions of this area.
func Kinds() []record.Kind {
	register, set := record.RuleRegister, record.RuleSet
	plan := func(name, label string) record.Definition {
		return record.Definition{Name: name, Label: label, Rule: record.RuleText, Type: record.TypeMarkdown, Searchable: true}
	}
	return []record.Kind{trait.Judging(trait.Compose(record.Kind{
		Name: Change, Label: "Change", Prefix: "CHG", Title: trait.FieldTitle, Like: "ticket",
		LinkedAs: map[string]string{"incident": link.Causes, "request": link.FollowsUp, "problem": link.FollowsUp},
		Counted:  []record.Counted{Incidents()},
		Fields: []record.Definition{
			{Name: FieldType, Label: "Type", Rule: register, Type: record.TypeChoice, Facet: true, Judged: true, Choices: []record.Choice{
				{Key: Normal, Label: "Normal", Hint: "assessed, then approved"},
				{Key: Standard, Label: "Standard", Hint: "done often and approved beforehand"},
				{Key: Emergency, Label: "Emergency", Hint: "cannot wait; it is reviewed afterwards"},
			}},
			{
				Name: FieldProcedure, Label: "Approved procedure", Rule: register, Type: record.TypeChoice, Facet: true,
				ShownWhen: []record.Condition{{Field: FieldType, Values: []string{Standard}}},
			},
			{
				Name: FieldRecorded, Label: "Written down", Rule: register, Type: record.TypeChoice, Judged: true,
				Choices:   []record.Choice{{Key: Beforehand, Label: "Beforehand"}, {Key: Afterwards, Label: "Afterwards", Hint: "it is done already"}},
				ShownWhen: []record.Condition{{Field: FieldType, Values: []string{Emergency}}},
			},
			plan(FieldReason, "Reason"),
			{Name: FieldServices, Label: "Affected services", Rule: set, Type: record.TypeRef, Target: "service", Facet: true, Judged: true},
			{Name: FieldAssets, Label: "Affected assets", Rule: set, Type: record.TypeRef, Target: "asset", Filter: true, Judged: true},
			{Name: trait.FieldStart, Label: "Start", Rule: register, Type: record.TypeInstant, Judged: true},
			{Name: trait.FieldEnd, Label: "End", Rule: register, Type: record.TypeInstant, Judged: true},
			{Name: FieldOutage, Label: "Outage", Rule: register, Type: record.TypeFlag, Facet: true, Judged: true},
			{Name: FieldImplementer, Label: "Implementer", Rule: register, Type: record.TypeRef, Target: "person", Facet: true},
			{Name: trait.FieldTeam, Label: "Team", Rule: register, Type: record.TypeRef, Target: "team", Facet: true},
			{Name: FieldRisk, Label: "Risk", Rule: register, Type: record.TypeChoice, Facet: true, Choices: Risks()},
			{Name: FieldRiskAnswers, Label: "Answers about the risk", Rule: register, Type: record.TypeEntry},
			plan(FieldPlan, "Implementation plan"),
			plan(FieldTestPlan, "Test plan"),
			plan(FieldBackoutPlan, "Back-out plan"),
			{Name: FieldClashReason, Label: "Reason for planning it in spite of clashes", Rule: register, Type: record.TypeText},
			{Name: FieldTimingReason, Label: "Reason for beginning outside of the planned time", Rule: register, Type: record.TypeText},
			{Name: FieldResult, Label: "Result and lessons", Rule: record.RuleText, Type: record.TypeMarkdown, Searchable: true},
			CloseCode(),
			{Name: FieldOnHold, Label: "On hold", Rule: register, Type: record.TypeFlag, Facet: true},
		},
	}, trait.Numbered, trait.Titled, trait.Staged, trait.Owned, trait.Tagged, trait.Discussed, trait.Brought, trait.Linked, trait.Approved),
		trait.FieldTitle, trait.FieldDescription, FieldReason, FieldRisk, FieldPlan, FieldTestPlan, FieldBackoutPlan)}
}

// Incidents counts those that a change has caused.
func Incidents() record.Counted {
	return link.Counted("incidents", "Incidents", link.Causes, "incident")
}

// CloseCode gives the field that says how something went that was done by a plan.
func CloseCode() record.Definition {
	return record.Definition{Name: FieldCloseCode, Label: "How it went", Rule: record.RuleRegister, Type: record.TypeChoice, Facet: true, Choices: []record.Choice{
		{Key: Successful, Label: "Successful"},
		{Key: WithIssues, Label: "Successful with issues"},
		{Key: Unsuccessful, Label: "Unsuccessful"},
		{Key: BackedOut, Label: "Backed out"},
	}}
}

// Managers is the role that looks after changes.
const Managers = "service-manager"

// Judges gives the roles that may decide on changes where nobody is asked by name.
func Judges() []string { return []string{"service-owner", Managers, "administrator"} }

// Unapproved reports whether a change in a state has its approval still before it.
func Unapproved(state string) bool { return state == New || state == Assess || state == Authorize }

// Planning reports whether a change that comes to a state is planned for its time from then on, so that it has to fit in.
func Planning(state string) bool { return state == Authorize || state == Scheduled }

// Risks gives the bands of risk to choose from, the lowest first.
func Risks() []record.Choice {
	choices := make([]record.Choice, 0, len(bands))
	for _, band := range bands {
		choices = append(choices, record.Choice{Key: string(band.risk), Label: band.label})
	}
	return choices
}

// Lifecycles gives the states of a change and the steps between them: each type has its own way.
func Lifecycles() []workflow.Definition {
	judges := Judges()
	only := func(kind string) map[string][]string { return map[string][]string{FieldType: {kind}} }
	dates := []string{trait.FieldStart, trait.FieldEnd}
	return []workflow.Definition{{
		Kind: Change,
		States: []workflow.State{
			{Key: New, Label: "New", Phase: workflow.Open, Initial: true, Required: []string{trait.FieldTitle, FieldType}},
			{Key: Assess, Label: "Assessment", Phase: workflow.Open, Required: []string{FieldServices}},
			{Key: Authorize, Label: "Approval", Phase: workflow.Open, Required: append([]string{FieldServices}, dates...)},
			{Key: Scheduled, Label: "Scheduled", Phase: workflow.Open, Required: append([]string{FieldImplementer}, dates...)},
			{Key: Implement, Label: "Under way", Phase: workflow.Open},
			{Key: Review, Label: "Review", Phase: workflow.Open, Required: []string{FieldCloseCode}},
			{Key: Closed, Label: "Closed", Phase: workflow.Closed, Required: []string{FieldResult}, TasksDone: workflow.AllTasks},
			{Key: Cancelled, Label: "Cancelled", Phase: workflow.Closed, Required: []string{trait.FieldCancelReason}},
		},
		Transitions: []workflow.Transition{
			{From: New, To: Assess, Label: "Assess", When: only(Normal)},
			{From: New, To: Authorize, Label: "Ask for approval", When: only(Emergency), Required: []string{FieldImplementer, FieldBackoutPlan}},
			{From: New, To: Scheduled, Label: "Schedule", When: only(Standard), Required: []string{FieldProcedure, FieldPlan, FieldBackoutPlan}},
			{From: New, To: Cancelled, Label: "Cancel"},
			{
				From: Assess, To: Authorize, Label: "Ask for approval",
				Required: []string{FieldImplementer, FieldRisk, FieldPlan, FieldTestPlan, FieldBackoutPlan, FieldOutage},
			},
			{From: Assess, To: New, Label: "Back to whoever asked"},
			{From: Assess, To: Cancelled, Label: "Cancel"},
			{From: Authorize, To: Scheduled, Label: "Approve", Roles: judges, When: map[string][]string{FieldRecorded: {"", Beforehand}}},
			{From: Authorize, To: Review, Label: "Approve", Roles: judges, When: map[string][]string{FieldRecorded: {Afterwards}}},
			{From: Authorize, To: New, Label: "Reject", Roles: judges},
			{From: Authorize, To: Cancelled, Label: "Cancel"},
			{From: Scheduled, To: Implement, Label: "Begin"},
			{From: Scheduled, To: New, Label: "Plan anew"},
			{From: Scheduled, To: Cancelled, Label: "Cancel"},
			{From: Implement, To: Review, Label: "Finish"},
			{From: Implement, To: Cancelled, Label: "Cancel"},
			{From: Review, To: Closed, Label: "Close"},
		},
	}}
}
