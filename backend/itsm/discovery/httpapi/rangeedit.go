package httpapi

import (
	"cmp"
	"context"
	"slices"

	"holdfast/backend/engine/policy"
	"holdfast/backend/engine/record"
	"holdfast/backend/itsm/discovery"
	discoveryservice "holdfast/backend/itsm/discovery/service"
	"holdfast/backend/site"
	"holdfast/backend/web"
)

type saveRangeInput struct {
	web.ByID
	Body discoveryservice.SaveDiscoveryRange
}

// saveRange saves a range's settings and credentials in one edit, because new addresses make the old credentials unusable.
func saveRange(ctx context.Context, r *site.ReadContext, in *saveRangeInput) (discoveryservice.DiscoveryRange, error) {
	id, err := site.ParseID(in.ID)
	before := r.Cache.Get(id)
	if before != nil {
		_, err = r.Find(ctx, discovery.KindRange, in.ID)
	}
	s, invalid := discoveryservice.RequestedRange(r, id, &in.Body)
	outdated := r.Desk.Features().Require("api.validateInput", discoveryservice.Feature)
	if err := cmp.Or(site.CheckPermission(r.Services, policy.ConfigPublish), outdated, err, invalid); err != nil {
		return discoveryservice.DiscoveryRange{}, err
	}
	records, err := discoveryservice.RangeRecords(r, s, in.Body.Credentials)
	if err != nil {
		return discoveryservice.DiscoveryRange{}, err
	}
	edit := record.Draft{Space: record.Organisation, Author: r.Actor.Person, Action: "create"}
	for _, wanted := range records {
		drafts, err := r.Desk.UpsertDrafts(wanted)
		if err != nil {
			return discoveryservice.DiscoveryRange{}, err
		}
		for _, draft := range drafts {
			edit.Mutations = append(edit.Mutations, draft.Mutations...)
		}
	}
	if before != nil {
		edit.Action = "edit"
		for _, laptop := range before.Refs(discovery.FieldLaptops) {
			if !slices.Contains(s.Laptops, laptop) {
				edit.Mutations = append(edit.Mutations, discoveryservice.Removal(before, discovery.FieldLaptops, record.Ref(laptop)))
			}
		}
	}
	if len(edit.Mutations) > 0 {
		if err = r.Desk.CheckLocally(discoveryservice.OpSave, edit); err == nil {
			_, err = r.Desk.Store().Append(ctx, edit)
		}
	}
	return discoveryservice.RangeView(r.NewReadContext(), s), err
}
