package httpapi

import (
	"context"

	"holdfast/backend/engine/record"
	mailservice "holdfast/backend/itsm/mail/service"
	relocation "holdfast/backend/itsm/relocation/service"
	ticketservice "holdfast/backend/itsm/ticket/service"
	"holdfast/backend/site"
)

// MoveTargets lists the sites to which this device can move tickets.
type MoveTargets struct {
	Places []relocation.MoveTarget `json:"places"`
}

type MoveInputBody struct {
	Site string `json:"site" minLength:"1" maxLength:"32" doc:"the code of the site"`
}

// listMoveTargets returns the sites to which this device may move tickets.
func listMoveTargets(_ context.Context, r *site.ReadContext) (MoveTargets, error) {
	targets, err := relocation.BuildMoveTargets(r.Services)
	return MoveTargets{targets}, err
}

func moveTicket(ctx context.Context, r *site.ReadContext, state *record.State, in *MoveInputBody) (ticketservice.TicketView, error) {
	state, err := relocation.MoveToSyncedSite(ctx, r.Services, state.ID, in.Site)
	if err != nil {
		return ticketservice.TicketView{}, err
	}
	return mailservice.BuildTicketView(ctx, r.Services, state)
}
