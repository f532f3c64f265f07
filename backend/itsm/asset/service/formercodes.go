package service

import (
	"maps"
	"slices"
	"strings"

	"holdfast/backend/desk/lineage"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/sitemove"
	"holdfast/backend/engine/succession"
	"holdfast/backend/itsm/asset"
	"holdfast/backend/itsm/asset/stocktake"
	"holdfast/backend/site"
)

// formerCodes returns, by asset, the codes on labels that were printed before it moved, or for a duplicate that was merged into it. It
// reads only the assets that have such codes.
func formerCodes(r *site.ReadContext) map[record.ID][]string {
	codes := map[record.ID][]string{}
	add := func(current, labelled *record.State) {
		if current == nil || current.Archived {
			return
		}
		printed := slices.Concat(
			codes[current.ID], labelled.Texts(record.FieldFormerNumbers), r.Tables.FormerNumbers(labelled.ID),
			succession.Discarded(labelled, asset.FieldTag), succession.Discarded(labelled, asset.FieldSerial),
			[]string{labelled.ID.String(), sitemove.FirstID(labelled).String(), labelled.Text(record.FieldNumber)},
		)
		slices.Sort(printed)
		codes[current.ID] = slices.DeleteFunc(slices.Compact(printed), func(code string) bool {
			return code == "" || code == record.Removed || code == current.ID.String() || code == current.Text(record.FieldNumber)
		})
	}
	table := r.Tables.For(asset.Asset)
	discarded := slices.DeleteFunc(table.Keys(succession.FieldDiscarded), func(key string) bool { return !strings.Contains(key, ":") })
	var relabelled []record.ID
	if len(discarded) > 0 {
		relabelled = table.Matching(map[string][]string{succession.FieldDiscarded: discarded})
	}
	for _, other := range r.Tables.Renumbered() {
		if other.Row.Kind == asset.Asset {
			relabelled = append(relabelled, other.Row.ID)
		}
	}
	for _, id := range relabelled {
		add(r.Cache.Get(id), r.Cache.Get(id))
	}
	for _, id := range r.Tables.Retired(func(kind string, hasSuccessor bool) bool { return kind == asset.Asset && hasSuccessor }) {
		kept, err := lineage.Kept(r.Cache.Reader(), r.Cache.Get(id))
		r.Cache.Fail(err)
		add(kept, r.Cache.Get(id))
	}
	return codes
}

// findAssetByFormerCode returns the asset that has a scanned code among its formerCodes, or the zero id.
func findAssetByFormerCode(r *site.ReadContext, code string) record.ID {
	codes, spellings := formerCodes(r), stocktake.CodeCandidates(code)
	isScanned := func(former string) bool {
		return slices.ContainsFunc(spellings, func(spelling string) bool { return strings.EqualFold(spelling, former) })
	}
	for _, id := range slices.SortedFunc(maps.Keys(codes), compareIDs) {
		if slices.ContainsFunc(codes[id], isScanned) {
			return id
		}
	}
	return record.ID{}
}
