// Package bia defines business impact analyses (BIA): how the impact of losing a service, asset or process grows over time, and the
// resulting RTO and RPO.
package bia

import (
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
)

// Kind is the record kind.
const Kind = "bia"

// Field names, in addition to those of the traits and impact categories.
const (
	FieldService        = "service"
	FieldAsset          = "bia_asset" // an analysis with neither service nor asset is about a business process
	FieldNeeds          = "bia_needs"
	FieldRTO            = "rto_minutes"
	FieldRPO            = "rpo_minutes"
	FieldMinimumService = "least_service"
	FieldHourlyLoss     = "hourly_loss"
)

// Each impact category has two fields, whose names end in these suffixes.
const (
	serious    = "_serious"
	unbearable = "_unbearable"
)

// impactCategories are the kinds of damage that an outage can cause, with the labels of their two fields.
var impactCategories = []struct{ name, serious, unbearable string }{
	{"money", "Financial impact: serious after", "Financial impact: intolerable after"},
	{"safety", "Safety impact: serious after", "Safety impact: intolerable after"},
	{"law", "Legal impact: serious after", "Legal impact: intolerable after"},
	{"reputation", "Reputational impact: serious after", "Reputational impact: intolerable after"},
}

// horizons are the outage durations at which impact is assessed, keyed by minutes.
var horizons = []record.Choice{
	{Key: "15", Label: "15 minutes"}, {Key: "60", Label: "1 hour"}, {Key: "240", Label: "4 hours"},
	{Key: "1440", Label: "1 day"}, {Key: "4320", Label: "3 days"}, {Key: "10080", Label: "7 days"},
}

// RTOField defines the field for the recovery time objective.
func RTOField() record.Definition {
	return record.Definition{Name: FieldRTO, Label: "RTO (minutes)", Rule: record.RuleRegister, Type: record.TypeInteger}
}

// Kinds returns the record kind of a business impact analysis.
func Kinds() []record.Kind {
	register := record.RuleRegister
	fields := []record.Definition{
		{Name: FieldService, Label: "Service", Rule: register, Type: record.TypeRef, Target: "service", Facet: true},
		{Name: FieldAsset, Label: "Asset", Rule: register, Type: record.TypeRef, Target: "asset", Filter: true},
		{Name: FieldNeeds, Label: "Required services", Rule: record.RuleSet, Type: record.TypeRef, Target: "service"},
		RTOField(),
		{Name: FieldRPO, Label: "RPO (minutes)", Rule: register, Type: record.TypeInteger},
		{Name: FieldMinimumService, Label: "Minimum service level", Rule: record.RuleText, Type: record.TypeMarkdown, Searchable: true},
		{Name: FieldHourlyLoss, Label: "Loss per hour", Rule: register, Type: record.TypeMoney},
		record.CurrencyDefinition().AsAppended(),
	}
	for _, category := range impactCategories {
		fields = append(fields,
			record.Definition{
				Name: category.name + serious, Label: category.serious, Rule: register, Type: record.TypeChoice, Choices: horizons,
			},
			record.Definition{
				Name: category.name + unbearable, Label: category.unbearable, Rule: register, Type: record.TypeChoice, Choices: horizons,
			},
		)
	}
	return []record.Kind{trait.Compose(
		record.Kind{
			Name: Kind, Label: "Business impact analysis", Prefix: "BIA", Shared: true, Title: trait.FieldTitle, Like: "ticket",
			Curated: true,
			Fields:  fields,
		},
		trait.Numbered, trait.Titled, trait.Owned, trait.HasComments, trait.Linked,
	)}
}
