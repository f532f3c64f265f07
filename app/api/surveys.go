package api

import (
	"context"
	"net/http"

	"github.com/danielgtaylor/huma/v2"

	"holdfast/backend/itsm/ticket"
)

// Survey is what a ticket's caller said of it.
type Survey struct {
	Open   bool           `json:"open" doc:"the ticket is resolved, and can be rated"`
	Rating *ticket.Rating `json:"rating,omitempty"`
	By     *Ref           `json:"by,omitempty" doc:"the caller, or the agent on whose screen it was given"`
}

type ratingInput struct {
	ByID
	Body ticket.Rating
}

func (s *Server) registerSurveys(router huma.API) {
	Handle(router, http.MethodGet, "/tickets/{id}/survey", "survey", "What the caller said of a ticket", WithReading(s, (*Reading).survey))
	Handle(router, http.MethodPost, "/tickets/{id}/survey", "answer-survey", "Record the requester's rating", WithReading(s, (*Reading).answerSurvey))
}

func (r *Reading) survey(ctx context.Context, in *ByID) (Survey, error) {
	state, err := r.FindAny(ctx, in.ID)
	if err != nil {
		return Survey{}, err
	}
	rating, given := ticket.RatingOn(state)
	return Survey{r.Desk.Rateable(state), rating, r.ref(given.Author)}, nil
}

func (r *Reading) answerSurvey(ctx context.Context, in *ratingInput) (Survey, error) {
	state, err := r.FindAny(ctx, in.ID)
	if err != nil {
		return Survey{}, err
	}
	return Survey{true, &in.Body, r.ref(r.Actor.Person)}, r.Desk.Rate(ctx, r.Actor, state, &in.Body)
}
