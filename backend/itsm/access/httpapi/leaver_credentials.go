package httpapi

import (
	"context"

	accessservice "holdfast/backend/itsm/access/service"
	"holdfast/backend/web"
)

type settleCredentialInput struct {
	ID   string `path:"id"`
	Body struct {
		Decision string `json:"decision" enum:"adopt,revoke"`
	}
}

func settleLeaverCredential(ctx context.Context, r *web.Request, in *settleCredentialInput) (web.None, error) {
	return web.None{}, accessservice.SettleLeaverCredential(ctx, r.ReadContext, r.Parts.Cluster, in.ID, in.Body.Decision == "adopt")
}
