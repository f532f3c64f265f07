// Package finance computes the cost of services, compares it with their budgets and allocates it to customers. Amounts are in cents.
//
// It is the root of the finance area. Operations are in service, routes in httpapi, and module registers the area.
package finance

import (
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/itsm/catalog"
)

// Record kinds.
const (
	KindBudget  = "budget" // also holds its service's cost model for the same months
	KindExpense = "expense"
	KindRate    = "exchange_rate"
)

// Field names.
const (
	FieldAmount     = "amount"
	FieldFrom       = "valid_from"
	FieldMonths     = "for_months"
	FieldHourlyRate = "hourly_rate"
	FieldAllocation = "charged_by"
	FieldCurrency   = "currency" // empty means the organisation's currency
	FieldPaidOn     = "paid_on"
	FieldRate       = "unit_worth"
)

// Methods of allocating a service's cost to its customers.
const (
	Equally   = "equally"
	ByTickets = "tickets"
	ByPeople  = "people"
)

// Kinds returns the record kinds of this package.
func Kinds() []record.Kind {
	kind := func(name, label string, fields []record.Definition) record.Kind {
		return trait.Compose(
			record.Kind{
				Name: name, Label: label, Shared: true, Title: trait.FieldTitle, Like: catalog.Service, Curated: true, Fields: fields,
			},
			trait.Titled, trait.Confidential,
		)
	}
	return []record.Kind{
		kind(KindBudget, "Budget", append([]record.Definition{
			{
				Name: trait.FieldService, Label: "Service", Rule: record.RuleRegister, Type: record.TypeRef, Target: catalog.Service,
				Required: true, Facet: true,
			},
			{Name: FieldAmount, Label: "Amount", Rule: record.RuleRegister, Type: record.TypeMoney, Required: true},
			{Name: FieldFrom, Label: "Valid from", Rule: record.RuleRegister, Type: record.TypeInstant, Day: true, Required: true},
			{Name: FieldMonths, Label: "Period (months)", Rule: record.RuleRegister, Type: record.TypeInteger},
			{Name: FieldHourlyRate, Label: "Hourly rate for field visits", Rule: record.RuleRegister, Type: record.TypeMoney},
			{
				Name: FieldAllocation, Label: "Chargeback method", Rule: record.RuleRegister, Type: record.TypeChoice,
				Choices: []record.Choice{
					{Key: Equally, Label: "Split equally"},
					{Key: ByTickets, Label: "By ticket count"},
					{Key: ByPeople, Label: "By headcount"},
				},
			},
		}, trait.EffectiveDated(trait.FieldPriceFrom)...)),
		kind(KindExpense, "Expense", []record.Definition{
			{
				Name: trait.FieldService, Label: "Service", Rule: record.RuleRegister, Type: record.TypeRef, Target: catalog.Service,
				Facet: true,
			},
			{Name: FieldAmount, Label: "Amount", Rule: record.RuleRegister, Type: record.TypeMoney, Required: true},
			{Name: FieldCurrency, Label: "Currency", Rule: record.RuleRegister, Type: record.TypeText},
			{Name: FieldPaidOn, Label: "Paid on", Rule: record.RuleRegister, Type: record.TypeInstant, Day: true, Required: true},
			{Name: FieldMonths, Label: "Period (months)", Rule: record.RuleRegister, Type: record.TypeInteger},
		}),
		{
			Name: KindRate, Label: "Exchange rate", Shared: true, Title: FieldCurrency, Like: catalog.Service, Curated: true,
			Fields: []record.Definition{
				{
					Name: FieldCurrency, Label: "Currency", Rule: record.RuleRegister, Type: record.TypeText, Required: true,
					Searchable: true,
				},
				{Name: FieldRate, Label: "Value in your currency", Rule: record.RuleRegister, Type: record.TypeText, Required: true},
				{Name: FieldFrom, Label: "Valid from", Rule: record.RuleRegister, Type: record.TypeInstant, Day: true, Required: true},
			},
		},
	}
}
