// Package httpapi serves assets, with the dependency map, stock-takes, supplies, receipts, labels and depreciation.
package httpapi

import (
	"holdfast/app/api"
	"holdfast/backend/engine/policy"
	"holdfast/backend/engine/trait"
	"holdfast/backend/itsm/asset"
	"holdfast/backend/itsm/asset/assetmodel"
	"holdfast/backend/itsm/asset/stocktake"
)

// Module returns what the asset area adds to the API.
func Module() api.Module {
	return api.Module{
		Routes:  register,
		Classes: routeClasses,
		Exports: map[string]string{"export-values": policy.ListExport, "export-stocktake": policy.ListExport},
		Kinds: map[string]api.Presenter{
			asset.Asset:      {IconField: asset.FieldClass, UserField: asset.FieldUser},
			stocktake.Round:  {PhoneFields: []string{trait.FieldStatus}},
			assetmodel.Model: {Validate: api.RequireUpgradedNodes},
		},
		Fields: map[string]api.FieldOptions{
			asset.FieldSeenIn:        api.Computed,
			asset.FieldLentBy:        api.Computed,
			asset.FieldReportedAt:    api.Computed,
			asset.FieldInventoriedOn: api.Computed,
		},
	}
}

// routes carries the handlers of this package.
type routes struct{ *api.Server }

// register adds all of the area's routes.
func register(router *api.Router, server *api.Server) {
	s := routes{server}
	s.registerDataQuality(router)
	s.registerDepreciation(router)
	s.registerImpact(router)
	s.registerInventory(router)
	s.registerLabels(router)
	s.registerReceipts(router)
	s.registerStocktake(router)
	s.registerSupplies(router)
	registerPhone(router)
	s.registerPhoneJobs(router)
}

// routeClasses says who may call each of these routes.
var routeClasses = api.RouteClasses{
	api.ForBrowser: {
		"asset-labels", "book-supply", "export-stocktake", "export-values", "get-value", "hand-over", "impact", "list-stocktakes",
		"list-supplies", "list-values", "merge-asset", "receipt-paper", "scan-asset", "see-stocktake", "untidy-assets",
		"adopt-reported-value", "get-asset-inventory",
	},
}
