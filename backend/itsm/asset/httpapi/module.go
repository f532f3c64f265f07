// Package httpapi serves assets, with the dependency map, stock-takes, supplies, receipts, labels and depreciation.
package httpapi

import (
	"holdfast/backend/engine/policy"
	"holdfast/backend/web"
)

// Module returns what the asset area adds to the API.
func Module() web.Module {
	return web.Module{
		Routes:  register,
		Classes: routeClasses,
		Exports: map[string]string{"export-values": policy.ListExport, "export-stocktake": policy.ListExport},
	}
}

// routes carries the handlers of this package.
type routes struct{ *web.Server }

// register adds all of the area's routes.
func register(router *web.Router, server *web.Server) {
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
var routeClasses = web.RouteClasses{
	web.ForBrowser: {
		"asset-labels", "book-supply", "export-stocktake", "export-values", "get-value", "hand-over", "impact", "list-stocktakes",
		"list-supplies", "list-values", "merge-asset", "receipt-paper", "scan-asset", "see-stocktake", "untidy-assets",
		"adopt-reported-value", "get-asset-inventory",
	},
}
