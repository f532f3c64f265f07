// Package supply defines what a store keeps by the piece, and the sheets on which people confirm that they got devices or gave them back.
package supply

import (
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
)

// The names of the kinds.
const (
	Supply  = "supply"  // cables, toner, batteries: counted, not told apart
	Receipt = "receipt" // of devices, with the signature of whoever got them or gave them back
)

// Names of the fields that rules and lists refer to.
const (
	FieldStore     = "location"
	FieldQuantity  = "quantity" // a counter, so what two people take apart adds up
	FieldMinimum   = "minimum"
	FieldPerson    = "person"
	FieldDevices   = "devices"
	FieldDirection = "direction"
	FieldBackOn    = "lent_until"
)

// Directions of a receipt.
const (
	Out  = "out"
	Back = "back"
)

// Kinds gives the definitions of this area.
func Kinds() []record.Kind {
	register := record.RuleRegister
	return []record.Kind{
		trait.Extend(record.Kind{
			Name: Supply, Label: "Supply", Title: trait.FieldTitle, Like: "ticket",
			Fields: append([]record.Definition{
				{Name: trait.FieldTitle, Label: "Title", Rule: register, Type: record.TypeText, Required: true, Searchable: true},
				{Name: FieldStore, Label: "Location", Rule: register, Type: record.TypeText, Facet: true, Searchable: true},
				{Name: FieldQuantity, Label: "In stock", Rule: record.RuleCounter, Type: record.TypeInteger},
				{Name: FieldMinimum, Label: "Minimum in stock", Rule: register, Type: record.TypeInteger},
				{Name: "price", Label: "Price", Rule: register, Type: record.TypeMoney},
				{Name: "order_number", Label: "Order number", Rule: register, Type: record.TypeText, Searchable: true},
				{Name: "supplier", Label: "Supplier", Rule: register, Type: record.TypeText, Searchable: true},
			}, trait.EffectiveDated(trait.FieldPriceFrom)...),
		}, trait.Discussed),
		trait.Extend(record.Kind{
			Name: Receipt, Label: "Receipt", Title: trait.FieldTitle, Like: "ticket",
			Fields: []record.Definition{
				{Name: trait.FieldTitle, Label: "Title", Rule: register, Type: record.TypeText, Required: true, Searchable: true},
				{Name: FieldPerson, Label: "Person", Rule: register, Type: record.TypeRef, Target: "person", Filter: true},
				{Name: FieldDevices, Label: "Devices", Rule: record.RuleSet, Type: record.TypeRef, Target: "asset", Filter: true},
				{Name: FieldDirection, Label: "Direction", Rule: register, Type: record.TypeChoice, Facet: true, Choices: []record.Choice{
					{Key: Out, Label: "Handed out"}, {Key: Back, Label: "Given back"},
				}},
				{Name: FieldBackOn, Label: "Back on", Rule: register, Type: record.TypeInstant, Day: true},
			},
		}, trait.Discussed),
	}
}

// Low reports whether it is time to order: the minimum is reached. Without a minimum nothing runs low.
func Low(quantity, minimum int64) bool { return minimum > 0 && quantity <= minimum }
