package httpapi

import (
	"context"

	assetservice "holdfast/backend/itsm/asset/service"
	ticketservice "holdfast/backend/itsm/ticket/service"
	"holdfast/backend/site"
	"holdfast/backend/site/phone"
)

// PhoneBookingInput is the input of the action "book-part", whose record is the visit.
type PhoneBookingInput struct {
	Supply string `json:"supply" format:"uuid"`
	Used   int64  `json:"used" minimum:"-1000000" maximum:"1000000" doc:"the pieces taken from stock; negative for a return"`
}

// bookPartFromPhone changes a consumable's stock and the visit's parts together.
func bookPartFromPhone(ctx context.Context, v *site.Services, action phone.Action, in *PhoneBookingInput) error {
	usedFor, err := ticketservice.LoadVisit(ctx, v, action.Record)
	if err != nil {
		return err
	}
	return assetservice.BookPart(ctx, v.NewReadContext(), usedFor, in.Supply, in.Used)
}

func linkAssetFromPhone(
	ctx context.Context, v *site.Services, action phone.Action, in *assetservice.PhoneAssetLinkInput,
) error {
	job, err := ticketservice.LoadJob(ctx, v, action.Record.String())
	if err != nil {
		return err
	}
	return assetservice.LinkScannedAsset(ctx, v, job, in)
}
