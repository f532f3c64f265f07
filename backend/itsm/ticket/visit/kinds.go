// Package visit defines field service visits: one technician's travel to a job, the work on site and the parts used. A time entry is
// a visit that has a duration and a day instead of times, so that everything that counts visits also counts logged time.
package visit

import (
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
)

// Visit is the record kind. Each technician has their own visits, so the work of two people on one job adds up and never conflicts.
const Visit = "visit"

// Field names.
const (
	FieldTitle      = trait.FieldTitle
	FieldFor        = "visit_for" // the ticket, task or other record that the visit is for
	FieldTechnician = "technician"
	FieldDeparted   = "set_off_at"
	FieldArrived    = "arrived_at"
	FieldLeft       = "left_at"
	FieldTravel     = "travel_minutes"
	FieldWork       = "work_minutes"
	FieldWorkDone   = "work_done"  // the technician's description of the work
	FieldParts      = "parts"      // see Part
	FieldFromStock  = "from_stock" // the supplies from which parts were taken
	// FieldLogged is the duration of a time entry, whose day is in FieldLeft.
	FieldLogged = "logged_minutes"
)

// MaxLoggedMinutes limits one time entry to a day.
const MaxLoggedMinutes = 24 * 60

// Kinds returns the record kinds of this package.
func Kinds() []record.Kind {
	register := record.RuleRegister
	return []record.Kind{trait.Compose(record.Kind{
		Name: Visit, Label: "Field visit", Title: FieldTitle, Like: "ticket", RestrictedWith: []string{FieldFor},
		Fields: []record.Definition{
			{Name: FieldTitle, Label: "Title", Rule: register, Type: record.TypeText, Required: true, Searchable: true},
			{Name: FieldFor, Label: "Visit for", Rule: register, Type: record.TypeRef, Filter: true},
			{Name: FieldTechnician, Label: "Technician", Rule: register, Type: record.TypeRef, Target: "person", Facet: true},
			{Name: FieldDeparted, Label: "Departed at", Rule: register, Type: record.TypeInstant},
			{Name: FieldArrived, Label: "Arrived at", Rule: register, Type: record.TypeInstant, Start: FieldDeparted},
			{Name: FieldLeft, Label: "Finished at", Rule: register, Type: record.TypeInstant, Start: FieldArrived},
			{Name: FieldTravel, Label: "Travel (minutes)", Rule: register, Type: record.TypeInteger},
			{Name: FieldWork, Label: "Work (minutes)", Rule: register, Type: record.TypeInteger},
			{Name: FieldWorkDone, Label: "Work performed", Rule: record.RuleText, Type: record.TypeMarkdown, Searchable: true},
			{Name: FieldParts, Label: "Parts used", Rule: record.RuleSet, Type: record.TypeText, Filter: true, Searchable: true},
			{Name: FieldFromStock, Label: "Taken from stock", Rule: record.RuleSet, Type: record.TypeRef, Target: "supply"},
			{Name: FieldLogged, Label: "Logged time (minutes)", Rule: register, Type: record.TypeInteger},
		},
	})}
}

// DerivedFields computes the travel and work minutes from a visit's times, or from the duration of a time entry.
func DerivedFields(value func(field string) record.Value) map[string]record.Value {
	times := Times{
		SetOff: value(FieldDeparted).AsInstant(), Arrived: value(FieldArrived).AsInstant(), Left: value(FieldLeft).AsInstant(),
		Logged: value(FieldLogged).AsInteger(),
	}
	return map[string]record.Value{FieldTravel: minutesValue(times.TravelMinutes()), FieldWork: minutesValue(times.WorkMinutes())}
}

// minutesValue encodes a number of minutes. Zero yields an empty value.
func minutesValue(count int64) record.Value {
	if count == 0 {
		return nil
	}
	return record.Integer(count)
}
