package httpapi

import (
	"context"
	"net/http"

	"holdfast/backend/engine/record"
	"holdfast/backend/itsm/ticket"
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
		web.WithRecordAndBody(s.Server, site.AnyKind, answerSurvey),
	)
}

// answerSurvey records a satisfaction rating on a ticket, entered by the user.
func answerSurvey(ctx context.Context, r *site.ReadContext, state *record.State, in *ticket.Rating) (ticketservice.Survey, error) {
	return ticketservice.Survey{
		Open: true, Rating: in, By: r.Ref(r.Actor.Person),
	}, ticketservice.Rate(ctx, r.Desk, r.Actor, state, in)
}
