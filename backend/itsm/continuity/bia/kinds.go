// Package bia defines business impact analyses: what it does over time when a service or a process stops, and how soon it has to be back.
package bia

import (
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
)

// Kind is the name of the kind.
const Kind = "bia"

// Names of its fields beside those of its traits and harms.
const (
	FieldService      = "service"
	FieldAsset        = "bia_asset" // with neither, it is about a process
	FieldNeeds        = "bia_needs"
	FieldRTO          = "rto_minutes"
	FieldRPO          = "rpo_minutes"
	FieldLeastService = "least_service"
	FieldHourlyLoss   = "hourly_loss"
)

// Each harm has two fields: its name with one of these.
const (
	serious    = "_serious"
	unbearable = "_unbearable"
)

// harms are what an outage can damage.
var harms = []struct{ name, serious, unbearable string }{
	{"money", "Money: serious after", "Money: unbearable after"},
	{"safety", "Safety: serious after", "Safety: unbearable after"},
	{"law", "Law: serious after", "Law: unbearable after"},
	{"reputation", "Reputation: serious after", "Reputation: unbearable after"},
}

// horizons are the lengths of an outage for which harm is judged, by their minutes.
var horizons = []record.Choice{
	{Key: "15", Label: "15 minutes"}, {Key: "60", Label: "1 hour"}, {Key: "240", Label: "4 hours"},
	{Key: "1440", Label: "1 day"}, {Key: "4320", Label: "3 days"}, {Key: "10080", Label: "7 days"},
}

// RTO gives the field of the recovery time objective.
func RTO() record.Definition {
	return record.Definition{Name: FieldRTO, Label: "Minutes until back (RTO)", Rule: record.RuleRegister, Type: record.TypeInteger}
}

// Kinds gives the definitions of this area.
func Kinds() []record.Kind {
	register := record.RuleRegister
	fields := []record.Definition{
		{Name: FieldService, Label: "Service", Rule: register, Type: record.TypeRef, Target: "service", Facet: true},
		{Name: FieldAsset, Label: "Asset", Rule: register, Type: record.TypeRef, Target: "asset", Filter: true},
		{Name: FieldNeeds, Label: "Needs these services", Rule: record.RuleSet, Type: record.TypeRef, Target: "service"},
		RTO(),
		{Name: FieldRPO, Label: "Minutes of data loss (RPO)", Rule: register, Type: record.TypeInteger},
		{Name: FieldLeastService, Label: "Least service", Rule: record.RuleText, Type: record.TypeMarkdown, Searchable: true},
		{Name: FieldHourlyLoss, Label: "Loss per hour", Rule: register, Type: record.TypeMoney},
	}
	for _, harm := range harms {
		fields = append(fields,
			record.Definition{Name: harm.name + serious, Label: harm.serious, Rule: register, Type: record.TypeChoice, Choices: horizons},
			record.Definition{Name: harm.name + unbearable, Label: harm.unbearable, Rule: register, Type: record.TypeChoice, Choices: horizons},
		)
	}
	return []record.Kind{trait.Compose(
		record.Kind{Name: Kind, Label: "Impact analysis", Prefix: "BIA", Shared: true, Title: trait.FieldTitle, Like: "ticket", Curated: true, Fields: fields},
		trait.Numbered, trait.Titled, trait.Owned, trait.Discussed, trait.Linked,
	)}
}
