package httpapi

import (
	"cmp"
	"context"
	"slices"

	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/desk"
	"holdfast/backend/engine/link"
	"holdfast/backend/engine/record"
	"holdfast/backend/itsm/asset"
	assetservice "holdfast/backend/itsm/asset/service"
	ticketservice "holdfast/backend/itsm/ticket/service"
	"holdfast/backend/itsm/ticket/visit"
	"holdfast/backend/site"
	"holdfast/backend/web"
)

const phoneSuppliesMax = 2000

// registerPhoneJobs adds what a phone needs from the asset area during a visit: consumables, and linking a scanned asset.
func (s routes) registerPhoneJobs(router *web.Router) {
	web.HandlePhoneData(router, "parts", "Get the consumables that can be used on a visit", s.phoneParts)
	web.HandlePhoneAction(router, "book-part", "Take a visit's part from stock, or return it", s.bookPartFromPhone)
	web.HandlePhoneAction(router, "link-asset", "Link a scanned asset to a job", s.linkAssetFromPhone)
}

// PhoneParts lists the consumables for a phone.
type PhoneParts struct {
	Supplies []assetservice.SupplyView `json:"supplies"`
	Omitted  int                       `json:"omitted" doc:"the number of consumables beyond the limit"`
}

// phoneParts builds the dataset "parts". It is empty for a person who may not record visits.
func (s routes) phoneParts(ctx context.Context, v *site.Services) (PhoneParts, error) {
	rights, err := v.Desk.RightsIn(v.Actor.Person, visit.Visit)
	if err != nil || !rights.Edit {
		return PhoneParts{Supplies: []assetservice.SupplyView{}}, err
	}
	list, err := s.listSupplies(ctx, nil)
	if err != nil {
		return PhoneParts{}, err
	}
	all := list.Body.Supplies
	kept := min(len(all), phoneSuppliesMax)
	return PhoneParts{Supplies: all[:kept], Omitted: len(all) - kept}, nil
}

// PhoneBookingInput is the input of the action "book-part", whose record is the visit.
type PhoneBookingInput struct {
	Supply string `json:"supply" format:"uuid"`
	Used   int64  `json:"used" minimum:"-1000000" maximum:"1000000" doc:"the pieces taken from stock; negative for a return"`
}

// bookPartFromPhone changes a consumable's stock and the visit's parts together.
func (s routes) bookPartFromPhone(ctx context.Context, v *site.Services, action site.PhoneAction, in *PhoneBookingInput) error {
	const op = "api.bookPartFromPhone"
	usedFor, err := ticketservice.LoadVisit(ctx, v, action.Record)
	if err != nil {
		return err
	}
	_, from, err := s.LoadRecord(ctx, op, in.Supply)
	if err != nil {
		return err
	}
	movement, err := assetservice.StockIntent(from, -in.Used)
	if err != nil {
		return err
	}
	if in.Used < 0 && !assetservice.HoldsBookedPieces(usedFor, from, -in.Used) {
		return fault.New(fault.Invalid, op, i18n.T(
			"asset.partNotOnVisit", "The visit no longer lists these parts, so they were not returned to stock. Check its parts.",
		))
	}
	usage, err := assetservice.UsageIntent(v, usedFor, from, in.Used)
	if err != nil {
		return err
	}
	return assetservice.SaveMovement(ctx, v.NewReadContext(), []desk.Intent{usage, movement}, nil)
}

// PhoneAssetLinkInput is the input of the action "link-asset", whose record is the job.
type PhoneAssetLinkInput struct {
	Code  string `json:"code" minLength:"1" doc:"as scanned or typed"`
	Asset string `json:"asset,omitempty" doc:"the asset that the phone showed for the code"`
}

// linkAssetFromPhone links an asset to a job, unless the two are already linked in any way.
func (s routes) linkAssetFromPhone(ctx context.Context, v *site.Services, action site.PhoneAction, in *PhoneAssetLinkInput) error {
	job, err := ticketservice.LoadJob(ctx, v, action.Record.String())
	if err != nil {
		return err
	}
	found := assetservice.FindAssetByCode(v, cmp.Or(in.Asset, in.Code))
	if found == (record.ID{}) && in.Asset != "" { // it may have been merged into another asset
		found = assetservice.FindAssetByCode(v, in.Code)
	}
	if found == (record.ID{}) {
		return fault.New(fault.NotFound, "api.linkAssetFromPhone", i18n.T(
			"asset.noAssetForLabel", "No asset has the code “{{.code}}”. Check the label, or create the asset on a desktop and try again.",
			"code", in.Code,
		))
	}
	links, err := v.Desk.Links(job)
	if err != nil || slices.ContainsFunc(links, func(l desk.Linked) bool { return l.To == found }) {
		return err
	}
	jobKind, _ := v.Kinds.Kind(job.Kind)
	assetKind, _ := v.Kinds.Kind(asset.Asset)
	_, err = v.Desk.Link(ctx, v.Actor, job.ID, link.DefaultType(jobKind, assetKind), found)
	return err
}
