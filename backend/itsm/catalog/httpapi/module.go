// Package httpapi serves the service catalogue, request forms, the service portfolio and the phone app's approvals.
package httpapi

import (
	"net/http"

	"holdfast/backend/itsm/catalog"
	catalogservice "holdfast/backend/itsm/catalog/service"
	"holdfast/backend/site"
	"holdfast/backend/web"
)

// Module returns what the catalog area adds to the API.
func Module() web.Module {
	return web.Module{Routes: register, Classes: routeClasses}
}

// register adds all of the area's routes.
func register(router *web.Router, s *web.Server) {
	web.Handle(router, http.MethodGet, "/forms", "list-forms", "List a service's request forms", web.WithReadContext(s, listForms))
	web.Handle(
		router, http.MethodPost, "/forms/{key}/check", "check-form",
		"Validate a form's answers, and return the visible questions and the price",
		web.WithReadContext(s, checkForm),
	)
	web.Handle(router, http.MethodPost, "/forms/{key}/request", "request-form", "Submit a request form", web.WithReadContext(s, submitForm))
	web.Handle(
		router, http.MethodGet, "/tickets/{id}/answers", "get-answers", "Get the form of an incomplete request",
		web.WithReadContext(s, getAnswers),
	)
	web.Handle(
		router, http.MethodPost, "/tickets/{id}/answers", "complete-answers", "Answer a request's open questions",
		web.WithReadContext(s, completeAnswers),
	)

	web.Handle(
		router, http.MethodGet, "/portfolio", "portfolio", "Get the service portfolio, grouped by stage",
		web.WithReadContext(s, web.Localized(catalogservice.GetPortfolio)),
	)

	s.HandleList(router, "services", "Services", catalog.Service)
	web.Handle(
		router, http.MethodGet, "/services/{id}", "get-service", "Get a service with the fields that it needs to go live",
		web.OfRecord(s, site.AnyKind, catalogservice.GetService),
	)

	web.HandlePhoneData(router, "approvals", "List the approvals that await your decision", catalogservice.ListPhoneApprovals)
	web.HandlePhoneAction(router, "vote", "Approve or reject a record", catalogservice.VoteFromPhone)
}

// routeClasses says who may call each of these routes.
var routeClasses = web.RouteClasses{
	web.ForBrowser: {
		"check-form", "complete-answers", "get-answers", "get-service", "list-forms", "list-services", "portfolio", "request-form",
	},
}
