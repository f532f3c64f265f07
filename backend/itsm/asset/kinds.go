// Package asset defines the assets of the CMDB: end-user devices, and the servers, networks and software behind services.
//
// It is the root of the asset area. Sub-package stocktake models physical inventories, supply models consumables and receipts, and
// depreciation computes book values. Operations are in service, routes in httpapi, and module registers the area.
package asset

import (
	"holdfast/backend/engine/link"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/sitemove"
	"holdfast/backend/engine/succession"
	"holdfast/backend/engine/trait"
	"holdfast/backend/engine/workflow"
)

// Asset is the record kind.
const Asset = "asset"

// Field names, in addition to those of the traits.
const (
	FieldName             = "name"
	FieldClass            = "class" // the key of a configured class, which determines the asset's custom fields
	FieldStatus           = trait.FieldStatus
	FieldReason           = "status_reason" // why the asset is in repair, retired or disposed of
	FieldTag              = "asset_tag"     // the text on the organisation's inventory label
	FieldSerial           = "serial"
	FieldModel            = "model"
	FieldManufacturer     = "manufacturer"
	FieldLocation         = "location"
	FieldUser             = "user"
	FieldSupplier         = "supplier"
	FieldOrderNumber      = "order_number"
	FieldPurchasedAt      = "purchased_at"
	FieldPrice            = "price"
	FieldWarrantyUntil    = "warranty_until" // the last day of the warranty
	FieldExpectedOn       = "expected_on"    // the expected delivery date
	FieldUsefulLifeMonths = "life_months"    // the useful life in months, if it differs from that of the class
	FieldResidualValue    = "rest_value"     // the value that remains after full depreciation
	FieldDisposedOn       = "left_on"        // when the asset was sold or scrapped
	FieldSoldFor          = "sold_for"
	FieldParent           = "parent"
	FieldSoftware         = "software"    // the installed software: a set of Program.Text
	FieldLentUntil        = "lent_until"  // when a loan ends; empty if the asset was issued permanently
	FieldLentBy           = "lent_by"     // the lender, who is reminded when the loan ends
	FieldSeenIn           = "seen_in"     // the stock-takes that found it
	FieldReportedAt       = "reported_at" // when the asset sent an inventory although it was retired
	FieldPatchedOn        = "patched_on"
	FieldMeter            = "meter_reading"      // such as pages or operating hours; see MeterOf
	FieldInventoriedOn    = "inventoried_on"     // the day on which any source last saw the asset
	FieldReports          = "inventory_reports"  // the Description of each source's Report
	FieldReadings         = "inventory_readings" // the Readings of each source's Report
	FieldKeys             = "inventory_keys"     // an index of the reported identifiers, and of the neighbours that are not in the CMDB yet
)

// States of an asset.
const (
	Ordered  = "ordered"
	InStock  = "in_stock"
	InUse    = "in_use"
	InRepair = "in_repair"
	Retired  = "retired"
	Disposed = "disposed"
)

// Kinds returns the record kinds of this package.
func Kinds() []record.Kind {
	register := record.RuleRegister
	kind := trait.Compose(record.Kind{
		Name: Asset, Label: "Asset", Prefix: "AST", Title: FieldName, Like: "ticket",
		Fields: []record.Definition{
			{Name: FieldName, Label: "Name", Rule: register, Type: record.TypeText, Required: true, Searchable: true},
			{Name: FieldClass, Label: "Class", Rule: register, Type: record.TypeChoice, Facet: true},
			{Name: FieldStatus, Label: "Status", Rule: record.RuleState, Type: record.TypeChoice, Facet: true},
			{Name: FieldReason, Label: "Status reason", Rule: register, Type: record.TypeText},
			{Name: FieldUser, Label: "User", Rule: register, Type: record.TypeRef, Target: "person", Facet: true},
			{Name: trait.FieldTeam, Label: "Team", Rule: register, Type: record.TypeRef, Target: "team", Facet: true},
			{
				Name: FieldLocation, Label: "Location", Rule: register, Type: record.TypeText, Target: "location",
				Facet: true, Searchable: true, Source: FieldParent,
			},
			{Name: FieldTag, Label: "Asset tag", Rule: record.RuleUnique, Type: record.TypeText, Filter: true, Searchable: true},
			{Name: FieldSerial, Label: "Serial number", Rule: record.RuleUnique, Type: record.TypeText, Filter: true, Searchable: true},
			{Name: FieldManufacturer, Label: "Manufacturer", Rule: register, Type: record.TypeText, Facet: true, Searchable: true},
			{Name: FieldModel, Label: "Model", Rule: register, Type: record.TypeText, Filter: true, Searchable: true},
			{Name: FieldParent, Label: "Part of", Rule: register, Type: record.TypeRef, Target: Asset, Filter: true, As: link.PartOf},
			{
				Name: FieldSupplier, Label: "Supplier", Rule: register, Type: record.TypeText, Target: "supplier", Filter: true,
				Searchable: true,
			},
			{Name: FieldOrderNumber, Label: "Order number", Rule: register, Type: record.TypeText, Searchable: true},
			{Name: FieldExpectedOn, Label: "Expected delivery", Rule: register, Type: record.TypeInstant, Day: true},
			{Name: FieldPurchasedAt, Label: "Purchase date", Rule: register, Type: record.TypeInstant, Day: true},
			{Name: FieldPrice, Label: "Price", Rule: register, Type: record.TypeMoney},
			record.CurrencyDefinition().AsAppended(),
			{
				Name: FieldWarrantyUntil, Label: "Warranty until", Rule: register, Type: record.TypeInstant, Day: true,
				Start: FieldPurchasedAt,
			},
			{Name: FieldUsefulLifeMonths, Label: "Useful life (months)", Rule: register, Type: record.TypeInteger, Max: 1200},
			{Name: FieldResidualValue, Label: "Residual value", Rule: register, Type: record.TypeMoney},
			{Name: FieldDisposedOn, Label: "Disposal date", Rule: register, Type: record.TypeInstant, Day: true, Start: FieldPurchasedAt},
			{Name: FieldSoldFor, Label: "Sale price", Rule: register, Type: record.TypeMoney},
			{Name: FieldSoftware, Label: "Installed software", Rule: record.RuleSet, Type: record.TypeText, Filter: true, Searchable: true},
			{Name: FieldLentUntil, Label: "Return date", Rule: register, Type: record.TypeInstant, Day: true, IsReturnDate: true},
			{Name: FieldLentBy, Label: "Lent by", Rule: register, Type: record.TypeRef, Target: "person", Filter: true},
			{
				Name: FieldSeenIn, Label: "Seen in stocktakes", Rule: record.RuleSet, Type: record.TypeRef, Target: "stocktake",
				Filter: true,
			},
			{Name: FieldReportedAt, Label: "Last seen", Rule: register, Type: record.TypeInstant},
			{Name: FieldPatchedOn, Label: "Last patched", Rule: record.RuleRegister, Type: record.TypeInstant, Day: true},
			{Name: FieldMeter, Label: "Meter reading", Rule: register, Type: record.TypeInteger, Appended: true},
			{Name: FieldInventoriedOn, Label: "Last inventory", Rule: register, Type: record.TypeInstant, Day: true, Routine: true},
			{Name: FieldReports, Label: "Inventory reports", Rule: record.RuleSet, Type: record.TypeText, Hidden: true},
			{Name: FieldReadings, Label: "Inventory readings", Rule: record.RuleSet, Type: record.TypeText, Hidden: true},
			{
				Name: succession.FieldDiscarded, Label: "Identifiers discarded in merges", Rule: record.RuleSet, Type: record.TypeText,
				Hidden: true, Filter: true,
			},
			{Name: FieldKeys, Label: "Inventory identifiers", Rule: record.RuleSet, Type: record.TypeText, Hidden: true, Filter: true},
			{Name: sitemove.FieldManualEntries, Label: "Manual entries", Rule: record.RuleSet, Type: record.TypeText, Hidden: true},
		},
	}, trait.Numbered)
	kind = trait.Extend(
		kind, trait.Owned, trait.Tagged, trait.HasComments, trait.Imported, trait.Linked, trait.HasDependencies, trait.Movable,
	)
	for _, field := range sitemove.Fields() {
		kind.Fields = append(kind.Fields, field.AsAppended())
	}
	return []record.Kind{kind}
}

// Workflows returns the workflow of an asset.
func Workflows() []workflow.Definition {
	why := []string{FieldReason}
	return []workflow.Definition{{
		Kind: Asset,
		States: []workflow.State{
			{Key: Ordered, Label: "Ordered", Phase: workflow.Open},
			{Key: InStock, Label: "In stock", Phase: workflow.Open, Initial: true, Required: []string{FieldName, FieldClass}},
			{Key: InUse, Label: "In use", Phase: workflow.Open},
			{Key: InRepair, Label: "In repair", Phase: workflow.Paused, Required: why},
			{Key: Retired, Label: "Retired", Phase: workflow.Closed, Required: why},
			{Key: Disposed, Label: "Disposed", Phase: workflow.Closed, Required: why},
		},
		Transitions: []workflow.Transition{
			{From: Ordered, To: InStock, Label: "Move to stock"},
			{From: Ordered, To: InUse, Label: "Check out"},
			{From: InStock, To: InUse, Label: "Check out"},
			{From: InStock, To: InRepair, Label: "Send for repair"},
			{From: InStock, To: Retired, Label: "Retire"},
			{From: InStock, To: Ordered, Label: "Mark as ordered"},
			{From: InUse, To: InStock, Label: "Return to stock"},
			{From: InUse, To: InRepair, Label: "Send for repair"},
			{From: InUse, To: Retired, Label: "Retire"},
			{From: InRepair, To: InUse, Label: "Check out"},
			{From: InRepair, To: InStock, Label: "Move to stock"},
			{From: InRepair, To: Retired, Label: "Retire"},
			{From: Retired, To: InStock, Label: "Move to stock"},
			{From: Retired, To: Disposed, Label: "Dispose"},
		},
	}}
}

// FieldsToClear returns the fields that are cleared when an asset goes from one status to another. An asset that returns to stock loses
// its user and loan; one that was ordered for somebody keeps its user on delivery.
func FieldsToClear(from, to string) []string {
	if to != InStock || from == InStock || from == Ordered {
		return nil
	}
	return []string{FieldUser, FieldLentUntil, FieldLentBy}
}
