package httpapi

import (
	"context"
	"net/http"

	integrationservice "holdfast/backend/itsm/integration/service"
	"holdfast/backend/site"
	"holdfast/backend/web"
)

// registerSignInMethods adds the routes that list a person's sign-in methods and create a setup link.
func (s routes) registerSignInMethods(router *web.Router) {
	web.Handle(
		router, http.MethodGet, "/people/{id}/sign-in-methods", "list-sign-in-methods",
		"List a person's passkeys, linked accounts and setup links", web.WithID(s.Server, integrationservice.ListSignInMethods),
	)
	web.Handle(
		router, http.MethodPost, "/people/{id}/setup-link", "create-setup-link",
		"Create a single-use link with which a person adds a passkey or links their OIDC account",
		web.WithID(s.Server, integrationservice.CreateSetupLink),
	)
}

type settleCredentialInput struct {
	ID   string `path:"id"`
	Body struct {
		Decision string `json:"decision" enum:"adopt,revoke"`
	}
}

// registerLeaverCredentials adds the routes that list, adopt and revoke the credentials that inactive people issued.
func (s routes) registerLeaverCredentials(router *web.Router) {
	web.Handle(
		router, http.MethodGet, "/leaver-credentials", "list-leaver-credentials",
		"List the credentials in use that inactive people issued", web.WithReadContext(s.Server, integrationservice.ListLeaverCredentials),
	)
	web.Handle(
		router, http.MethodPost, "/leaver-credentials/{id}", "settle-leaver-credential",
		"Adopt or revoke a credential that an inactive person issued", web.WithReadContext(s.Server, settleLeaverCredential),
	)
}

func settleLeaverCredential(ctx context.Context, r *site.ReadContext, in *settleCredentialInput) (web.None, error) {
	return web.None{}, integrationservice.SettleLeaverCredential(ctx, r, in.ID, in.Body.Decision == "adopt")
}
