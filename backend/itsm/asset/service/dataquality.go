package service

import (
	"cmp"
	"context"
	"slices"
	"time"

	"holdfast/backend/core/clock"
	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/query"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/workflow"
	"holdfast/backend/itsm/asset"
	"holdfast/backend/site"
)

// DataQualityIssue is an asset whose data is inconsistent.
type DataQualityIssue struct {
	What     string              `json:"what" enum:"duplicate,left,retired,warranty" doc:"left: its user has left; retired: it was seen after retirement; warranty: it ended before the purchase"`
	Asset    CountedAsset        `json:"asset"`
	Other    *site.RecordSummary `json:"other" doc:"for duplicate: the older asset with the same tag or serial number; for left: the user"`
	Bought   *time.Time          `json:"bought,omitempty" doc:"warranty: the day of the purchase"`
	Warranty *time.Time          `json:"warranty,omitempty" doc:"warranty: its last day"`
}

// findDuplicates returns the assets with the same tag or serial number as an older one, at any site.
func findDuplicates(v *site.Services) []DataQualityIssue {
	var found []DataQualityIssue
	known := map[record.ID]bool{}
	table := v.Tables.For(asset.Asset)
	for _, ids := range append(table.Duplicates(asset.FieldSerial), table.Duplicates(asset.FieldTag)...) {
		oldest := slices.MinFunc(ids, v.CompareCreated)
		for _, id := range ids {
			if id != oldest && !known[id] {
				known[id] = true
				other := v.RecordSummary(oldest)
				found = append(found, DataQualityIssue{What: "duplicate", Asset: countedAssetView(v, id, nil), Other: &other})
			}
		}
	}
	return found
}

// findAssignedToLeavers returns the assets whose user is inactive or archived, in any open or paused status, such as in use or in repair.
func findAssignedToLeavers(v *site.Services) []DataQualityIssue {
	var found []DataQualityIssue
	left := v.Tables.For(identity.Person).Matching(map[string][]string{identity.FieldActive: {query.No}})
	for _, key := range v.Tables.For(asset.Asset).Keys(asset.FieldUser) {
		person, err := site.ParseID(key)
		if err != nil || v.HasRecord(key) {
			continue
		}
		if _, archived := v.LookupRow(person); archived {
			left = append(left, person)
		}
	}
	for _, person := range left {
		for _, id := range v.Tables.For(asset.Asset).Matching(map[string][]string{
			asset.FieldUser: {person.String()}, query.FacetPhase: {string(workflow.Open), string(workflow.Paused)},
		}) {
			who := v.RecordSummary(person)
			found = append(found, DataQualityIssue{What: "left", Asset: countedAssetView(v, id, nil), Other: &who})
		}
	}
	return found
}

// findSeenAfterRetirement returns the assets that a stock-take found, or that reported an inventory, after they were retired.
func findSeenAfterRetirement(r *site.ReadContext) []DataQualityIssue {
	var found []DataQualityIssue
	table := r.Tables.For(asset.Asset)
	rounds := slices.DeleteFunc(table.Keys(asset.FieldSeenIn), func(key string) bool { return key == query.None })
	closed := []string{string(workflow.Closed)}
	ids := table.WithDate(asset.FieldReportedAt, map[string][]string{query.FacetPhase: closed})
	if len(rounds) > 0 {
		ids = append(ids, table.Matching(map[string][]string{asset.FieldSeenIn: rounds, query.FacetPhase: closed})...)
	}
	slices.SortFunc(ids, r.CompareCreated)
	for _, id := range slices.Compact(ids) {
		state := r.Cache.Get(id)
		if state != nil && max(lastStocktakeTime(r.Services, state), state.Shown(asset.FieldReportedAt).AsInstant()) > retiredAt(state) {
			found = append(found, DataQualityIssue{What: "retired", Asset: countedAssetView(r.Services, id, nil)})
		}
	}
	return found
}

// lastStocktakeTime returns the start of the newest stock-take that found an asset.
func lastStocktakeTime(v *site.Services, state *record.State) (last clock.Stamp) {
	for _, element := range state.Fields[asset.FieldSeenIn].Elements {
		if row, listed := v.Tables.Row(element.Value.AsRef()); listed {
			last = max(last, row.Created)
		}
	}
	return last
}

// retiredAt returns when an asset's status was last set, which for a retired asset is its retirement. It returns 0 without a status.
func retiredAt(state *record.State) clock.Stamp {
	values := state.Fields[asset.FieldStatus].Values
	if len(values) == 0 {
		return 0
	}
	return values[0].When()
}

// DataQualityIssues lists the assets whose data needs correcting.
type DataQualityIssues struct {
	Total int                `json:"total"`
	Found []DataQualityIssue `json:"found" doc:"the first issues"`

	Impossible []site.ImpossibleValue `json:"impossible" doc:"the first values that cannot be true, in records of any kind; total counts all"`
}

// maxIssuesShown limits the issues in a response.
const maxIssuesShown = 200

// ListDataQualityIssues finds assets that are duplicates, are assigned to leavers, were seen after retirement, or have a warranty that
// ends before their purchase, and impossible values of any kind. It counts all and lists up to maxIssuesShown.
func ListDataQualityIssues(_ context.Context, r *site.ReadContext) (DataQualityIssues, error) {
	found := slices.Concat(findDuplicates(r.Services), findAssignedToLeavers(r.Services), findSeenAfterRetirement(r))
	table := r.Tables.For(asset.Asset)
	for _, id := range table.DatesOutOfOrder(asset.FieldWarrantyUntil, asset.FieldPurchasedAt) {
		row, _ := table.Row(id)
		bought, warranty := table.Date(&row, asset.FieldPurchasedAt).Time(), table.Date(&row, asset.FieldWarrantyUntil).Time()
		found = append(
			found,
			DataQualityIssue{
				What: "warranty", Asset: countedAssetView(r.Services, id, nil), Bought: &bought, Warranty: &warranty,
			},
		)
	}
	slices.SortStableFunc(found, func(a, b DataQualityIssue) int {
		return cmp.Or(cmp.Compare(a.What, b.What), r.CompareNames(a.Asset.Title, b.Asset.Title), cmp.Compare(a.Asset.ID, b.Asset.ID))
	})
	impossible := slices.DeleteFunc(site.ListImpossibleValues(r), func(value site.ImpossibleValue) bool {
		return value.Field == asset.FieldWarrantyUntil // it is listed above, with a fix
	})
	return DataQualityIssues{
		Total: len(found) + len(impossible), Found: append([]DataQualityIssue{}, found[:min(len(found), maxIssuesShown)]...),
		Impossible: append([]site.ImpossibleValue{}, impossible[:min(len(impossible), maxIssuesShown)]...),
	}, nil
}

// MergeAsset is site.MergeRecords for assets only.
func MergeAsset(ctx context.Context, r *site.ReadContext, duplicate *record.State, into, language string) (site.RecordView, error) {
	if duplicate.Kind != asset.Asset {
		message := i18n.T("asset.mergeNeedsTwo", "Choose two existing assets to merge.")
		return site.RecordView{}, fault.New(fault.Invalid, "api.mergeAsset", message)
	}
	return site.MergeRecords(ctx, r, duplicate, site.MergeRequest{Into: into}, language)
}
