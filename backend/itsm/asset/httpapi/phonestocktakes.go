package httpapi

import (
	assetservice "holdfast/backend/itsm/asset/service"
	"holdfast/backend/web"
)

// registerPhone adds the phone app's routes. The assets are a dataset of their own, so that a scan does not resend them.
func registerPhone(router *web.Router) {
	web.HandlePhoneData(router, "assets", "List the assets of your site, work and stocktakes", assetservice.PhoneAssets)
	web.HandlePhoneData(router, "stocktakes", "List your open stocktakes and those of your site", assetservice.BuildPhoneStocktakes)
	web.HandlePhoneAction(router, "stocktake-start", "Start or join a stocktake", assetservice.StartRound)
	web.HandlePhoneAction(router, "stocktake-scan", "Record an asset as seen in a stocktake, or undo that", assetservice.RecordSighting)
	web.HandlePhoneAction(router, "stocktake-code", "Add an unknown code to a stocktake, or remove it", assetservice.RecordUnknownCode)
	web.HandlePhoneAction(router, "asset-location", "Correct the location of an asset", assetservice.CorrectLocation)
}
