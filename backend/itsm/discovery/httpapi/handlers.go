package httpapi

import (
	"context"

	discoveryservice "holdfast/backend/itsm/discovery/service"
	"holdfast/backend/site"
	"holdfast/backend/web"
)

type saveRangeInput struct {
	web.ByID
	Body discoveryservice.SaveDiscoveryRange
}

func saveRange(ctx context.Context, r *site.ReadContext, in *saveRangeInput) (discoveryservice.DiscoveryRange, error) {
	return discoveryservice.SaveRange(ctx, r, in.ID, in.Body)
}

// StartDiscoveryScan says from where to scan.
type StartDiscoveryScan struct {
	Here bool `json:"here,omitempty" doc:"scan from this device instead of the range's node"`
}

type startScanInput struct {
	web.ByID
	Body StartDiscoveryScan
}

func startScan(ctx context.Context, r *site.ReadContext, in *startScanInput) (discoveryservice.DiscoveryScan, error) {
	return discoveryservice.StartScan(ctx, r, in.ID, in.Body.Here)
}

type reviewInput struct {
	Language string `header:"Accept-Language" hidden:"true"`
	Body     discoveryservice.DiscoveryReview
}

func reviewFindings(ctx context.Context, r *site.ReadContext, in *reviewInput) (discoveryservice.DiscoveryReviewResult, error) {
	return discoveryservice.ReviewFindings(ctx, r, in.Body, in.Language)
}
