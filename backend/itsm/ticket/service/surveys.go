package service

import (
	"context"

	"holdfast/backend/engine/record"
	"holdfast/backend/itsm/ticket"
	"holdfast/backend/site"
)

// Survey is the requester's satisfaction rating of a ticket.
type Survey struct {
	Open   bool           `json:"open" doc:"the ticket is resolved, and can be rated"`
	Rating *ticket.Rating `json:"rating,omitempty"`
	By     *site.Ref      `json:"by,omitempty" doc:"the requester, or the agent who entered it"`
}

// GetSurvey returns a ticket's latest satisfaction rating, who entered it, and whether the ticket can be rated now.
func GetSurvey(ctx context.Context, r *site.ReadContext, id string) (Survey, error) {
	state, err := r.FindAny(ctx, id)
	if err != nil {
		return Survey{}, err
	}
	rating, origin := ticket.LatestRating(state)
	return Survey{IsRateable(r.Desk, state), rating, r.Ref(origin.Author)}, nil
}

// AnswerSurvey records a satisfaction rating on a ticket, entered by the user.
func AnswerSurvey(ctx context.Context, r *site.ReadContext, state *record.State, in *ticket.Rating) (Survey, error) {
	return Survey{
		Open: true, Rating: in, By: r.Ref(r.Actor.Person),
	}, Rate(ctx, r.Desk, r.Actor, state, in)
}
