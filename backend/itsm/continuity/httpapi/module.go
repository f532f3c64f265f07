// Package httpapi serves impact analyses, recovery plans, major incidents, the status page and the emergency pack.
package httpapi

import (
	"holdfast/app/api"
	"holdfast/backend/itsm/continuity/major"
	"holdfast/backend/itsm/continuity/outage"
	"holdfast/backend/itsm/continuity/plan"
	ticketapi "holdfast/backend/itsm/ticket/httpapi"
)

// Module returns what the continuity area adds to the API.
func Module() api.Module {
	return api.Module{
		Routes:  register,
		Classes: routeClasses,
		Delays:  listDelays,
		Kinds: map[string]api.Presenter{
			outage.Kind:    {SearchStatus: outageStatus},
			plan.KindEvent: {PDF: eventPDF},
			plan.KindPlan:  {PDFSection: printPlan},
			major.Kind:     {PDFSection: ticketapi.PrintTimeSpent},
		},
	}
}

// routes carries the handlers of this package.
type routes struct{ *api.Server }

// register adds all of the area's routes.
func register(router *api.Router, server *api.Server) {
	s := routes{server}
	s.registerAnalyses(router)
	s.registerContacts(router)
	s.registerEmergencies(router)
	s.registerEvents(router)
	s.registerMajors(router)
	s.registerPacks(router)
	s.registerPaperNumbers(router)
	s.registerPlans(router)
	s.registerReadiness(router)
	s.registerServiceStatus(router)
	registerPhone(router)
}

// routeClasses says who may call each of these routes.
var routeClasses = api.RouteClasses{
	api.LocalOnly: {"get-pack-order", "order-pack"},
	api.ForBrowser: {
		"call-tree", "confirm-contact", "emergencies", "event-report", "get-analysis", "get-event", "get-major", "major-candidates",
		"number-keeper", "pack-page", "pack-paper", "paper-numbers", "plan-course", "plan-from-runbook", "plan-runbooks",
		"propose-major", "readiness", "start-event", "status-feed", "status-page", "status-paper", "tell", "tick", "ticket-major",
	},
	api.ForUnscopedToken: {"service-status"},
}
