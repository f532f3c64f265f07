package httpapi

import (
	"net/http"

	ticketservice "holdfast/backend/itsm/ticket/service"
	"holdfast/backend/site"
	"holdfast/backend/web"
)

// registerSurveys adds the routes that return and record a requester's satisfaction rating.
func (s routes) registerSurveys(router *web.Router) {
	web.Handle(
		router, http.MethodGet, "/tickets/{id}/survey", "survey", "Get a ticket's satisfaction rating",
		web.WithID(s.Server, ticketservice.GetSurvey),
	)
	web.Handle(
		router, http.MethodPost, "/tickets/{id}/survey", "answer-survey", "Record the requester's rating",
		web.WithRecordAndBody(s.Server, site.AnyKind, ticketservice.AnswerSurvey),
	)
}
