// Package httpapi serves the link buttons of records.
package httpapi

import (
	"context"
	"net/http"

	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/itsm/linkbutton/linkbuttonconfig"
	"holdfast/backend/itsm/linkbutton/service"
	"holdfast/backend/site"
	"holdfast/backend/web"
)

// Module returns what the link buttons add to the API.
func Module() web.Module {
	return web.Module{Routes: register, Classes: web.RouteClasses{web.ForBrowser: {"list-link-buttons"}, web.LocalOnly: {"check-link"}}}
}

func register(router *web.Router, s *web.Server) {
	web.Handle(
		router, http.MethodGet, "/records/{id}/link-buttons", "list-link-buttons",
		"List the link buttons of an asset, a person or a ticket",
		web.OfRecord(s, site.AnyKind, service.List),
	)
	web.Handle(
		router, http.MethodGet, "/link-buttons/check", "check-link", "Fail unless an administrator has allowed the scheme of an address",
		web.WithReadContext(s, checkLink),
	)
}

type checkLinkInput struct {
	Address string `query:"address"`
}

func checkLink(_ context.Context, r *site.ReadContext, in *checkLinkInput) (web.None, error) {
	if linkbuttonconfig.SettingsOf(r.Config.Published().Configuration()).Allows(in.Address) {
		return web.None{}, nil
	}
	return web.None{}, fault.New(fault.Invalid, "linkbutton.checkLink", i18n.T(
		"linkbutton.refused", "This kind of address is not opened. An administrator can allow it under Link buttons.",
	))
}
