package httpapi

import (
	"context"

	assetservice "holdfast/backend/itsm/asset/service"
	"holdfast/backend/site"
	"holdfast/backend/web"
)

type adoptValueInput struct {
	web.ByID
	Body struct {
		Field string `json:"field"`
	}
}

func adoptValue(ctx context.Context, r *site.ReadContext, in *adoptValueInput) (site.RecordView, error) {
	return assetservice.AdoptValue(ctx, r, in.ID, in.Body.Field)
}
