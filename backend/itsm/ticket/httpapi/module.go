// Package httpapi serves incidents and requests, with SLA notices, surveys, shift handovers and site visits.
package httpapi

import (
	"holdfast/app/api"
	"holdfast/backend/engine/trait"
	"holdfast/backend/itsm/ticket"
	"holdfast/backend/itsm/ticket/visit"
	"holdfast/backend/service/task"
)

// Module returns what the ticket area adds to the API.
func Module() api.Module {
	presenter := api.Presenter{
		PreferredByNumber: true, ChoiceKinds: map[string]string{ticket.FieldCategory: ticket.Category}, PDFSection: PrintTimeSpent,
		PhoneFields: phoneTicketFields,
	}
	return api.Module{
		Routes:  register,
		Classes: routeClasses,
		Delays:  listDelays,
		Kinds: map[string]api.Presenter{
			ticket.Incident: presenter,
			ticket.Request:  presenter,
			task.Task:       {PhoneFields: []string{trait.FieldStatus}, PDFSection: PrintTimeSpent},
			visit.Visit:     {PhoneFields: phoneVisitFields},
		},
		Fields: map[string]api.FieldOptions{
			ticket.FieldChannel:     api.Internal,
			ticket.FieldDueReason:   api.Internal,
			ticket.FieldDueOverride: api.Internal,
			ticket.FieldRatings:     api.Itemised,
			trait.FieldAlertLog:     api.Computed | api.Internal,
			visit.FieldFromStock:    api.Computed,
			visit.FieldTravel:       api.Computed,
			visit.FieldWork:         api.Computed,
		},
		DescribeEntry: describeSLAEntry,
	}
}

// routes carries the handlers of this package.
type routes struct{ *api.Server }

// register adds all of the area's routes.
func register(router *api.Router, server *api.Server) {
	s := routes{server}
	s.registerCorrespondence(router)
	s.registerDispatch(router)
	s.registerHandover(router)
	s.registerChildTickets(router)
	s.registerPhone(router)
	s.registerSiteMoves(router)
	s.registerSLANotices(router)
	s.registerSLAPreview(router)
	s.registerSurveys(router)
	s.registerTickets(router)
	s.registerUndoMessage(router)
	s.registerVisitReport(router)
	s.registerVisits(router)
}

// routeClasses says who may call each of these routes.
var routeClasses = api.RouteClasses{
	api.ForBrowser: {
		"answer-parts", "answer-survey", "config-effects", "list-attention", "list-clock-notices", "list-handovers", "list-jobs",
		"list-parts", "list-places", "list-visits", "move-ticket", "note-ticket", "reply-ticket", "start-ticket", "survey",
		"take-ticket", "visit-report", "dispatch-board", "send-ticket-email", "list-supplier-contacts", "undo-ticket-message",
	},
	api.ForToken: {"get-ticket", "list-tickets", "ticket-form"},
}
