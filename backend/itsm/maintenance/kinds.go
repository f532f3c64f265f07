// Package maintenance defines preventive maintenance: plans, the items of their inspection forms, the inspections that they call for, and
// the pure rules for both. Jobs and views are in service, routes in httpapi, and module registers the area.
package maintenance

import (
	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/engine/workflow"
	"holdfast/backend/itsm/asset"
)

// Record kinds.
const (
	KindPlan       = "maintenance_plan"
	KindItem       = "inspection_item"
	KindInspection = "inspection"
)

// Fields of a plan.
const (
	FieldSite          = "maintained_site"
	FieldInterval      = "repeat_interval"
	FieldIntervalUnit  = "repeat_unit"
	FieldFirstDue      = "first_due_on"
	FieldMeterInterval = "meter_interval"
	FieldLeadDays      = "lead_days"
)

// Fields of an item. An inspection has FieldPlan too.
const (
	FieldPlan     = "maintenance_plan"
	FieldType     = "item_type"
	FieldUnit     = "reading_unit"
	FieldMin      = "lower_limit"
	FieldMax      = "upper_limit"
	FieldOptional = "item_optional"
	FieldPosition = "item_position"
)

// Fields of an inspection.
const (
	FieldAsset       = "inspected_asset"
	FieldTrigger     = "scheduled_by" // empty if a person created it
	FieldPlannedOn   = "planned_on"   // the day in the plan's schedule, which stays when somebody changes the due date
	FieldInspectedAt = "inspected_at"
	FieldResults     = "inspection_results" // see Result
	FieldReported    = "reported_items"     // says which incident each failed result has
	FieldWithdrawn   = "withdrawn_by_plan"  // see IsWithdrawn
)

// States of a plan.
const (
	Draft  = "draft"
	Active = "active"
	Paused = "paused"
	Ended  = "ended"
)

// States of an inspection.
const (
	Open      = "open"
	Passed    = "passed"
	Failed    = "failed"
	Cancelled = "cancelled"
)

// Values of FieldTrigger.
const (
	ByInterval = "interval"
	ByMeter    = "meter"
)

// Kinds returns the record kinds of this package.
func Kinds() []record.Kind { return []record.Kind{planKind(), itemKind(), inspectionKind()} }

func planKind() record.Kind {
	register := record.RuleRegister
	return trait.Compose(record.Kind{
		Name: KindPlan, Label: "Maintenance plan", Prefix: "MNT", Shared: true, Title: trait.FieldTitle, Like: "ticket", Curated: true,
		Fields: []record.Definition{
			{Name: trait.FieldStatus, Label: "Status", Rule: record.RuleState, Type: record.TypeChoice, Facet: true},
			{Name: asset.FieldClass, Label: "Class", Rule: register, Type: record.TypeChoice, Facet: true},
			{Name: trait.FieldAssets, Label: "Assets", Rule: record.RuleSet, Type: record.TypeRef, Target: asset.Asset, Filter: true},
			{Name: FieldSite, Label: "Only at site", Rule: register, Type: record.TypeRef, Target: identity.Site},
			{Name: FieldInterval, Label: "Repeat every", Rule: register, Type: record.TypeInteger, Min: 1, Max: MaxInterval},
			{Name: FieldIntervalUnit, Label: "Interval unit", Rule: register, Type: record.TypeChoice, Choices: []record.Choice{
				{Key: "day", Label: "Days"}, {Key: "week", Label: "Weeks"}, {Key: "month", Label: "Months"}, {Key: "year", Label: "Years"},
			}},
			{Name: FieldFirstDue, Label: "First due date", Rule: register, Type: record.TypeInstant, Day: true},
			{Name: FieldMeterInterval, Label: "Meter interval", Rule: register, Type: record.TypeInteger, Min: 1, Max: 1e9},
			{Name: FieldLeadDays, Label: "Lead time (days)", Rule: register, Type: record.TypeInteger, Max: MaxLeadDays},
			{Name: trait.FieldTeam, Label: "Team", Rule: register, Type: record.TypeRef, Target: identity.Team, Facet: true},
			{Name: trait.FieldAssignee, Label: "Assignee", Rule: register, Type: record.TypeRef, Target: identity.Person, Facet: true},
		},
	}, trait.Numbered, trait.Titled, trait.Linked)
}

func itemKind() record.Kind {
	register, ofReading := record.RuleRegister, []record.Condition{{Field: FieldType, Values: []string{Reading}}}
	return record.Kind{
		Name: KindItem, Label: "Inspection item", Shared: true, Title: trait.FieldTitle,
		Fields: []record.Definition{
			{Name: trait.FieldTitle, Label: "Title", Rule: register, Type: record.TypeText, Required: true},
			planField(),
			{Name: FieldType, Label: "Item type", Rule: register, Type: record.TypeChoice, Choices: []record.Choice{
				{Key: Check, Label: "Pass or fail"}, {Key: Reading, Label: "Reading"}, {Key: Photo, Label: "Photo"},
				{Key: Text, Label: "Text"},
			}},
			{Name: FieldMin, Label: "Lower limit", Rule: register, Type: record.TypeText, ShownWhen: ofReading},
			{Name: FieldMax, Label: "Upper limit", Rule: register, Type: record.TypeText, ShownWhen: ofReading},
			{Name: FieldUnit, Label: "Unit", Rule: register, Type: record.TypeText, ShownWhen: ofReading},
			{Name: FieldOptional, Label: "Optional", Rule: register, Type: record.TypeFlag},
			{Name: FieldPosition, Label: "Order", Rule: register, Type: record.TypeInteger, Signed: true},
		},
	}
}

func inspectionKind() record.Kind {
	register := record.RuleRegister
	return trait.Compose(record.Kind{
		Name: KindInspection, Label: "Inspection", Prefix: "INS", Title: trait.FieldTitle, Like: "ticket", Curated: true,
		RestrictedWith: []string{FieldAsset},
		Fields: []record.Definition{
			planField(),
			{Name: FieldAsset, Label: "Asset", Rule: register, Type: record.TypeRef, Target: asset.Asset, Required: true, Filter: true},
			{Name: trait.FieldDueOn, Label: "Due date", Rule: register, Type: record.TypeInstant, Day: true},
			{Name: FieldTrigger, Label: "Scheduled by", Rule: register, Type: record.TypeChoice, Facet: true, Choices: []record.Choice{
				{Key: ByInterval, Label: "Interval"}, {Key: ByMeter, Label: "Meter"},
			}},
			{Name: FieldPlannedOn, Label: "Planned date", Rule: register, Type: record.TypeInstant, Day: true},
			{Name: FieldInspectedAt, Label: "Inspected at", Rule: register, Type: record.TypeInstant},
			{Name: asset.FieldMeter, Label: "Meter reading", Rule: register, Type: record.TypeInteger},
			{Name: FieldResults, Label: "Inspection results", Rule: record.RuleList, Type: record.TypeEntry},
			{Name: FieldReported, Label: "Items with an incident", Rule: record.RuleSet, Type: record.TypeText, Hidden: true},
			{Name: FieldWithdrawn, Label: "Cancelled by the plan", Rule: register, Type: record.TypeFlag, Hidden: true},
		},
	}, trait.Numbered, trait.Titled, trait.HasWorkflow, trait.Assignable, trait.HasComments, trait.Linked, trait.Finishable)
}

func planField() record.Definition {
	return record.Definition{
		Name: FieldPlan, Label: "Maintenance plan", Rule: record.RuleRegister, Type: record.TypeRef, Target: KindPlan, Required: true,
		Facet: true,
	}
}

// Workflows returns the workflows of a plan and of an inspection.
func Workflows() []workflow.Definition {
	return []workflow.Definition{{
		Kind: KindPlan,
		States: []workflow.State{
			{Key: Draft, Label: "Draft", Phase: workflow.Open, Initial: true, Required: []string{trait.FieldTitle}},
			{Key: Active, Label: "Active", Phase: workflow.Open},
			{Key: Paused, Label: "Paused", Phase: workflow.Paused},
			{Key: Ended, Label: "Ended", Phase: workflow.Closed},
		},
		Transitions: []workflow.Transition{
			{From: Draft, To: Active, Label: "Activate"},
			{From: Active, To: Paused, Label: "Pause"},
			{From: Paused, To: Active, Label: "Resume"},
			{From: Active, To: Ended, Label: "End maintenance"},
			{From: Paused, To: Ended, Label: "End maintenance"},
			{From: Ended, To: Active, Label: "Resume"},
		},
	}, {
		Kind: KindInspection,
		States: []workflow.State{
			{Key: Open, Label: "To do", Phase: workflow.Open, Initial: true, Required: []string{trait.FieldTitle}},
			{Key: Passed, Label: "Passed", Phase: workflow.Closed},
			{Key: Failed, Label: "Not passed", Phase: workflow.Closed},
			{Key: Cancelled, Label: "Cancelled", Phase: workflow.Closed, Required: []string{trait.FieldCancelReason}},
		},
		Transitions: []workflow.Transition{
			{From: Open, To: Passed, Label: "Mark as passed"},
			{From: Open, To: Failed, Label: "Mark as not passed"},
			{From: Open, To: Cancelled, Label: "Skip inspection"},
		},
	}}
}

// IsWithdrawn reports whether an inspection was cancelled because its plan no longer called for it, and not by a person or a rule.
func IsWithdrawn(state *record.State) bool {
	return state.Text(trait.FieldStatus) == Cancelled && state.Shown(FieldWithdrawn).AsFlag() &&
		state.Origin(FieldWithdrawn).Edit == state.Origin(trait.FieldStatus).Edit
}
