package service

import (
	"cmp"
	"context"
	"math/big"
	"slices"
	"strings"

	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/desk"
	"holdfast/backend/engine/link"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/itsm/asset"
	"holdfast/backend/itsm/ticket/visit"
	"holdfast/backend/site"
)

// holdsBookedPieces reports whether a visit lists at least count pieces of a supply. It does not if the booking was refused, or if
// somebody has already returned them.
func holdsBookedPieces(usedFor, from *record.State, count int64) bool {
	covers := func(part visit.Part) bool {
		return strings.EqualFold(part.Name, from.Text(trait.FieldTitle)) && part.Amount.Cmp(big.NewRat(count, 1)) >= 0
	}
	parts := visit.SumParts([]visit.Report{visit.Read(usedFor)})
	return slices.Contains(usedFor.Refs(visit.FieldFromStock), from.ID) && slices.ContainsFunc(parts, covers)
}

// PhoneParts lists the consumables for a phone.
type PhoneParts struct {
	Supplies []SupplyView `json:"supplies"`
	Omitted  int          `json:"omitted" doc:"the number of consumables beyond the limit"`
}

const phoneSuppliesMax = 2000

// BuildPhoneParts builds the dataset "parts". It is empty for a person who may not record visits.
func BuildPhoneParts(ctx context.Context, v *site.Services) (PhoneParts, error) {
	rights, err := v.Desk.RightsIn(v.Actor.Person, visit.Visit)
	if err != nil || !rights.Edit {
		return PhoneParts{Supplies: []SupplyView{}}, err
	}
	list, err := ListSupplies(ctx, v.NewReadContext())
	if err != nil {
		return PhoneParts{}, err
	}
	all := list.Supplies
	kept := min(len(all), phoneSuppliesMax)
	return PhoneParts{Supplies: all[:kept], Omitted: len(all) - kept}, nil
}

// BookPart takes pieces of a consumable from stock for a visit. It returns them if used is negative and the visit still lists them.
func BookPart(ctx context.Context, r *site.ReadContext, usedFor *record.State, supplyID string, used int64) error {
	from, err := r.FindAny(ctx, supplyID)
	if err := cmp.Or(r.Cache.Err(), err); err != nil {
		return err
	}
	movement, err := stockIntent(from, -used)
	if err != nil {
		return err
	}
	if used < 0 && !holdsBookedPieces(usedFor, from, -used) {
		return fault.New(fault.Invalid, "api.bookPartFromPhone", i18n.T(
			"asset.partNotOnVisit", "The visit no longer lists these parts, so they were not returned to stock. Check its parts.",
		))
	}
	usage, err := usageIntent(r.Services, usedFor, from, used)
	if err != nil {
		return err
	}
	return saveMovement(ctx, r, []desk.Intent{usage, movement}, nil)
}

// PhoneAssetLinkInput is the input of the action "link-asset", whose record is the job.
type PhoneAssetLinkInput struct {
	Code  string `json:"code" minLength:"1" doc:"as scanned or typed"`
	Asset string `json:"asset,omitempty" doc:"the asset that the phone showed for the code"`
}

// LinkScannedAsset links an asset to a job, unless the two are already linked in any way.
func LinkScannedAsset(ctx context.Context, v *site.Services, job *record.State, in *PhoneAssetLinkInput) error {
	found := findAssetByCode(v, cmp.Or(in.Asset, in.Code))
	if found == (record.ID{}) && in.Asset != "" { // it may have been merged into another asset
		found = findAssetByCode(v, in.Code)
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
