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
	KindBudget     = "budget" // also holds its service's cost model for the same months
	KindExpense    = "expense"
	KindRate       = "exchange_rate"
	KindLabourRate = "labour_rate"    // prices the work for which no budget sets an hourly rate
	KindClose      = "month_close"    // see Event
	KindStatement  = "cost_statement" // one part of a Statement
)

// Field names.
const (
	FieldAmount       = "amount"
	FieldFrom         = "valid_from"
	FieldMonths       = "for_months"
	FieldHourlyRate   = "hourly_rate"
	FieldAllocation   = "charged_by"
	FieldCurrency     = record.FieldCurrency
	FieldBaseCurrency = "base_currency" // in which an exchange rate is quoted
	FieldPaidOn       = "paid_on"
	FieldRate         = "unit_worth"
	FieldEvent        = "close_event"
	FieldReason       = trait.FieldReopenReason
	FieldClose        = "statement_of"
	FieldContent      = "statement_part"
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
			{Name: FieldMonths, Label: "Period (months)", Rule: record.RuleRegister, Type: record.TypeInteger, Max: MaxMonths},
			{Name: FieldHourlyRate, Label: "Hourly rate", Rule: record.RuleRegister, Type: record.TypeMoney},
			record.CurrencyDefinition().AsAppended(),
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
			{
				Name: FieldAmount, Label: "Amount", Rule: record.RuleRegister, Type: record.TypeMoney, Required: true,
				Signed: true, // a credit note
			},
			record.CurrencyDefinition(),
			{Name: FieldPaidOn, Label: "Paid on", Rule: record.RuleRegister, Type: record.TypeInstant, Day: true, Required: true},
			{Name: FieldMonths, Label: "Period (months)", Rule: record.RuleRegister, Type: record.TypeInteger, Max: MaxMonths},
		}),
		{
			Name: KindRate, Label: "Exchange rate", Shared: true, Title: FieldCurrency, Like: catalog.Service, Curated: true,
			Fields: []record.Definition{
				{
					Name: FieldCurrency, Label: "Currency", Rule: record.RuleRegister, Type: record.TypeText, Required: true,
					Searchable: true,
				},
				{
					Name: FieldRate, Label: "Value of 1 unit in base currency", Rule: record.RuleRegister, Type: record.TypeText,
					Required: true,
				},
				{Name: FieldFrom, Label: "Valid from", Rule: record.RuleRegister, Type: record.TypeInstant, Day: true, Required: true},
				{
					Name: FieldBaseCurrency, Label: "Base currency", Rule: record.RuleRegister, Type: record.TypeText, Denominates: true,
					Appended: true,
				},
			},
		},
		trait.Compose(record.Kind{
			Name: KindLabourRate, Label: "Standard hourly rate", Shared: true, Title: trait.FieldTitle, Like: catalog.Service,
			Curated: true,
			Fields: []record.Definition{
				{Name: FieldHourlyRate, Label: "Hourly rate", Rule: record.RuleRegister, Type: record.TypeMoney, Required: true},
				record.CurrencyDefinition().AsAppended(),
				{Name: FieldFrom, Label: "Valid from", Rule: record.RuleRegister, Type: record.TypeInstant, Day: true, Required: true},
			},
		}, trait.Titled),
		trait.Compose(record.Kind{
			Name: KindClose, Label: "Month-end close", Shared: true, Title: trait.FieldTitle, Like: catalog.Service, Curated: true,
			Fields: []record.Definition{
				{Name: FieldEvent, Label: "Month-end close", Rule: record.RuleRegister, Type: record.TypeEntry},
				{Name: FieldReason, Label: "Reason", Rule: record.RuleRegister, Type: record.TypeText},
				record.CurrencyDefinition().AsAppended(),
			},
		}, trait.Titled, trait.Internal),
		// A statement is saved in the space of the records whose costs it holds, which may also be that of a site or a team.
		trait.Compose(record.Kind{
			Name: KindStatement, Label: "Cost statement", Shared: true, Title: trait.FieldTitle, RestrictedWith: []string{FieldClose},
			Fields: []record.Definition{
				{Name: FieldClose, Label: "Month-end close", Rule: record.RuleRegister, Type: record.TypeRef, Target: KindClose},
				{Name: FieldContent, Label: "Cost statement", Rule: record.RuleRegister, Type: record.TypeEntry},
			},
		}, trait.Titled, trait.Internal),
	}
}
