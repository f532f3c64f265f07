package httpapi

import (
	"context"
	"net/http"
	"slices"

	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	ticketservice "holdfast/backend/itsm/ticket/service"
	"holdfast/backend/web"
)

// MoveTargets lists the sites to which this device can move tickets.
type MoveTargets struct {
	Places []ticketservice.MoveTarget `json:"places"`
}

type moveInput struct {
	web.ByID
	Body struct {
		Site string `json:"site" minLength:"1" maxLength:"32" doc:"the code of the site"`
	}
}

// registerSiteMoves adds the routes that list the sites to which this device may move tickets, and move one.
func (s routes) registerSiteMoves(router *web.Router) {
	web.Handle(router, http.MethodGet, "/places", "list-places", "List the sites to which this device may move tickets", s.listMoveTargets)
	web.Handle(
		router, http.MethodPost, "/tickets/{id}/move", "move-ticket",
		"Move a ticket to another site; later replies and notes are forwarded to it", s.moveTicket,
	)
}

// listMoveTargets returns the sites to which this device may move tickets.
func (s routes) listMoveTargets(ctx context.Context, _ *web.None) (*web.Body[MoveTargets], error) {
	v, err := s.Services(ctx, "api.places")
	if err != nil {
		return nil, err
	}
	targets, err := ticketservice.BuildMoveTargets(v)
	return web.Respond(MoveTargets{targets}, err)
}

// moveTicket moves a ticket to another site. It fails with fault.Forbidden unless that site is among this device's BuildMoveTargets.
func (s routes) moveTicket(ctx context.Context, in *moveInput) (*web.Body[ticketservice.TicketView], error) {
	const op = "api.moveTicket"
	v, state, err := s.LoadRecord(ctx, op, in.ID)
	if err != nil {
		return nil, err
	}
	targets, err := ticketservice.BuildMoveTargets(v)
	if err != nil {
		return nil, err
	}
	if !slices.ContainsFunc(targets, func(p ticketservice.MoveTarget) bool { return p.Code == in.Body.Site }) {
		return nil, fault.New(
			fault.Forbidden,
			op,
			i18n.T(
				"ticket.moveSiteNotSynced",
				"This device does not sync the site {{.site}}, so it cannot move tickets there. Ask an administrator to add the site to this device.",
				"site", in.Body.Site,
			),
		)
	}
	if state, err = ticketservice.MoveTicket(ctx, v.Desk, v.Actor, state.ID, in.Body.Site); err != nil {
		return nil, err
	}
	return web.Respond(BuildTicketView(ctx, v, state))
}
