// Package customer defines customers, and the reviews held with them.
package customer

import (
	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/engine/workflow"
	"holdfast/backend/itsm/catalog"
)

// Record kinds.
const (
	Customer = "customer"
	Review   = "service_review"
)

// Field names.
const (
	FieldServices = "services"
	FieldContacts = "customer_contacts"
	FieldGroups   = "customer_groups"
	FieldCustomer = "customer"
	FieldMinutes  = "review_minutes"
)

// Kinds returns the record kinds of this package.
func Kinds() []record.Kind {
	return []record.Kind{
		trait.Compose(record.Kind{Name: Customer, Label: "Customer", Shared: true, Title: trait.FieldTitle,
			Like: catalog.Service, Curated: true, Fields: append([]record.Definition{
				{Name: FieldServices, Label: "Services", Rule: record.RuleSet, Type: record.TypeRef, Target: catalog.Service, Filter: true},
				{Name: catalog.FieldSLA, Label: "SLA policy", Rule: record.RuleRegister, Type: record.TypeChoice},
				{Name: FieldContacts, Label: "Contacts", Rule: record.RuleSet, Type: record.TypeRef, Target: identity.Person},
				{Name: identity.FieldMembers, Label: "Members", Rule: record.RuleSet, Type: record.TypeRef, Target: identity.Person},
				{Name: FieldGroups, Label: "Departments or email domains", Rule: record.RuleSet, Type: record.TypeText},
			}, trait.EffectiveDated(trait.FieldChargedFrom)...)}, trait.Titled, trait.Owned, trait.HasReviewDate, trait.HasComments,
			trait.Linked),
		trait.Compose(record.Kind{Name: Review, Label: "Service review", Shared: true, Title: trait.FieldTitle,
			Like: catalog.Service, Curated: true, Fields: []record.Definition{
				{
					Name: trait.FieldService, Label: "Service", Rule: record.RuleRegister, Type: record.TypeRef, Target: catalog.Service,
					Facet: true,
				},
				{Name: FieldCustomer, Label: "Customer", Rule: record.RuleRegister, Type: record.TypeRef, Target: Customer, Facet: true},
				{Name: FieldMinutes, Label: "Meeting minutes", Rule: record.RuleText, Type: record.TypeMarkdown, Searchable: true},
			}}, trait.Titled, trait.HasWorkflow, trait.Owned, trait.HasReviewDate, trait.HasComments, trait.Linked, trait.Finishable),
	}
}

// Workflows returns the workflow of a service review. A review needs minutes before it counts as held.
func Workflows() []workflow.Definition {
	return []workflow.Definition{{
		Kind: Review,
		States: []workflow.State{
			{
				Key: "planned", Label: "Planned", Phase: workflow.Open, Initial: true,
				Required: []string{trait.FieldOwner, trait.FieldReviewOn},
			},
			{Key: "held", Label: "Held", Phase: workflow.Closed, Required: []string{FieldMinutes}},
			{Key: "cancelled", Label: "Cancelled", Phase: workflow.Closed},
		},
		Transitions: []workflow.Transition{
			{From: "planned", To: "held", Label: "Mark as held"}, {From: "planned", To: "cancelled", Label: "Cancel review"},
		},
	}}
}
