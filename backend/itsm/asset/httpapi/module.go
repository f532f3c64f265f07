// Package httpapi serves assets, with the dependency map, stock-takes, supplies, receipts, labels and depreciation.
package httpapi

import (
	"net/http"

	"holdfast/backend/engine/policy"
	assetservice "holdfast/backend/itsm/asset/service"
	"holdfast/backend/site"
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
func register(router *web.Router, s *web.Server) {
	web.Handle(
		router,
		http.MethodGet,
		"/assets/untidy",
		"untidy-assets",
		"List assets that are duplicates, were seen after retirement, or belong to people who have left",
		web.WithoutInput(s, assetservice.ListDataQualityIssues),
	)
	web.Handle(
		router,
		http.MethodPost,
		"/assets/{id}/merge",
		"merge-asset",
		"Merge two records of the same asset: fill the empty fields of the one that is kept, and archive the other with a link to it",
		web.WithRecord(s, site.AnyKind, mergeAsset),
	)

	web.Handle(
		router, http.MethodGet, "/assets/values", "list-values",
		"List the book values of all assets at the end of a fiscal year, with totals",
		web.WithReadContext(s, assetservice.ListBookValues),
	)
	web.HandleDownload(
		router, "/assets/values/export", "export-values", "Export the book values of all assets as a table", "text/csv",
		web.WithDownload(s, exportBookValues),
	)
	web.Handle(
		router, http.MethodGet, "/assets/{id}/value", "get-value", "Get an asset's depreciation schedule",
		web.WithRecord(s, site.AnyKind, getDepreciationSchedule),
	)

	web.Handle(
		router, http.MethodGet, "/records/{id}/impact", "impact",
		"List the records that are affected if a record fails, or its dependencies", web.WithRecord(s, site.AnyKind, getImpact),
	)

	web.Handle(
		router, http.MethodGet, "/assets/{id}/inventory", "get-asset-inventory",
		"Get an asset's ports, supplies and components, and the source and age of each attribute", web.WithID(s, assetservice.GetInventory),
	)
	web.Handle(
		router, http.MethodPost, "/assets/{id}/adopt", "adopt-reported-value",
		"Replace an attribute with the reported value, so that it follows the inventories again", web.WithReadContext(s, adoptValue),
	)

	web.HandleDownload(
		router, "/assets/labels", "asset-labels", "Print asset labels with a QR code and a barcode on label sheets", site.MediaPDF,
		web.WithDocument(s, downloadLabels),
	)

	web.Handle(
		router,
		http.MethodPost,
		"/assets/hand-over",
		"hand-over",
		"Check assets out to a person, permanently or on loan, or check them in. Returns the receipt, to which a signature can be attached",
		web.WithReadContext(s, assetservice.HandOver),
	)
	web.HandleDownload(
		router,
		"/records/{id}/receipt",
		"receipt-paper",
		"Download a check-out or check-in receipt with the person, the assets and the signature",
		site.MediaPDF,
		routes{s}.receiptPDF,
	)

	web.Handle(
		router,
		http.MethodGet,
		"/records/{id}/stocktake",
		"see-stocktake",
		"Get the results of a stocktake, including other people's rounds at the same location",
		web.OfRecord(s, site.AnyKind, assetservice.GetStocktake),
	)
	web.Handle(
		router,
		http.MethodPost,
		"/records/{id}/scans",
		"scan-asset",
		"Record an asset as seen in a stocktake. A scan in someone else's round is saved in your own round",
		web.WithRecord(s, site.AnyKind, scanAsset),
	)
	web.Handle(
		router, http.MethodGet, "/stocktakes", "list-stocktakes", "List the stocktakes, each once regardless of the number of participants",
		web.WithoutInput(s, assetservice.ListStocktakes),
	)
	web.HandleDownload(
		router, "/records/{id}/stocktake/export", "export-stocktake", "Export the results of a stocktake as a table", "text/csv",
		web.WithDownload(s, exportStocktake),
	)

	web.Handle(
		router, http.MethodGet, "/supplies", "list-supplies", "List the consumables and their stock levels",
		web.WithoutInput(s, assetservice.ListSupplies),
	)
	web.Handle(
		router,
		http.MethodPost,
		"/supplies/{id}/book",
		"book-supply",
		"Record a stock receipt or withdrawal. Quantities that several people record offline add up",
		web.WithRecord(s, site.AnyKind, bookSupply),
	)

	// The assets are a dataset of their own, so that a scan does not resend them.
	web.HandlePhoneSelection(
		router, "assets", "List the assets of your site, work and stocktakes, and of the sites whose codes are the keys", assetservice.PhoneAssets,
	)
	web.HandlePhoneAction(router, "hand-over", "Check an asset out or in, with a signed receipt", assetservice.HandOverFromPhone)
	web.HandlePhoneData(router, "stocktakes", "List your open stocktakes and those of your site", assetservice.BuildPhoneStocktakes)
	web.HandlePhoneAction(router, "stocktake-start", "Start or join a stocktake", assetservice.StartRound)
	web.HandlePhoneAction(router, "stocktake-scan", "Record an asset as seen in a stocktake, or undo that", assetservice.RecordSighting)
	web.HandlePhoneAction(router, "stocktake-code", "Add an unknown code to a stocktake, or remove it", assetservice.RecordUnknownCode)
	web.HandlePhoneAction(router, "asset-location", "Correct the location of an asset", assetservice.CorrectLocation)

	web.HandlePhoneData(router, "new-records", "Get the forms for new tickets and assets", assetservice.BuildPhoneNewRecords)
	web.HandlePhoneSelection(router, "logged", "Get the tickets and assets that this phone has logged", assetservice.BuildPhoneLog)
	web.HandlePhoneAction(router, "log-ticket", "Create an incident or a request", assetservice.LogTicketFromPhone)
	web.HandlePhoneAction(router, "register-asset", "Create an asset, unless its label is known", assetservice.RegisterAssetFromPhone)

	web.HandlePhoneData(router, "parts", "Get the consumables that can be used on a visit", assetservice.BuildPhoneParts)
	web.HandlePhoneAction(router, "book-part", "Take a visit's part from stock, or return it", bookPartFromPhone)
	web.HandlePhoneAction(router, "link-asset", "Link a scanned asset to a job", linkAssetFromPhone)
}

// routeClasses says who may call each of these routes.
var routeClasses = web.RouteClasses{
	web.ForBrowser: {
		"asset-labels", "book-supply", "export-stocktake", "export-values", "get-value", "hand-over", "impact", "list-stocktakes",
		"list-supplies", "list-values", "merge-asset", "receipt-paper", "scan-asset", "see-stocktake", "untidy-assets",
		"adopt-reported-value", "get-asset-inventory",
	},
}
