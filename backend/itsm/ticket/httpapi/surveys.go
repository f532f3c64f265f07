package httpapi

import (
	"context"
	"net/http"

	"holdfast/app/api"
	"holdfast/backend/itsm/ticket"
	ticketservice "holdfast/backend/itsm/ticket/service"
)

// Survey is the requester's satisfaction rating of a ticket.
type Survey struct {
	Open   bool           `json:"open" doc:"the ticket is resolved, and can be rated"`
	Rating *ticket.Rating `json:"rating,omitempty"`
	By     *api.Ref       `json:"by,omitempty" doc:"the requester, or the agent who entered it"`
}

type ratingInput struct {
	api.ByID
	Body ticket.Rating
}

// registerSurveys adds the routes that return and record a requester's satisfaction rating.
func (s routes) registerSurveys(router *api.Router) {
	api.Handle(
		router, http.MethodGet, "/tickets/{id}/survey", "survey", "Get a ticket's satisfaction rating",
		api.WithReadContext(s.Server, getSurvey),
	)
	api.Handle(
		router, http.MethodPost, "/tickets/{id}/survey", "answer-survey", "Record the requester's rating",
		api.WithReadContext(s.Server, answerSurvey),
	)
}

// getSurvey returns a ticket's latest satisfaction rating, who entered it, and whether the ticket can be rated now.
func getSurvey(ctx context.Context, r *api.ReadContext, in *api.ByID) (Survey, error) {
	state, err := r.FindAny(ctx, in.ID)
	if err != nil {
		return Survey{}, err
	}
	rating, origin := ticket.LatestRating(state)
	return Survey{ticketservice.IsRateable(r.Desk, state), rating, r.Ref(origin.Author)}, nil
}

// answerSurvey records a satisfaction rating on a ticket, entered by the user.
func answerSurvey(ctx context.Context, r *api.ReadContext, in *ratingInput) (Survey, error) {
	state, err := r.FindAny(ctx, in.ID)
	if err != nil {
		return Survey{}, err
	}
	return Survey{true, &in.Body, r.Ref(r.Actor.Person)}, ticketservice.Rate(ctx, r.Desk, r.Actor, state, &in.Body)
}
