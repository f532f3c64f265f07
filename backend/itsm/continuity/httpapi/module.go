// Package httpapi serves impact analyses, recovery plans, major incidents, the status page and the emergency pack.
package httpapi

import (
	"holdfast/backend/itsm/continuity/major"
	"holdfast/backend/itsm/continuity/outage"
	"holdfast/backend/itsm/continuity/plan"
	continuityservice "holdfast/backend/itsm/continuity/service"
	ticketservice "holdfast/backend/itsm/ticket/service"
	"holdfast/backend/site"
	"holdfast/backend/web"
)

// Module returns what the continuity area adds to the API.
func Module() web.Module {
	return web.Module{Routes: register, Classes: routeClasses}
}

// Extension returns what the area tells the generic views and operations about its records.
func Extension() site.Extension {
	return site.Extension{
		DoubleWork: site.DoubleWorkRules(continuityservice.DoubleDeclarations()),
		Delays:     listDelays,
		Kinds: map[string]site.Presenter{
			outage.Kind:    {SearchStatus: continuityservice.OutageStatus},
			plan.KindEvent: {PDF: continuityservice.EventPDF},
			plan.KindPlan:  {PDFSection: continuityservice.PrintPlan},
			major.Kind:     {PDFSection: ticketservice.PrintTimeSpent},
		},
	}
}

// routes carries the handlers of this package.
type routes struct{ *web.Server }

// register adds all of the area's routes.
func register(router *web.Router, server *web.Server) {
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
var routeClasses = web.RouteClasses{
	web.LocalOnly: {"get-pack-order", "order-pack"},
	web.ForBrowser: {
		"call-tree", "confirm-contact", "emergencies", "event-report", "get-analysis", "get-event", "get-major", "major-candidates",
		"number-keeper", "pack-page", "pack-paper", "paper-numbers", "plan-course", "plan-from-runbook", "plan-runbooks",
		"propose-major", "readiness", "start-event", "status-feed", "status-page", "status-paper", "tell", "tick", "ticket-major",
	},
	web.ForUnscopedToken: {"service-status"},
}
