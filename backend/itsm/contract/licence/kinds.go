// Package licence defines the licences that an organisation owns, and sets them against what is used.
package licence

import (
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
)

// Licence is the name of the kind: seats that were bought together.
const Licence = "licence"

// Names of the fields that rules, lists and imports refer to, beside those of its traits.
const (
	FieldProgram      = "program" // as devices name it; a star at the end stands for anything that follows
	FieldEdition      = "edition"
	FieldVersion      = "version"
	FieldVersionRule  = "version_rule"
	FieldMetric       = "metric"
	FieldSeats        = "seats"
	FieldUsers        = "users" // who uses it by name, whatever is installed
	FieldValidFrom    = "valid_from"
	FieldValidUntil   = "valid_until" // the last day on which it counts
	FieldSupplier     = "supplier"
	FieldPrice        = "price"
	FieldOrderNumber  = "order_number"
	FieldPack         = "cores_of_seat"
	FieldPerProcessor = "cores_of_processor"
	FieldPerServer    = "cores_of_server"
)

// What seats are counted by. Records hold these keys, so they are only ever added.
const (
	PerDevice = "device"
	PerPerson = "person"
	PerCore   = "core"
)

// Kinds gives the definitions of this area.
func Kinds() []record.Kind {
	register := record.RuleRegister
	forCores := []record.Condition{{Field: FieldMetric, Values: []string{PerCore}}}
	return []record.Kind{trait.Compose(record.Kind{
		Name: Licence, Label: "Licence", Prefix: "LIC", Title: trait.FieldTitle, Like: "ticket",
		Fields: append([]record.Definition{
			{Name: FieldProgram, Label: "Program", Rule: register, Type: record.TypeText, Required: true, Filter: true, Searchable: true},
			{Name: FieldSeats, Label: "Seats", Rule: register, Type: record.TypeInteger, Required: true},
			{Name: FieldMetric, Label: "Counted by", Rule: register, Type: record.TypeChoice, Facet: true, Choices: []record.Choice{
				{Key: PerDevice, Label: "Device", Hint: "each device on which it is installed"},
				{Key: PerPerson, Label: "Person", Hint: "each person, on however many devices"},
				{Key: PerCore, Label: "Core", Hint: "the cores of the servers on which it runs"},
			}},
			{Name: FieldEdition, Label: "Edition", Rule: register, Type: record.TypeText, Searchable: true},
			{Name: FieldVersion, Label: "Version", Rule: register, Type: record.TypeText, Searchable: true},
			{Name: FieldVersionRule, Label: "Good for", Rule: register, Type: record.TypeChoice, Choices: []record.Choice{
				{Key: string(AnyVersion), Label: "Every version"},
				{Key: string(AndOlder), Label: "This version and older ones"},
				{Key: string(ThisOnly), Label: "This version only"},
			}},
			{Name: FieldUsers, Label: "Named users", Rule: record.RuleSet, Type: record.TypeRef, Target: "person"},
			{Name: FieldValidFrom, Label: "Valid from", Rule: register, Type: record.TypeInstant, Day: true},
			{Name: FieldValidUntil, Label: "Valid until", Rule: register, Type: record.TypeInstant, Day: true},
			{Name: FieldSupplier, Label: "Supplier", Rule: register, Type: record.TypeRef, Target: "supplier", Facet: true},
			{Name: "currency", Label: "Currency", Rule: register, Type: record.TypeText},
			{Name: FieldPrice, Label: "Price", Rule: register, Type: record.TypeMoney},
			{Name: FieldOrderNumber, Label: "Order number", Rule: register, Type: record.TypeText, Searchable: true},
			{Name: FieldPack, Label: "Cores of a seat", Rule: register, Type: record.TypeInteger, ShownWhen: forCores},
			{Name: FieldPerProcessor, Label: "Cores of a processor, at least", Rule: register, Type: record.TypeInteger, ShownWhen: forCores},
			{Name: FieldPerServer, Label: "Cores of a server, at least", Rule: register, Type: record.TypeInteger, ShownWhen: forCores},
		}, trait.EffectiveDated(trait.FieldPriceFrom, trait.FieldServicesFrom)...),
	}, trait.Numbered, trait.Titled, trait.Owned, trait.Tagged, trait.Discussed, trait.Brought, trait.Linked)}
}
