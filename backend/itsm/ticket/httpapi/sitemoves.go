package httpapi

import (
	"context"
	"net/http"
	"slices"

	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/engine/record"
	ticketservice "holdfast/backend/itsm/ticket/service"
	"holdfast/backend/site"
	"holdfast/backend/web"
)

// MoveTargets lists the sites to which this device can move tickets.
type MoveTargets struct {
	Places []ticketservice.MoveTarget `json:"places"`
}

type MoveInputBody struct {
	Site string `json:"site" minLength:"1" maxLength:"32" doc:"the code of the site"`
}

// registerSiteMoves adds the routes that list the sites to which this device may move tickets, and move one.
func (s routes) registerSiteMoves(router *web.Router) {
	web.Handle(
		router, http.MethodGet, "/places", "list-places", "List the sites to which this device may move tickets",
		web.WithoutInput(s.Server, listMoveTargets),
	)
	web.Handle(
		router, http.MethodPost, "/tickets/{id}/move", "move-ticket",
		"Move a ticket to another site; later replies and notes are forwarded to it",
		web.WithRecordAndBody(s.Server, site.AnyKind, moveTicket),
	)
}

// listMoveTargets returns the sites to which this device may move tickets.
func listMoveTargets(_ context.Context, r *site.ReadContext) (MoveTargets, error) {
	targets, err := ticketservice.BuildMoveTargets(r.Services)
	return MoveTargets{targets}, err
}

func moveTicket(ctx context.Context, r *site.ReadContext, state *record.State, in *MoveInputBody) (ticketservice.TicketView, error) {
	state, err := moveToSyncedSite(ctx, r.Services, state.ID, in.Site)
	if err != nil {
		return ticketservice.TicketView{}, err
	}
	return BuildTicketView(ctx, r.Services, state)
}

// moveToSyncedSite moves a ticket to another site. It fails with fault.Forbidden unless that site is among this device's BuildMoveTargets.
func moveToSyncedSite(ctx context.Context, v *site.Services, id record.ID, code string) (*record.State, error) {
	targets, err := ticketservice.BuildMoveTargets(v)
	if err != nil {
		return nil, err
	}
	if !slices.ContainsFunc(targets, func(p ticketservice.MoveTarget) bool { return p.Code == code }) {
		return nil, fault.New(
			fault.Forbidden,
			"api.moveTicket",
			i18n.T(
				"ticket.moveSiteNotSynced",
				"This device does not sync the site {{.site}}, so it cannot move tickets there. Ask an administrator to add the site to this device.",
				"site", code,
			),
		)
	}
	return ticketservice.MoveTicket(ctx, v.Desk, v.Actor, id, code)
}
