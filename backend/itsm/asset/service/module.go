// Package service holds the desk rules of assets, stock and stock-takes.
// It also computes the area's views and documents.
package service

import (
	"slices"

	"holdfast/backend/desk"
	"holdfast/backend/engine/trait"
	"holdfast/backend/itsm/asset"
	"holdfast/backend/itsm/asset/assetmodel"
	"holdfast/backend/itsm/asset/stocktake"
	"holdfast/backend/itsm/asset/supply"
)

// Module returns what the asset area adds to the desk.
func Module() desk.Module {
	return desk.Module{
		Kinds:     slices.Concat(asset.Kinds(), stocktake.Kinds(), supply.Kinds(), assetmodel.Kinds()),
		Workflows: slices.Concat(asset.Workflows(), stocktake.Workflows()),
		Rules: map[string]desk.KindRules{
			asset.Asset: {
				Cleared: asset.FieldsToClear, ClassField: asset.FieldClass, NameFields: []string{asset.FieldTag, trait.FieldNumber},
				Together: []string{asset.FieldUser, asset.FieldLentUntil}, RebaseImport: rebaseInventory,
				MergeObstacle: checkOutObstacle, PrevailingFields: continuedCheckOut,
			},
			supply.Receipt: {Repeat: repeatHandover},
		},
		Fields: desk.FieldRules{StateReasons: []string{asset.FieldReason}},
		Effects: []desk.Effect{
			{Stage: desk.BeforeDerivedFields, Derive: keepLatestInventoryDate},
			{Stage: desk.AfterApproval, Derive: keepSignedReceipt},
		},
		Jobs: []desk.Job{{MayHaveWork: mayRevealName, Propose: concealRestrictedNames}},
	}
}
