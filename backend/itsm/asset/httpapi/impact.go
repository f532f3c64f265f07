package httpapi

import (
	"context"

	"holdfast/backend/engine/record"
	assetservice "holdfast/backend/itsm/asset/service"
	"holdfast/backend/site"
	"holdfast/backend/web"
)

type impactInput struct {
	web.ByID
	assetservice.ImpactQuery
}

func getImpact(_ context.Context, r *site.ReadContext, state *record.State, in *impactInput) (assetservice.ImpactView, error) {
	return assetservice.GetImpact(r, state, in.ImpactQuery)
}
