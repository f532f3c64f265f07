// Package httpapi serves contracts, licences, suppliers and upcoming expiries.
package httpapi

import (
	"net/http"

	"holdfast/backend/engine/policy"
	contractservice "holdfast/backend/itsm/contract/service"
	"holdfast/backend/web"
)

// Module returns what the contract area adds to the API.
func Module() web.Module {
	return web.Module{
		Routes:  register,
		Classes: routeClasses,
		Exports: map[string]string{"export-endings": policy.ListExport},
	}
}

// register adds all of the area's routes.
func register(router *web.Router, s *web.Server) {
	web.Handle(
		router, http.MethodGet, "/contracts/reminders", "list-contract-reminders", "List your contracts whose notice deadline is near",
		web.WithReadContext(s, contractservice.ListReminders),
	)
	web.Handle(
		router,
		http.MethodGet,
		"/contracts/{id}/terms",
		"get-terms",
		"Get a contract's term, notice deadline and renewals",
		withIDAndZone(s, contractservice.GetTerms),
	)
	web.Handle(router, http.MethodPost, "/contracts/{id}/renew", "renew-contract",
		"Create the contract that succeeds this one, or return it if it already exists", withIDAndZone(s, contractservice.RenewContract))
	web.Handle(
		router, http.MethodPost, "/contracts/{id}/noted", "note-reminder", "Snooze a contract's reminder until its next stage",
		withIDAndZone(s, contractservice.SnoozeReminder),
	)

	web.Handle(
		router,
		http.MethodGet,
		"/endings",
		"list-endings",
		"List the contracts, licences, certificates, domains and warranties that expire soon, with their cost",
		web.WithReadContext(s, listExpiries),
	)
	web.HandleDownload(
		router, "/endings/export", "export-endings", "Export the upcoming expiries as a table", "text/csv",
		web.WithDownload(s, exportExpiries),
	)

	web.Handle(
		router,
		http.MethodGet,
		"/licences/positions",
		"list-licence-positions",
		"List the seats owned, used and missing for each licensed product",
		web.WithReadContext(s, contractservice.ListLicencePositions),
	)
	web.Handle(
		router, http.MethodGet, "/licences/{id}/position", "get-licence-position",
		"Compare a product's licences with its installations and named users, and list those",
		withIDAndZone(s, contractservice.GetLicencePosition),
	)

	web.Handle(
		router,
		http.MethodGet,
		"/suppliers/{id}/score",
		"get-score",
		"Get a supplier's agreed targets and performance, based on its tickets and deliveries",
		withIDAndZone(s, contractservice.GetScorecard),
	)
}

// routeClasses says who may call each of these routes.
var routeClasses = web.RouteClasses{
	web.ForBrowser: {
		"export-endings", "get-licence-position", "get-score", "get-terms", "list-contract-reminders", "list-endings",
		"list-licence-positions", "note-reminder", "renew-contract",
	},
}
