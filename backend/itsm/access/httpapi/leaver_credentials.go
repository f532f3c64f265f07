package httpapi

import (
	"context"

	accessservice "holdfast/backend/itsm/access/service"
	"holdfast/backend/site"
	"holdfast/backend/web"
)

type settleCredentialInput struct {
	ID   string `path:"id"`
	Body struct {
		Decision string `json:"decision" enum:"adopt,revoke"`
	}
}

func settleLeaverCredential(ctx context.Context, r *site.ReadContext, in *settleCredentialInput) (web.None, error) {
	return web.None{}, accessservice.SettleLeaverCredential(ctx, r, in.ID, in.Body.Decision == "adopt")
}
