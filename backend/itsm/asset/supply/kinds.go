// Package supply defines consumables that are stocked by quantity, and the receipts with which people confirm that they received or
// returned devices.
package supply

import (
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
)

// Record kinds.
const (
	Supply  = "supply"  // cables, toner, batteries: counted, not tracked individually
	Receipt = "receipt" // lists devices, with the signature of the person who received or returned them
)

// Field names.
const (
	FieldLocation  = "location"
	FieldQuantity  = "quantity" // a counter, so that concurrent withdrawals add up
	FieldMinimum   = "minimum"
	FieldPerson    = "person"
	FieldDevices   = "devices"
	FieldDirection = "direction"
	FieldReturnBy  = "lent_until"

	FieldCategory     = "item_category"
	FieldManufacturer = "manufacturer"
	FieldModelNumber  = "model_number"
	FieldOrderNumber  = "order_number"
	FieldPurchasedAt  = "purchased_at"
	FieldUsers        = "users" // the people who have pieces that are no longer in stock
)

// Directions of a receipt.
const (
	Issued   = "out"
	Returned = "back"
)

// Kinds returns the record kinds of this package.
func Kinds() []record.Kind {
	register := record.RuleRegister
	return []record.Kind{
		trait.Extend(record.Kind{
			Name: Supply, Label: "Consumable", Title: trait.FieldTitle, Like: "ticket",
			Fields: append([]record.Definition{
				{Name: trait.FieldTitle, Label: "Title", Rule: register, Type: record.TypeText, Required: true, Searchable: true},
				{
					Name: FieldLocation, Label: "Location", Rule: register, Type: record.TypeText, Target: "location",
					Facet: true, Searchable: true,
				},
				{Name: FieldQuantity, Label: "Quantity in stock", Rule: record.RuleCounter, Type: record.TypeInteger},
				{Name: FieldMinimum, Label: "Minimum stock", Rule: register, Type: record.TypeInteger},
				{Name: "price", Label: "Price", Rule: register, Type: record.TypeMoney},
				record.CurrencyDefinition().AsAppended(),
				{Name: FieldOrderNumber, Label: "Order number", Rule: register, Type: record.TypeText, Searchable: true},
				{Name: "supplier", Label: "Supplier", Rule: register, Type: record.TypeText, Target: "supplier", Searchable: true},
				{Name: FieldCategory, Label: "Category", Rule: register, Type: record.TypeText, Facet: true, Searchable: true},
				{Name: FieldManufacturer, Label: "Manufacturer", Rule: register, Type: record.TypeText, Searchable: true},
				{Name: FieldModelNumber, Label: "Model number", Rule: register, Type: record.TypeText, Searchable: true},
				{Name: "item_number", Label: "Item number", Rule: register, Type: record.TypeText, Searchable: true},
				{Name: FieldPurchasedAt, Label: "Purchase date", Rule: register, Type: record.TypeInstant, Day: true},
				{Name: FieldUsers, Label: "Checked out to", Rule: record.RuleSet, Type: record.TypeRef, Target: "person", Filter: true},
				{Name: FieldDevices, Label: "Assigned assets", Rule: record.RuleSet, Type: record.TypeRef, Target: "asset", Filter: true},
				trait.OtherDetails(),
				trait.IntendedWork(),
			}, trait.EffectiveDated(trait.FieldPriceFrom)...),
		}, trait.HasComments),
		trait.Extend(record.Kind{
			Name: Receipt, Label: "Asset handover receipt", Title: trait.FieldTitle, Like: "ticket",
			Fields: []record.Definition{
				{Name: trait.FieldTitle, Label: "Title", Rule: register, Type: record.TypeText, Required: true, Searchable: true},
				{Name: FieldPerson, Label: "Person", Rule: register, Type: record.TypeRef, Target: "person", Filter: true},
				{Name: FieldDevices, Label: "Devices", Rule: record.RuleSet, Type: record.TypeRef, Target: "asset", Filter: true},
				{
					Name: FieldDirection, Label: "Check-out or check-in", Rule: register, Type: record.TypeChoice, Facet: true,
					Choices: []record.Choice{{Key: Issued, Label: "Checked out"}, {Key: Returned, Label: "Checked in"}},
				},
				{Name: FieldReturnBy, Label: "Return date", Rule: register, Type: record.TypeInstant, Day: true},
			},
		}, trait.HasComments),
	}
}

// NeedsReorder reports whether the stock has fallen to its minimum. It is false if no minimum is set.
func NeedsReorder(quantity, minimum int64) bool { return minimum > 0 && quantity <= minimum }
