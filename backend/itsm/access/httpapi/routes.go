// Package httpapi serves sign-in methods, paired phones and the credentials of leavers.
package httpapi

import (
	"net/http"

	accessservice "holdfast/backend/itsm/access/service"
	"holdfast/backend/web"
)

// Module returns what the access area adds to the API.
func Module() web.Module { return web.Module{Routes: register, Classes: routeClasses} }

// routeClasses says who may call each of these routes.
var routeClasses = web.RouteClasses{
	web.LocalOnly: {"check-portal"},
	web.ForBrowser: {
		"list-sign-in-methods", "create-setup-link", "list-phones", "create-pairing-link", "list-leaver-credentials",
		"settle-leaver-credential",
	},
}

// register adds all of the area's routes.
func register(router *web.Router, s *web.Server) {
	web.Handle(
		router, http.MethodGet, "/people/{id}/sign-in-methods", "list-sign-in-methods",
		"List a person's passkeys, linked accounts and setup links", web.WithID(s, accessservice.ListSignInMethods),
	)
	web.Handle(
		router, http.MethodPost, "/people/{id}/setup-link", "create-setup-link",
		"Create a single-use link with which a person adds a passkey or links their OIDC account",
		web.WithID(s, accessservice.CreateSetupLink),
	)
	web.Handle(
		router, http.MethodGet, "/leaver-credentials", "list-leaver-credentials",
		"List the credentials in use that inactive people issued", web.WithReadContext(s, accessservice.ListLeaverCredentials),
	)
	web.Handle(
		router, http.MethodPost, "/leaver-credentials/{id}", "settle-leaver-credential",
		"Adopt or revoke a credential that an inactive person issued", web.WithReadContext(s.WithParts(), settleLeaverCredential),
	)
	web.Handle(
		router, http.MethodGet, "/phones", "list-phones", "List the paired phones",
		web.WithoutInput(s, accessservice.ListPhones),
	)
	web.Handle(
		router, http.MethodPost, "/people/{id}/pairing-link", "create-pairing-link",
		"Create a single-use link with which a person pairs a phone", web.WithID(s, accessservice.CreatePairingLink),
	)
	web.Handle(
		router, http.MethodGet, "/portal-status", "check-portal", "Check whether this device reaches the portal at its public address",
		web.WithoutInput(s, accessservice.CheckPortal),
	)
	web.HandlePhoneData(router, "pairing", "Get this phone's name and the end of its session", accessservice.OwnPairing)
}
