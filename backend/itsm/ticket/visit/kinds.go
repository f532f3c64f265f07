// Package visit defines visits: the way of one technician to a job, the work there, and the parts that it took.
package visit

import (
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
)

// Visit is the name of the kind. Each technician has visits of their own, so what two do at one place is added up and never in each other's way.
const Visit = "visit"

// Names of the fields that rules, lists and reports refer to.
const (
	FieldTitle      = trait.FieldTitle
	FieldFor        = "visit_for" // the ticket, task or other record that it is about
	FieldTechnician = "technician"
	FieldSetOff     = "set_off_at"
	FieldArrived    = "arrived_at"
	FieldLeft       = "left_at"
	FieldTravel     = "travel_minutes"
	FieldWork       = "work_minutes"
	FieldDone       = "work_done"  // what was done, in the technician's words
	FieldParts      = "parts"      // see Part
	FieldFromStock  = "from_stock" // the supplies that some of them were taken from
)

// Kinds gives the definitions of this area.
func Kinds() []record.Kind {
	register := record.RuleRegister
	return []record.Kind{trait.Compose(record.Kind{
		Name: Visit, Label: "Visit", Title: FieldTitle, Like: "ticket",
		Fields: []record.Definition{
			{Name: FieldTitle, Label: "Title", Rule: register, Type: record.TypeText, Required: true, Searchable: true},
			{Name: FieldFor, Label: "Visit for", Rule: register, Type: record.TypeRef, Filter: true},
			{Name: FieldTechnician, Label: "Technician", Rule: register, Type: record.TypeRef, Target: "person", Facet: true},
			{Name: FieldSetOff, Label: "Set off at", Rule: register, Type: record.TypeInstant},
			{Name: FieldArrived, Label: "Arrived at", Rule: register, Type: record.TypeInstant},
			{Name: FieldLeft, Label: "Left at", Rule: register, Type: record.TypeInstant},
			{Name: FieldTravel, Label: "Travel in minutes", Rule: register, Type: record.TypeInteger},
			{Name: FieldWork, Label: "Work in minutes", Rule: register, Type: record.TypeInteger},
			{Name: FieldDone, Label: "What was done", Rule: record.RuleText, Type: record.TypeMarkdown, Searchable: true},
			{Name: FieldParts, Label: "Parts used", Rule: record.RuleSet, Type: record.TypeText, Searchable: true},
			{Name: FieldFromStock, Label: "Taken from stock", Rule: record.RuleSet, Type: record.TypeRef, Target: "supply"},
		},
	})}
}

// Implied gives the minutes, which follow from the times.
func Implied(value func(field string) record.Value) map[string]record.Value {
	times := Times{
		SetOff: value(FieldSetOff).AsInstant(), Arrived: value(FieldArrived).AsInstant(), Left: value(FieldLeft).AsInstant(),
	}
	return map[string]record.Value{FieldTravel: minutes(times.Travel()), FieldWork: minutes(times.Work())}
}

func minutes(count int64) record.Value {
	if count == 0 {
		return nil
	}
	return record.Integer(count)
}
