// Package licence defines software licences and computes the licence position by comparing them with usage.
package licence

import (
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
)

// Licence is the record kind: a number of seats that were bought together.
const Licence = "licence"

// Field names, in addition to those of the traits.
const (
	FieldProgram      = "program" // the name that devices report; a trailing * matches any suffix
	FieldEdition      = "edition"
	FieldVersion      = "version"
	FieldVersionRule  = "version_rule"
	FieldMetric       = "metric"
	FieldSeats        = "seats"
	FieldUsers        = "users"   // named users, regardless of installations
	FieldDevices      = "devices" // assets that hold a seat, regardless of installations
	FieldValidFrom    = "valid_from"
	FieldValidUntil   = "valid_until" // the last valid day
	FieldSupplier     = "supplier"
	FieldPrice        = "price"
	FieldOrderNumber  = "order_number"
	FieldPack         = "cores_of_seat"
	FieldPerProcessor = "cores_of_processor"
	FieldPerServer    = "cores_of_server"
)

// Licence metrics. The values are stored in records and must not change.
const (
	PerDevice = "device"
	PerPerson = "person"
	PerCore   = "core"
)

// Kinds returns the record kinds of this package.
func Kinds() []record.Kind {
	register := record.RuleRegister
	forCores := []record.Condition{{Field: FieldMetric, Values: []string{PerCore}}}
	return []record.Kind{trait.Compose(record.Kind{
		Name: Licence, Label: "Licence", Prefix: "LIC", Title: trait.FieldTitle, Like: "ticket",
		Fields: append([]record.Definition{
			{
				Name: FieldProgram, Label: "Software product", Rule: register, Type: record.TypeText, Required: true, Filter: true,
				Searchable: true,
			},
			{Name: FieldSeats, Label: "Seats", Rule: register, Type: record.TypeInteger, Required: true, Max: maxSeats},
			{Name: FieldMetric, Label: "Licence metric", Rule: register, Type: record.TypeChoice, Facet: true, Choices: []record.Choice{
				{Key: PerDevice, Label: "Device", Hint: "Each device with an installation"},
				{Key: PerPerson, Label: "Person", Hint: "Each person, on any number of devices"},
				{Key: PerCore, Label: "Core", Hint: "Cores of the servers that run the software"},
			}},
			{Name: FieldEdition, Label: "Edition", Rule: register, Type: record.TypeText, Searchable: true},
			{Name: FieldVersion, Label: "Version", Rule: register, Type: record.TypeText, Searchable: true},
			{Name: FieldVersionRule, Label: "Version coverage", Rule: register, Type: record.TypeChoice, Choices: []record.Choice{
				{Key: string(AnyVersion), Label: "All versions"},
				{Key: string(AndOlder), Label: "This version and earlier"},
				{Key: string(ThisOnly), Label: "This version only"},
			}},
			{Name: FieldUsers, Label: "Named users", Rule: record.RuleSet, Type: record.TypeRef, Target: "person"},
			{Name: FieldDevices, Label: "Assigned assets", Rule: record.RuleSet, Type: record.TypeRef, Target: "asset", Filter: true},
			{Name: FieldValidFrom, Label: "Valid from", Rule: register, Type: record.TypeInstant, Day: true},
			{Name: FieldValidUntil, Label: "Valid until", Rule: register, Type: record.TypeInstant, Day: true, Start: FieldValidFrom},
			{Name: FieldSupplier, Label: "Supplier", Rule: register, Type: record.TypeRef, Target: "supplier", Facet: true},
			record.CurrencyDefinition(),
			{Name: FieldPrice, Label: "Price", Rule: register, Type: record.TypeMoney},
			{Name: FieldOrderNumber, Label: "Order number", Rule: register, Type: record.TypeText, Searchable: true},
			{Name: FieldPack, Label: "Cores per seat", Rule: register, Type: record.TypeInteger, ShownWhen: forCores},
			{
				Name: FieldPerProcessor, Label: "Minimum cores per processor", Rule: register, Type: record.TypeInteger,
				ShownWhen: forCores,
			},
			{Name: FieldPerServer, Label: "Minimum cores per server", Rule: register, Type: record.TypeInteger, ShownWhen: forCores},
			{Name: "publisher", Label: "Publisher", Rule: register, Type: record.TypeText, Searchable: true},
			trait.OtherDetails(),
			trait.IntendedWork(),
		}, trait.EffectiveDated(trait.FieldPriceFrom, trait.FieldServicesFrom)...),
	}, trait.Numbered, trait.Titled, trait.Owned, trait.Tagged, trait.HasComments, trait.Imported, trait.Linked, trait.Confidential)}
}
