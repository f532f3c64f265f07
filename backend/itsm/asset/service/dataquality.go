package service

import (
	"cmp"
	"context"
	"slices"
	"time"

	"holdfast/backend/core/clock"
	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/core/limit"
	"holdfast/backend/desk"
	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/link"
	"holdfast/backend/engine/query"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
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

// unmergedFields are not copied by a merge, because they describe the record itself or are merged separately.
var unmergedFields = []string{
	record.FieldLinks, record.FieldFormerNumbers, trait.FieldSource, trait.FieldSourceNumber, trait.FieldMentioned, asset.FieldReason,
	asset.FieldReportedAt,
}

// mergeMutations returns the mutations that clear the duplicate's unique values, and those that fill the survivor's empty fields and add
// the set members that it lacks. It skips unmergedFields, lists such as notes, and references to the survivor itself.
func mergeMutations(v *site.Services, duplicate, survivor *record.State) (clearDuplicate, fillSurvivor []record.Mutation) {
	kind, _ := v.Kinds.Kind(asset.Asset)
	for _, field := range kind.Fields {
		if slices.Contains(unmergedFields, field.Name) {
			continue
		}
		for _, element := range duplicate.Fields[field.Name].Elements {
			if !slices.ContainsFunc(survivor.Fields[field.Name].Elements, func(own record.Element) bool {
				return own.Value.Equal(element.Value)
			}) {
				fillSurvivor = append(fillSurvivor, record.Mutation{Op: record.OpAdd, Field: field.Name, Value: element.Value})
			}
		}
		value := duplicate.Shown(field.Name)
		if len(value) == 0 || value.AsRef() == survivor.ID {
			continue
		}
		if field.Rule == record.RuleUnique {
			clearDuplicate = append(clearDuplicate, record.Mutation{Op: record.OpSet, Field: field.Name})
		}
		switch {
		case len(survivor.Shown(field.Name)) > 0:
		case field.Rule == record.RuleText:
			fillSurvivor = append(fillSurvivor, record.Mutation{Op: record.OpText, Field: field.Name, Value: value})
		case field.Rule == record.RuleRegister, field.Rule == record.RuleUnique:
			fillSurvivor = append(fillSurvivor, record.Mutation{Op: record.OpSet, Field: field.Name, Value: value})
		}
	}
	return clearDuplicate, fillSurvivor
}

// assetIdentifiers joins an asset's number, name, tag and serial number, so that a search for any of them finds the merge note.
func assetIdentifiers(v *site.Services, state *record.State) string {
	return site.JoinNonEmpty(
		" · ", v.NumberOf(state), state.Shown(asset.FieldName).AsText(), state.Shown(asset.FieldTag).AsText(),
		state.Shown(asset.FieldSerial).AsText(),
	)
}

// DataQualityIssues lists the assets whose data needs correcting.
type DataQualityIssues struct {
	Total int                `json:"total"`
	Found []DataQualityIssue `json:"found" doc:"the first issues"`
}

// maxIssuesShown limits the issues in a response.
const maxIssuesShown = 200

// ListDataQualityIssues finds assets that are duplicates, are assigned to leavers, were seen after retirement, or have a warranty that
// ends before their purchase. It counts all and lists up to maxIssuesShown.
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
		return cmp.Or(cmp.Compare(a.What, b.What), cmp.Compare(a.Asset.Title, b.Asset.Title), cmp.Compare(a.Asset.ID, b.Asset.ID))
	})
	return DataQualityIssues{Total: len(found), Found: append([]DataQualityIssue{}, found[:min(len(found), maxIssuesShown)]...)}, nil
}

// MergeAsset merges a duplicate asset into another. The survivor gets the duplicate's links, the values that it lacks and a note; the
// duplicate loses its unique values and is archived.
func MergeAsset(
	ctx context.Context, r *site.ReadContext, duplicate *record.State, into, language string,
) (none site.RecordView, err error) {
	survivor, err := r.FindAny(ctx, into)
	if err != nil {
		return none, err
	}
	if duplicate.Kind != asset.Asset || survivor.Kind != asset.Asset || duplicate.ID == survivor.ID || duplicate.Archived ||
		survivor.Archived {
		return none, fault.New(fault.Invalid, "api.mergeAsset", i18n.T("asset.mergeNeedsTwo", "Choose two existing assets to merge."))
	}
	links, err := r.Desk.Links(duplicate)
	if err != nil {
		return none, err
	}
	free, fill := mergeMutations(r.Services, duplicate, survivor)
	localizer := site.Localizer{Locale: i18n.For(language)}
	note := localizer.Text(i18n.T("asset.mergeNote", "Merged with a duplicate record of this asset")) + ": " +
		assetIdentifiers(r.Services, duplicate)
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
		if _, err := r.Desk.Link(ctx, r.Actor, survivor.ID, other.As, other.To); err != nil {
			return none, err
		}
	}
	if err := r.EditAtomically(ctx, intents); err != nil {
		return none, err
	}
	return r.RecordResponse(r.Store.View(survivor.ID))
}
