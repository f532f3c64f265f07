package httpapi

import (
	"context"
	"net/http"

	"holdfast/backend/itsm/ticket"
	ticketservice "holdfast/backend/itsm/ticket/service"
	"holdfast/backend/site"
	"holdfast/backend/web"
)

// ChildTicket is a ticket that is part of another, such as one report of a major incident.
type ChildTicket struct {
	site.RecordSummary
	Caller string `json:"caller,omitempty"`
	Place  string `json:"place,omitempty" doc:"the ticket's location, or else its site"`
}

// ChildTickets lists the children of a ticket.
type ChildTickets struct {
	Parts []ChildTicket `json:"parts"`
}

type replyToChildrenInput struct {
	web.ByID
	Body struct {
		Text    string `json:"text" doc:"the reply to the requesters"`
		Resolve string `json:"resolve,omitempty" doc:"a resolution code with which to resolve them; if omitted, they stay open"`
		Itself  bool   `json:"itself,omitempty" doc:"include the parent ticket"`
		Dry     bool   `json:"dry,omitempty" doc:"report what would happen, and change nothing"`
	}
}

// registerChildTickets adds the routes that list a ticket's child tickets, and reply to or resolve all of them at once.
func (s routes) registerChildTickets(router *web.Router) {
	web.Handle(router, http.MethodGet, "/tickets/{id}/parts", "list-parts", "List a ticket's child tickets", s.listChildTickets)
	web.Handle(router, http.MethodPost, "/tickets/{id}/parts/answer", "answer-parts",
		"Reply to the requesters of all open child tickets, and optionally resolve the tickets; undo-changes reverts it", s.replyToChildren)
}

// listChildTickets returns a ticket's children with their requesters and locations.
func (s routes) listChildTickets(ctx context.Context, in *web.ByID) (*web.Body[ChildTickets], error) {
	v, state, err := s.LoadRecord(ctx, "api.listParts", in.ID)
	if err != nil {
		return nil, err
	}
	children, err := ticketservice.ChildTickets(v.Desk, state)
	if err != nil {
		return nil, err
	}
	list := ChildTickets{Parts: []ChildTicket{}}
	for _, child := range children {
		view := ChildTicket{
			RecordSummary: v.RecordSummary(child.ID), Caller: site.RequesterName(v, child),
			Place: child.Shown(ticket.FieldLocation).AsText(),
		}
		if view.Place == "" {
			view.Place = child.Space.Site()
		}
		list.Parts = append(list.Parts, view)
	}
	return web.Respond(list, nil)
}

// replyToChildren sends one reply on all open child tickets, and optionally on the parent, and resolves them if a resolution code is
// given. A dry run only reports the result.
func (s routes) replyToChildren(ctx context.Context, in *replyToChildrenInput) (*web.Body[site.BulkEditResult], error) {
	v, state, err := s.LoadRecord(ctx, "api.answerParts", in.ID)
	if err != nil {
		return nil, err
	}
	reply := ticketservice.ChildReply{Text: in.Body.Text, Resolve: in.Body.Resolve, IncludeParent: in.Body.Itself}
	result, err := ticketservice.ReplyToChildren(ctx, v.Desk, v.Actor, state.ID, reply, in.Body.Dry)
	if err != nil {
		return nil, err
	}
	return web.Respond(v.BulkResult(result), nil)
}
