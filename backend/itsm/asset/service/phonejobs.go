package service

import (
	"cmp"
	"context"
	"slices"

	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/desk"
	"holdfast/backend/engine/link"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/sitemove"
	"holdfast/backend/engine/succession"
	"holdfast/backend/itsm/asset"
	"holdfast/backend/itsm/ticket/visit"
	"holdfast/backend/site"
)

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
	_, err = BookSupply(ctx, r, from, -used, usedFor.ID.String())
	return err
}

// PhoneAssetLinkInput is the input of the action "link-asset", whose record is the job.
type PhoneAssetLinkInput struct {
	Code  string `json:"code" minLength:"1" doc:"as scanned or typed"`
	Asset string `json:"asset,omitempty" doc:"the asset that the phone showed for the code"`
}

// findScannedAsset returns the asset that a phone showed for a code, or else the one that has the code now, or the zero id. The one that
// was shown may have been archived or merged into another, or may have been an unsent registration of a label that the node knew.
func findScannedAsset(v *site.Services, shown, code string) record.ID {
	for _, key := range []string{shown, code} {
		if key == "" {
			continue
		}
		if found := findAssetByCode(v, key); found != (record.ID{}) {
			return found
		}
		if id, err := site.ParseID(key); err == nil && key == shown && isMerelyArchived(v.Desk.Records().Get(id)) {
			return id
		}
	}
	return record.ID{}
}

// isMerelyArchived reports whether a record is an archived asset that has not been merged or moved. A placeholder is none.
func isMerelyArchived(state *record.State) bool {
	return state != nil && state.Kind == asset.Asset && state.Archived && !state.IsPlaceholder() &&
		succession.MergedInto(state) == record.ID{} && sitemove.MovedTo(state) == ""
}

// LinkScannedAsset links an asset to a job, unless the two are already linked in any way.
func LinkScannedAsset(ctx context.Context, v *site.Services, job *record.State, in *PhoneAssetLinkInput) error {
	found := findScannedAsset(v, in.Asset, in.Code)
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
