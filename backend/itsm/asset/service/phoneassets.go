package service

import (
	"cmp"
	"maps"
	"slices"
	"time"

	"holdfast/backend/engine/query"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/workflow"
	"holdfast/backend/itsm/asset"
	ticketservice "holdfast/backend/itsm/ticket/service"
	"holdfast/backend/site"
)

// maxPhoneAssets limits the assets that a phone stores.
const maxPhoneAssets = 10_000

// PhoneAssetList holds the assets whose labels a phone recognises offline.
type PhoneAssetList struct {
	Assets   []PhoneListedAsset          `json:"assets" doc:"sorted by id"`
	Statuses map[string]PhoneAssetStatus `json:"statuses" doc:"by key"`
	Total    int                         `json:"total" doc:"counts the assets beyond the limit too"`
}

// PhoneAssetStatus describes a status once for all assets that have it.
type PhoneAssetStatus struct {
	Label string `json:"label"`
	Phase string `json:"phase"`
}

// PhoneListedAsset is what a phone shows of an asset. It comes from the list in memory; only moved and conflicting ones are read.
type PhoneListedAsset struct {
	ID        string           `json:"id"`
	Title     string           `json:"title"`
	Number    string           `json:"number"`
	Status    string           `json:"status"`
	Tag       string           `json:"tag,omitempty"`
	Serial    string           `json:"serial,omitempty"`
	Model     string           `json:"model,omitempty"`
	Location  string           `json:"location,omitempty"`
	Site      string           `json:"site,omitempty" doc:"the code of its site"`
	Around    []string         `json:"around,omitempty" doc:"the locations above its own"`
	User      string           `json:"user,omitempty"`
	UserID    string           `json:"userId,omitempty"`
	Warranty  time.Time        `json:"warranty,omitzero" doc:"the last day of the warranty"`
	Lent      bool             `json:"lent,omitempty"`
	Conflicts []site.FieldView `json:"conflicts,omitempty" doc:"the fields with a sync conflict"`
	Former    []string         `json:"formerCodes,omitempty" doc:"the codes on labels from before a move or a merge"`
}

// PhoneAssets returns the first maxPhoneAssets assets that a person may come across. sites are the codes of those that the phone carries.
func PhoneAssets(v *site.Services, sites []string) (PhoneAssetList, error) {
	r := v.NewReadContext()
	if !v.Desk.IsAgent(v.Actor.Person) {
		sites = nil
	}
	ids := assetsByRelevance(r, append(sites, v.Actor.Site))
	list := PhoneAssetList{Assets: []PhoneListedAsset{}, Statuses: map[string]PhoneAssetStatus{}, Total: len(ids)}
	table, former := v.Tables.For(asset.Asset), formerCodes(r)
	for _, id := range slices.SortedFunc(slices.Values(ids[:min(len(ids), maxPhoneAssets)]), compareIDs) {
		row, listed := table.Row(id)
		if !listed {
			continue
		}
		view := phoneListedAsset(v, table, &row)
		view.Former, view.Around = former[id], LocationsAt(r.Cache, view.Site).Around(view.Location)
		if row.Conflicts > 0 {
			view.Conflicts = conflictingFields(r, id)
		}
		list.Assets = append(list.Assets, view)
		if _, known := list.Statuses[view.Status]; !known {
			summary := v.RecordSummary(id)
			list.Statuses[view.Status] = PhoneAssetStatus{Label: summary.StatusLabel, Phase: summary.StatusPhase}
		}
	}
	return list, r.Cache.Err()
}

// assetsByRelevance returns the assets of the person's work, of their stock-takes and of some sites, in that order. The sites' retired
// assets come last.
func assetsByRelevance(r *site.ReadContext, sites []string) (ids []record.ID) {
	added := map[record.ID]bool{}
	add := func(group ...record.ID) {
		slices.SortFunc(group, compareIDs)
		for _, id := range group {
			if !added[id] {
				added[id], ids = true, append(ids, id)
			}
		}
	}
	for _, state := range ticketservice.LinkedToOpenWork(r.Cache, r.Actor.Person, asset.Asset) {
		add(state.ID)
	}
	table := r.Tables.For(asset.Asset)
	tallies, _ := openTallies(r)
	for _, tally := range tallies {
		add(slices.Collect(maps.Keys(tally.seenAssets()))...)
		add(tally.expectedAssets()...)
	}
	add(table.Matching(map[string][]string{query.FacetSite: sites, query.FacetPhase: {string(workflow.Open), string(workflow.Paused)}})...)
	add(table.Matching(map[string][]string{query.FacetSite: sites})...)
	return ids
}

func compareIDs(a, b record.ID) int { return slices.Compare(a[:], b[:]) }

// phoneListedAsset converts a row of the asset list.
func phoneListedAsset(v *site.Services, table *query.Table, row *query.Row) PhoneListedAsset {
	value := func(field string) string { return firstValue(table, row, field) }
	view := PhoneListedAsset{
		ID: row.ID.String(), Title: row.Title, Number: cmp.Or(row.Number, row.Provisional), Status: value(asset.FieldStatus),
		Tag: value(asset.FieldTag), Serial: value(asset.FieldSerial), Location: value(asset.FieldLocation), User: userName(v, table, row),
		Model: site.JoinNonEmpty(" ", value(asset.FieldManufacturer), value(asset.FieldModel)),
		Site:  row.Space.Site(), UserID: value(asset.FieldUser),
	}
	view.Lent = isLent(v, view.Status, row.ID)
	if until := table.Date(row, asset.FieldWarrantyUntil); until != 0 {
		view.Warranty = until.Time().UTC()
	}
	return view
}

// conflictingFields returns the fields of an asset that have a sync conflict.
func conflictingFields(r *site.ReadContext, id record.ID) []site.FieldView {
	state := r.Cache.Get(id)
	if state == nil {
		return nil
	}
	return slices.DeleteFunc(r.Services.RecordView(state).Fields, func(field site.FieldView) bool {
		return field.ReadOnly || len(field.Conflicts) == 0
	})
}
