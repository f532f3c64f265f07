package httpapi

import (
	"context"

	"holdfast/backend/engine/record"
	assetservice "holdfast/backend/itsm/asset/service"
	"holdfast/backend/site"
	"holdfast/backend/web"
)

type bookInput struct {
	web.ByID
	Body struct {
		Amount int64  `json:"amount" minimum:"-1000000" maximum:"1000000" doc:"the quantity received; negative for a withdrawal"`
		For    string `json:"for,omitempty" doc:"the visit, ticket or other record for which they are used, or from which they are returned"`
	}
}

func bookSupply(ctx context.Context, r *site.ReadContext, state *record.State, in *bookInput) (assetservice.SupplyView, error) {
	return assetservice.BookSupply(ctx, r, state, in.Body.Amount, in.Body.For)
}
