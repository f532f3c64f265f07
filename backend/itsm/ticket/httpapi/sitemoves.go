package httpapi

import (
	"context"
	"net/http"

	"holdfast/backend/engine/record"
	integrationservice "holdfast/backend/itsm/integration/service"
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
	state, err := ticketservice.MoveToSyncedSite(ctx, r.Services, state.ID, in.Site)
	if err != nil {
		return ticketservice.TicketView{}, err
	}
	return integrationservice.BuildTicketView(ctx, r.Services, state)
}
