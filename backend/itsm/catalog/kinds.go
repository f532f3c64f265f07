// Package catalog defines the service catalogue: which services are offered, who owns them, and what a service needs before it goes
// live.
//
// It is the root of the catalog area. Sub-package customer models customers and service reviews. Operations are in service, routes in
// httpapi, and module registers the area.
package catalog

import (
	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/link"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/engine/workflow"
	"holdfast/backend/service/approval"
)

// Service is the record kind.
const Service = "service"

// Field names.
const (
	FieldTitle           = "title"
	FieldDescription     = "description"
	FieldCategory        = "category"
	FieldIcon            = "icon"
	FieldOwner           = trait.FieldOwner
	FieldDeputy          = trait.FieldDeputy
	FieldTeam            = "team"
	FieldSLA             = "sla"
	FieldContinuityClass = "continuity_class"
	FieldHours           = "hours" // the key of a calendar
	FieldValue           = "business_value"
	FieldRisk            = "service_risk"
	FieldEffort          = "effort_hours"
	FieldStage           = "stage"
)

// Stages of a service in the portfolio.
const (
	StageDemand   = "demand"
	StagePipeline = "pipeline"
	StageLive     = "live"
	StageRetired  = "retired"
)

// Kinds returns the record kinds of this package.
func Kinds() []record.Kind {
	degrees := []record.Choice{{Key: "high", Label: "High"}, {Key: "medium", Label: "Medium"}, {Key: "low", Label: "Low"}}
	return []record.Kind{{
		Name: Service, Label: "Service", Prefix: "SVC", Shared: true, Title: FieldTitle,
		Traits: []record.Trait{trait.Numbered, trait.Titled, trait.Owned, trait.Linked, trait.HasDependencies},
		Fields: []record.Definition{
			{Name: "number", Label: "Number", Rule: record.RuleNumber, Type: record.TypeText, Searchable: true},
			{Name: record.FieldFormerNumbers, Label: "Former numbers", Rule: record.RuleSet, Type: record.TypeText, Searchable: true},
			{Name: FieldTitle, Label: "Name", Rule: record.RuleRegister, Type: record.TypeText, Required: true, Searchable: true},
			{Name: FieldDescription, Label: "Description", Rule: record.RuleText, Type: record.TypeMarkdown, Searchable: true},
			{Name: "features", Label: "Features", Rule: record.RuleText, Type: record.TypeMarkdown, Searchable: true},
			{Name: FieldCategory, Label: "Category", Rule: record.RuleRegister, Type: record.TypeText, Facet: true},
			{Name: FieldOwner, Label: "Owner", Rule: record.RuleRegister, Type: record.TypeRef, Target: "person", Facet: true},
			{Name: "deputy", Label: "Deputy", Rule: record.RuleRegister, Type: record.TypeRef, Target: "person", Filter: true},
			{Name: FieldTeam, Label: "Support team", Rule: record.RuleRegister, Type: record.TypeRef, Target: "team", Facet: true},
			{Name: "price_model", Label: "Price model", Rule: record.RuleRegister, Type: record.TypeChoice, Choices: []record.Choice{
				{
					Key:   "free",
					Label: "Free of charge",
				}, {Key: "one_off", Label: "One-off"}, {Key: "monthly", Label: "Monthly"}, {Key: "per_unit", Label: "Per unit per month"},
			}},
			{Name: "price", Label: "Price", Rule: record.RuleRegister, Type: record.TypeMoney},
			record.CurrencyDefinition(),
			{Name: FieldHours, Label: "Service hours", Rule: record.RuleRegister, Type: record.TypeChoice},
			{Name: FieldSLA, Label: "SLA policy", Rule: record.RuleRegister, Type: record.TypeChoice},
			{
				Name: FieldContinuityClass, Label: "Continuity class (recovery tier)", Rule: record.RuleRegister,
				Type: record.TypeChoice,
				Choices: []record.Choice{
					{Key: "critical", Label: "Critical", Hint: "Recovery within 1 hour"},
					{Key: "essential", Label: "Essential", Hint: "Recovery within 1 business day"},
					{Key: "important", Label: "Important", Hint: "Recovery within 3 business days"},
					{Key: "deferrable", Label: "Deferrable", Hint: "Recovery after all other services"},
				},
			},
			{Name: "provider", Label: "Provider", Rule: record.RuleRegister, Type: record.TypeText},
			{Name: FieldStage, Label: "Lifecycle stage", Rule: record.RuleState, Type: record.TypeChoice, Facet: true},
			{Name: "depends_on", Label: "Depends on", Rule: record.RuleSet, Type: record.TypeRef, Target: Service, As: link.DependsOn},
			{Name: FieldValue, Label: "Business value", Rule: record.RuleRegister, Type: record.TypeChoice, Choices: degrees},
			{Name: FieldRisk, Label: "Service risk", Rule: record.RuleRegister, Type: record.TypeChoice, Choices: degrees},
			{Name: FieldEffort, Label: "Effort (hours per month)", Rule: record.RuleRegister, Type: record.TypeInteger},
			trait.Links(),
			{Name: FieldIcon, Label: "Portal icon", Rule: record.RuleRegister, Type: record.TypeChoice, Choices: IconChoices()},
			{
				Name: trait.FieldRequestApproval, Label: "Requests approved by", Rule: record.RuleRegister, Type: record.TypeChoice,
				Appended: true,
				Choices: []record.Choice{
					{Key: approval.ByManager, Label: "Manager of the requester"}, {Key: approval.ByOwner, Label: "Service owner"},
					{Key: approval.ByManagerAndOwner, Label: "Manager and service owner"},
				},
			},
			identity.ForSites("Offered at sites"),
		},
	}}
}

// MissingForGoLive returns, in display order, the fields that a service still needs before it may go live: owner, service level,
// support team and continuity class. filled reports whether a field has a value.
func MissingForGoLive(filled func(field string) bool) []string {
	var missing []string
	for _, field := range []string{FieldOwner, FieldSLA, FieldTeam, FieldContinuityClass} {
		if !filled(field) {
			missing = append(missing, field)
		}
	}
	return missing
}

// Workflows returns the workflow of a service. Going live requires the fields that MissingForGoLive checks.
func Workflows() []workflow.Definition {
	gate := []string{FieldOwner, FieldSLA, FieldTeam, FieldContinuityClass}
	return []workflow.Definition{{
		Kind: Service,
		States: []workflow.State{
			{Key: StageDemand, Label: "Demand", Phase: workflow.Paused},
			{Key: StagePipeline, Label: "Pipeline", Phase: workflow.Open, Initial: true},
			{Key: StageLive, Label: "Live", Phase: workflow.Open},
			{Key: StageRetired, Label: "Retired", Phase: workflow.Closed},
		},
		Transitions: []workflow.Transition{
			{From: StagePipeline, To: StageLive, Label: "Go live", Required: gate},
			{From: StagePipeline, To: StageRetired, Label: "Retire"},
			{From: StagePipeline, To: StageDemand, Label: "Return to the Demand stage"},
			{From: StageDemand, To: StagePipeline, Label: "Move to pipeline"},
			{From: StageDemand, To: StageRetired, Label: "Retire"},
			{From: StageLive, To: StageRetired, Label: "Retire"},
			{From: StageRetired, To: StagePipeline, Label: "Return to pipeline"},
		},
	}}
}

// IsOrderable reports whether a record is a live, unarchived service. Planned and retired services cannot be requested.
func IsOrderable(service *record.State) bool {
	return service.Kind == Service && !service.Archived && service.Shown(FieldStage).AsText() == StageLive
}
