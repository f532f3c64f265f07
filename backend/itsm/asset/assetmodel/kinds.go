// Package assetmodel defines asset models, which hold what all assets of one product have in common.
package assetmodel

import (
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/itsm/asset"
)

// Model is the record kind. An asset belongs to the model whose name is in its own field "model".
const Model = "asset_model"

// FieldModelNumber is the manufacturer's number for the product.
const FieldModelNumber = "model_number"

// InheritedFields returns the fields that an imported asset takes from its model if it has no value of its own.
func InheritedFields() []string {
	return []string{asset.FieldClass, asset.FieldManufacturer, asset.FieldUsefulLifeMonths}
}

// Kinds returns the record kinds of this package.
func Kinds() []record.Kind {
	register := record.RuleRegister
	return []record.Kind{trait.Extend(record.Kind{
		Name: Model, Label: "Asset model", Title: trait.FieldTitle, Like: "ticket",
		Fields: []record.Definition{
			{Name: trait.FieldTitle, Label: "Name", Rule: register, Type: record.TypeText, Required: true, Searchable: true},
			{Name: asset.FieldClass, Label: "Class", Rule: register, Type: record.TypeChoice, Facet: true},
			{Name: asset.FieldManufacturer, Label: "Manufacturer", Rule: register, Type: record.TypeText, Facet: true, Searchable: true},
			{Name: FieldModelNumber, Label: "Model number", Rule: register, Type: record.TypeText, Searchable: true},
			{Name: asset.FieldUsefulLifeMonths, Label: "Useful life (months)", Rule: register, Type: record.TypeInteger},
			trait.OtherDetails(),
		},
	}, trait.HasComments)}
}
