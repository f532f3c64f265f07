package httpapi

import (
	"context"
	"net/http"

	"github.com/danielgtaylor/huma/v2"

	"holdfast/app/api"
	"holdfast/backend/itsm/ticket"
	ticketservice "holdfast/backend/itsm/ticket/service"
)

// PartView is a ticket that is part of another one, such as one of the reports of a major incident.
type PartView struct {
	api.LinkedView
	Caller string `json:"caller,omitempty"`
	Place  string `json:"place,omitempty" doc:"where its caller is: the ticket's location, or else its site"`
}

// PartList are the tickets that are part of one.
type PartList struct {
	Parts []PartView `json:"parts"`
}

type answerPartsInput struct {
	api.ByID
	Body struct {
		Text    string `json:"text" doc:"what the callers are told"`
		Resolve string `json:"resolve,omitempty" doc:"the resolution code that they are resolved with; left out, they stay open"`
		Itself  bool   `json:"itself,omitempty" doc:"the ticket too whose parts they are"`
		Dry     bool   `json:"dry,omitempty" doc:"tells what would happen, and changes nothing"`
	}
}

func (s routes) registerParts(router huma.API) {
	api.Handle(router, http.MethodGet, "/tickets/{id}/parts", "list-parts", "The tickets that are part of one", s.listParts)
	api.Handle(router, http.MethodPost, "/tickets/{id}/parts/answer", "answer-parts",
		"Write to the callers of all open parts of a ticket in one step, and resolve them; undo-changes takes it back", s.answerParts)
}

func (s routes) listParts(ctx context.Context, in *api.ByID) (*api.Body[PartList], error) {
	v, state, err := s.LoadRecord(ctx, "api.listParts", in.ID)
	if err != nil {
		return nil, err
	}
	parts, err := ticketservice.Parts(v.Desk, state)
	if err != nil {
		return nil, err
	}
	list := PartList{Parts: []PartView{}}
	for _, part := range parts {
		view := PartView{LinkedView: v.LinkedView(part.ID), Caller: callerOf(v, part), Place: part.Shown(ticket.FieldLocation).AsText()}
		if view.Place == "" {
			view.Place = part.Space.Site()
		}
		list.Parts = append(list.Parts, view)
	}
	return api.Respond(list, nil)
}

func (s routes) answerParts(ctx context.Context, in *answerPartsInput) (*api.Body[api.ManyChanged], error) {
	v, state, err := s.LoadRecord(ctx, "api.answerParts", in.ID)
	if err != nil {
		return nil, err
	}
	said := ticketservice.PartsAnswer{Text: in.Body.Text, Resolve: in.Body.Resolve, Itself: in.Body.Itself}
	result, err := ticketservice.AnswerParts(ctx, v.Desk, v.Actor, state.ID, said, in.Body.Dry)
	if err != nil {
		return nil, err
	}
	return api.Respond(v.BulkResult(result), nil)
}
