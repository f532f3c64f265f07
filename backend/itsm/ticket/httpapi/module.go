// Package httpapi serves incidents and requests, with SLA notices, surveys, shift handovers and site visits.
package httpapi

import "holdfast/backend/web"

// Module returns what the ticket area adds to the API.
func Module() web.Module {
	return web.Module{Routes: register, Classes: routeClasses}
}

// routeClasses says who may call each of these routes.
var routeClasses = web.RouteClasses{
	web.ForBrowser: {
		"convert-ticket", "split-ticket",
		"answer-parts", "answer-survey", "config-effects", "list-attention", "list-clock-notices", "list-handovers", "list-jobs",
		"list-parts", "list-places", "list-ratings", "list-visits", "move-ticket", "note-ticket", "reply-ticket", "start-ticket", "survey",
		"take-ticket", "visit-report", "dispatch-board", "send-ticket-email", "list-supplier-contacts", "undo-ticket-message",
		"visit-calendar",
	},
	web.ForToken: {"get-ticket", "list-tickets", "ticket-form"},
}
