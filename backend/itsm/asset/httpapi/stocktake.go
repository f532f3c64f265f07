package httpapi

import (
	"context"
	"net/http"

	"holdfast/backend/core/fault"
	"holdfast/backend/engine/record"
	assetservice "holdfast/backend/itsm/asset/service"
	"holdfast/backend/itsm/asset/stocktake"
	"holdfast/backend/site"
	"holdfast/backend/web"
)

type scanInput struct {
	web.ByID
	Body struct {
		Code  string `json:"code,omitempty" doc:"what the scanner read: an asset tag, serial number or number"`
		Asset string `json:"asset,omitempty" doc:"the id of a device that was seen without a scan"`
	}
}

// registerStocktake adds the routes that list stocktakes, record a scan, and return or export the result.
func (s routes) registerStocktake(router *web.Router) {
	web.Handle(
		router,
		http.MethodGet,
		"/records/{id}/stocktake",
		"see-stocktake",
		"Get the results of a stocktake, including other people's rounds at the same location",
		s.getStocktake,
	)
	web.Handle(
		router,
		http.MethodPost,
		"/records/{id}/scans",
		"scan-asset",
		"Record an asset as seen in a stocktake. A scan in someone else's round is saved in your own round",
		s.scanAsset,
	)
	web.Handle(
		router, http.MethodGet, "/stocktakes", "list-stocktakes", "List the stocktakes, each once regardless of the number of participants",
		s.listStocktakes,
	)
	web.HandleDownload(
		router, "/records/{id}/stocktake/export", "export-stocktake", "Export the results of a stocktake as a table", "text/csv",
		s.exportStocktake,
	)
}

// maxAssetsPerOutcome limits the assets listed for each outcome.
const maxAssetsPerOutcome = 300

// getStocktake returns the combined result of all rounds of the stock-take to which a round belongs, with up to maxAssetsPerOutcome
// assets for each outcome.
func (s routes) getStocktake(ctx context.Context, in *web.ByID) (*web.Body[assetservice.Stocktake], error) {
	v, state, err := s.LoadRecord(ctx, "api.seeStocktake", in.ID)
	if err != nil {
		return nil, err
	}
	c, err := assetservice.LoadTally(v, state)
	if err != nil {
		return nil, err
	}
	return web.Respond(c.View(maxAssetsPerOutcome), nil)
}

// scanAsset records a scanned code or a chosen asset in the user's own round of a stock-take, starting that round if necessary.
func (s routes) scanAsset(ctx context.Context, in *scanInput) (*web.Body[assetservice.ScanResult], error) {
	const op = "api.scanAsset"
	v, state, err := s.LoadRecord(ctx, op, in.ID)
	if err != nil {
		return nil, err
	}
	code := stocktake.CleanCode(in.Body.Code)
	if len([]rune(code)) > stocktake.MaxCodeLength || (code == "") == (in.Body.Asset == "") {
		return nil, fault.New(fault.Invalid, op, assetservice.InvalidScanMessage)
	}
	c, err := assetservice.LoadTally(v, state)
	if err != nil {
		return nil, err
	}
	var seen record.ID
	if code != "" {
		seen = assetservice.FindAssetByCode(v, code)
	} else if seen, err = site.ParseID(in.Body.Asset); err != nil {
		return nil, err
	}
	round, err := c.EnsureOwnRound(ctx, state)
	if err != nil {
		return nil, err
	}
	return web.Respond(c.RecordScan(ctx, round, code, seen))
}
