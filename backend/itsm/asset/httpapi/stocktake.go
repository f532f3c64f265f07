package httpapi

import (
	"context"

	"holdfast/backend/engine/record"
	assetservice "holdfast/backend/itsm/asset/service"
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

func scanAsset(ctx context.Context, r *site.ReadContext, state *record.State, in *scanInput) (assetservice.ScanResult, error) {
	return assetservice.ScanAsset(ctx, r, state, in.Body.Code, in.Body.Asset)
}
