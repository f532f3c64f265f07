package httpapi

import (
	"context"

	"holdfast/backend/engine/record"
	assetservice "holdfast/backend/itsm/asset/service"
	"holdfast/backend/site"
	"holdfast/backend/web"
)

type mergeAssetInput struct {
	web.ByID
	Language string `query:"language" default:"en" doc:"the language of the merge note, such as de"`
	Body     struct {
		Into string `json:"into" format:"uuid" doc:"the asset that is kept"`
	}
}

func mergeAsset(ctx context.Context, r *site.ReadContext, duplicate *record.State, in *mergeAssetInput) (site.RecordView, error) {
	return assetservice.MergeAsset(ctx, r, duplicate, in.Body.Into, in.Language)
}
