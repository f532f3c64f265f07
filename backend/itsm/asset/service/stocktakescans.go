package service

import (
	"context"

	"holdfast/backend/core/fault"
	"holdfast/backend/engine/record"
	"holdfast/backend/itsm/asset/stocktake"
	"holdfast/backend/site"
)

// maxAssetsPerOutcome limits the assets listed for each outcome.
const maxAssetsPerOutcome = 300

// GetStocktake returns the combined result of all rounds of the stock-take to which a round belongs, with up to maxAssetsPerOutcome
// assets for each outcome.
func GetStocktake(ctx context.Context, r *site.ReadContext, state *record.State) (none Stocktake, err error) {
	c, err := LoadTally(r.Services, state)
	if err != nil {
		return none, err
	}
	return c.View(ctx, r, maxAssetsPerOutcome), nil
}

// ScanAsset records a scanned code or a chosen asset in the user's own round of a stock-take, starting that round if necessary.
func ScanAsset(ctx context.Context, r *site.ReadContext, state *record.State, code, assetID string) (none ScanResult, err error) {
	code = stocktake.CleanCode(code)
	if len([]rune(code)) > stocktake.MaxCodeLength || (code == "") == (assetID == "") {
		return none, fault.New(fault.Invalid, "api.scanAsset", InvalidScanMessage)
	}
	c, err := LoadTally(r.Services, state)
	if err != nil {
		return none, err
	}
	var seen record.ID
	if code != "" {
		seen = findAssetByCode(r.Services, code)
	} else if seen, err = site.ParseID(assetID); err != nil {
		return none, err
	}
	round, err := c.EnsureOwnRound(ctx, state)
	if err != nil {
		return none, err
	}
	return c.RecordScan(ctx, round, code, seen)
}
