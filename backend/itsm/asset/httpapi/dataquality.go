package httpapi

import (
	"cmp"
	"context"
	"net/http"
	"slices"

	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/core/limit"
	"holdfast/backend/desk"
	"holdfast/backend/engine/link"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/itsm/asset"
	assetservice "holdfast/backend/itsm/asset/service"
	"holdfast/backend/site"
	"holdfast/backend/web"
)

// DataQualityIssues lists the assets whose data needs correcting.
type DataQualityIssues struct {
	Total int                             `json:"total"`
	Found []assetservice.DataQualityIssue `json:"found" doc:"the first issues"`
}

type mergeAssetInput struct {
	web.ByID
	Language string `query:"language" default:"en" doc:"the language of the merge note, such as de"`
	Body     struct {
		Into string `json:"into" format:"uuid" doc:"the asset that is kept"`
	}
}

// registerDataQuality adds the routes that list duplicate and implausible assets, and merge two assets.
func (s routes) registerDataQuality(router *web.Router) {
	web.Handle(
		router,
		http.MethodGet,
		"/assets/untidy",
		"untidy-assets",
		"List assets that are duplicates, were seen after retirement, or belong to people who have left",
		s.listDataQualityIssues,
	)
	web.Handle(
		router,
		http.MethodPost,
		"/assets/{id}/merge",
		"merge-asset",
		"Merge two records of the same asset: fill the empty fields of the one that is kept, and archive the other with a link to it",
		s.mergeAsset,
	)
}

// maxIssuesShown limits the issues in a response.
const maxIssuesShown = 200

// listDataQualityIssues finds assets that are duplicates, are assigned to leavers, were seen after retirement, or have a warranty that
// ends before their purchase. It counts all and lists up to maxIssuesShown.
func (s routes) listDataQualityIssues(ctx context.Context, _ *web.None) (*web.Body[DataQualityIssues], error) {
	v, err := s.Services(ctx, "api.untidyAssets")
	if err != nil {
		return nil, err
	}
	found := assetservice.FindDuplicates(v)
	found = append(found, assetservice.FindAssignedToLeavers(v)...)
	again, err := assetservice.FindSeenAfterRetirement(v)
	if err != nil {
		return nil, err
	}
	found = append(found, again...)
	table := v.Tables.For(asset.Asset)
	for _, id := range table.DatesOutOfOrder(asset.FieldWarrantyUntil, asset.FieldPurchasedAt) {
		row, _ := table.Row(id)
		bought, warranty := table.Date(&row, asset.FieldPurchasedAt).Time(), table.Date(&row, asset.FieldWarrantyUntil).Time()
		found = append(
			found,
			assetservice.DataQualityIssue{
				What: "warranty", Asset: assetservice.CountedAssetView(v, id, nil), Bought: &bought, Warranty: &warranty,
			},
		)
	}
	slices.SortStableFunc(found, func(a, b assetservice.DataQualityIssue) int {
		return cmp.Or(cmp.Compare(a.What, b.What), cmp.Compare(a.Asset.Title, b.Asset.Title), cmp.Compare(a.Asset.ID, b.Asset.ID))
	})
	return web.Respond(
		DataQualityIssues{Total: len(found), Found: append([]assetservice.DataQualityIssue{}, found[:min(len(found), maxIssuesShown)]...)},
		nil,
	)
}

// mergeAsset merges a duplicate asset into another. The survivor gets the duplicate's links, the values that it lacks and a note; the
// duplicate loses its unique values and is archived.
func (s routes) mergeAsset(ctx context.Context, in *mergeAssetInput) (*web.Body[site.RecordView], error) {
	const op = "api.mergeAsset"
	v, duplicate, err := s.LoadRecord(ctx, op, in.ID)
	if err != nil {
		return nil, err
	}
	_, survivor, err := s.LoadRecord(ctx, op, in.Body.Into)
	if err != nil {
		return nil, err
	}
	if duplicate.Kind != asset.Asset || survivor.Kind != asset.Asset || duplicate.ID == survivor.ID || duplicate.Archived ||
		survivor.Archived {
		return nil, fault.New(fault.Invalid, op, i18n.T("asset.mergeNeedsTwo", "Choose two existing assets to merge."))
	}
	links, err := v.Desk.Links(duplicate)
	if err != nil {
		return nil, err
	}
	free, fill := assetservice.MergeMutations(v, duplicate, survivor)
	localizer := site.Localizer{Locale: i18n.For(in.Language)}
	note := localizer.Text(i18n.T("asset.mergeNote", "Merged with a duplicate record of this asset")) + ": " +
		assetservice.AssetIdentifiers(v, duplicate)
	fill = append(
		fill,
		record.Mutation{
			Op:    record.OpAppend,
			Field: trait.FieldNotes,
			Value: record.Named(map[string]record.Value{trait.ItemText: record.Text(note)}),
		},
	)
	var intents []desk.Intent
	for part := range slices.Chunk(fill, limit.MutationsMax/2) { // a computer may have more software entries than fit in one edit
		intents = append(intents, desk.Intent{Record: survivor.ID, Action: "note", Mutations: part})
	}
	intents = append(intents, desk.Intent{Record: duplicate.ID, Mutations: []record.Mutation{{Op: record.OpArchive}}})
	if len(free) > 0 {
		intents = append([]desk.Intent{{Record: duplicate.ID, Mutations: free}}, intents...)
	}
	for _, other := range append(links, desk.Linked{As: link.DuplicatedBy, To: duplicate.ID}) {
		if other.To == survivor.ID {
			continue
		}
		if _, err := v.Desk.Link(ctx, v.Actor, survivor.ID, other.As, other.To); err != nil {
			return nil, err
		}
	}
	if err := v.EditAtomically(ctx, intents); err != nil {
		return nil, err
	}
	if survivor, err = v.Store.View(survivor.ID); err != nil {
		return nil, err
	}
	return web.Respond(v.RecordView(survivor), nil)
}
