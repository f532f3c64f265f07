package service

import (
	"cmp"
	"context"
	"maps"
	"slices"
	"strings"
	"time"

	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/desk"
	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/query"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/engine/workflow"
	"holdfast/backend/itsm/asset"
	"holdfast/backend/itsm/asset/stocktake"
	"holdfast/backend/itsm/branch"
	"holdfast/backend/site"
)

// RoundView is one person's part of a stock-take.
type RoundView struct {
	ID    string    `json:"id"`
	By    *site.Ref `json:"by"`
	Begun time.Time `json:"begun"`
	Open  bool      `json:"open"`
	Seen  int       `json:"seen" doc:"the number of devices found"`
}

// CountedAsset is an asset in a stock-take.
type CountedAsset struct {
	site.RecordSummary
	Tag      string   `json:"tag"`
	Site     string   `json:"site,omitempty" doc:"the code of its site"`
	Location string   `json:"location" doc:"the expected location"`
	User     string   `json:"user"`
	By       []string `json:"by" doc:"the people who recorded the asset as seen"`
	Pending  bool     `json:"pending" doc:"it has edits that are not synced yet"`
}

// CountedAssets holds the total and the first assets for one outcome.
type CountedAssets struct {
	Total  int            `json:"total"`
	Assets []CountedAsset `json:"assets"`
}

// UnknownCode is a scanned code that matches no asset on this device.
type UnknownCode struct {
	Code  string `json:"code"`
	Round string `json:"round" doc:"the record that holds it in unknown_codes"`
	By    string `json:"by"`
}

// Stocktake combines all rounds at a location, listing each asset once.
type Stocktake struct {
	Site      string        `json:"site" doc:"the code of its site"`
	Place     string        `json:"place"`
	Rounds    []RoundView   `json:"rounds" doc:"earliest first"`
	Expected  int           `json:"expected" doc:"the devices expected at this location"`
	Found     CountedAssets `json:"found" doc:"seen at their recorded location"`
	Missing   CountedAssets `json:"missing" doc:"expected but not seen"`
	Lent      CountedAssets `json:"lent" doc:"expected and not seen, but on loan"`
	Elsewhere CountedAssets `json:"elsewhere" doc:"seen, but recorded at another location or none"`
	Retired   CountedAssets `json:"retired" doc:"seen, although they are retired or disposed of"`
	Unknown   []UnknownCode `json:"unknown"`

	Finished  *site.FinishedView `json:"finished,omitempty" doc:"present once it is completed"`
	LastRound string             `json:"lastRound,omitempty" doc:"the round that completed it, and by which it is reopened"`
	LateScans int                `json:"lateScans,omitempty" doc:"the assets that were scanned after the completion, and do not count"`
}

// ScanResult is the result of one scan.
type ScanResult struct {
	Outcome string        `json:"outcome" enum:"found,elsewhere,retired,unknown"`
	Again   bool          `json:"again" doc:"it was already seen in this stocktake"`
	Code    string        `json:"code"`
	Asset   *CountedAsset `json:"asset" doc:"null where it is unknown"`
	Round   string        `json:"round" doc:"the round in which it was recorded"`
}

// stocktakeTally combines the rounds of one stock-take.
type stocktakeTally struct {
	*site.Services
	site, place    string
	locations      branch.Locations
	rounds         []*record.State
	isComplete     bool
	counterByRound map[record.ID]string // the name of the person counting, by round
	unknown        []UnknownCode
	found          map[record.ID][]record.ID // the rounds that scanned an asset before it was known on this device
}

// LoadTally loads a round, which is one person's count at a location, together with the other rounds of the same stock-take. It fails
// with fault.Invalid for any other kind of record.
func LoadTally(v *site.Services, round *record.State) (*stocktakeTally, error) {
	if round.Kind != stocktake.Round {
		return nil, fault.New(fault.Invalid, "api.stocktake", i18n.T("asset.notAStocktake", "This record is not a stocktake."))
	}
	records := v.Desk.Records()
	candidates := records.OfKind(stocktake.Round, v.Tables.For(stocktake.Round).FindByName(func(place string) bool {
		return stocktake.IsSamePlace(place, round.Text(stocktake.FieldLocation))
	}))
	return newTally(v, round, candidates), records.Err()
}

// newTally combines a round with those of the candidates that belong to the same stock-take.
func newTally(v *site.Services, round *record.State, candidates []*record.State) *stocktakeTally {
	c := &stocktakeTally{
		Services: v, place: round.Shown(stocktake.FieldLocation).AsText(), counterByRound: map[record.ID]string{},
		found: map[record.ID][]record.ID{}, site: round.Space.Site(), locations: LocationsAt(v.Desk.Records(), round.Space.Site()),
	}
	states := map[record.ID]*record.State{round.ID: round}
	roundInfos := []stocktake.RoundInfo{stocktake.RoundInfoOf(round)}
	for _, state := range candidates {
		if state.ID != round.ID {
			states[state.ID], roundInfos = state, append(roundInfos, stocktake.RoundInfoOf(state))
		}
	}
	group := stocktake.RelatedRounds(round.ID, roundInfos)
	c.isComplete = stocktake.IsComplete(group)
	for _, info := range group {
		state := states[info.ID]
		c.rounds = append(c.rounds, state)
		c.counterByRound[info.ID] = v.Ref(state.Created.Author).TitleOrEmpty()
		c.resolveUnknownCodes(state)
	}
	return c
}

// resolveUnknownCodes looks up a round's unknown codes again, since the assets may have synced from another device in the meantime. It
// adds each code to t.found or t.unknown and saves nothing.
func (t *stocktakeTally) resolveUnknownCodes(round *record.State) {
	for _, element := range round.Fields[stocktake.FieldUnknownCodes].Elements {
		code := element.Value.AsText()
		if id := findAssetByCode(t.Services, code); id != (record.ID{}) {
			t.found[id] = append(t.found[id], round.ID)
		} else if !slices.ContainsFunc(t.unknown, func(other UnknownCode) bool { return strings.EqualFold(other.Code, code) }) {
			t.unknown = append(t.unknown, UnknownCode{Code: code, Round: round.ID.String(), By: t.counterByRound[round.ID]})
		}
	}
}

// findAssetByCode returns the asset with a scanned code, or the zero id. It tries the code as a record id, and then each of its possible
// spellings as a tag, a serial number and a record number, ignoring case if necessary. Among several matches, it prefers assets that are
// not retired.
func findAssetByCode(v *site.Services, code string) record.ID {
	table := v.Tables.For(asset.Asset)
	if id, err := site.ParseID(code); err == nil { // labels of assets without a number carry the id
		if _, listed := table.Row(id); listed {
			return id
		}
	}
	for _, spelling := range stocktake.CodeCandidates(code) {
		for _, field := range []string{asset.FieldTag, asset.FieldSerial} {
			found := table.Matching(map[string][]string{field: {spelling}})
			if len(found) == 0 {
				same := slices.DeleteFunc(table.Keys(field), func(key string) bool { return !strings.EqualFold(key, spelling) })
				if len(same) > 0 {
					found = table.Matching(map[string][]string{field: same})
				}
			}
			if len(found) > 0 {
				return slices.MinFunc(found, func(a, b record.ID) int {
					return cmp.Or(cmp.Compare(retiredRank(v, a), retiredRank(v, b)), slices.Compare(a[:], b[:]))
				})
			}
		}
		if row, there := v.RowByNumber(strings.ToUpper(spelling)); there && row.Kind == asset.Asset {
			return row.ID
		}
	}
	return findAssetByFormerCode(v.NewReadContext(), code)
}

// retiredRank returns 1 for a retired or disposed asset and 0 otherwise, for sorting.
func retiredRank(v *site.Services, id record.ID) int {
	if v.RecordSummary(id).StatusPhase == string(workflow.Closed) {
		return 1
	}
	return 0
}

// seenAssets returns every asset that anybody counted in this stock-take, with the rounds that saw it.
func (t *stocktakeTally) seenAssets() map[record.ID][]record.ID {
	seen := maps.Clone(t.found)
	for _, round := range t.rounds {
		for _, id := range t.assetsSeenIn(round.ID) {
			if !slices.Contains(seen[id], round.ID) {
				seen[id] = append(slices.Clip(seen[id]), round.ID)
			}
		}
	}
	return seen
}

// counters returns the names of the people who made some rounds, each once.
func (t *stocktakeTally) counters(rounds []record.ID) []string {
	names := []string{}
	for _, round := range rounds {
		if name := t.counterByRound[round]; !slices.Contains(names, name) {
			names = append(names, name)
		}
	}
	return names
}

// assetsSeenIn returns the assets recorded as seen in a round, which is one person's count at a location.
func (t *stocktakeTally) assetsSeenIn(round record.ID) []record.ID {
	return t.Tables.For(asset.Asset).Matching(map[string][]string{asset.FieldSeenIn: {round.String()}})
}

// LocationsAt returns the tree of locations of the site with a code.
func LocationsAt(records *desk.RecordCache, code string) branch.Locations {
	type key string
	return desk.Memoise(records, key(code), func() branch.Locations {
		return branch.NewLocations(records.Find(identity.Location, map[string][]string{query.FacetSite: {code}}))
	})
}

// covers reports whether a location at the stock-take's site lies within its place, by its name or by the tree of locations.
func (t *stocktakeTally) covers(location string) bool {
	return slices.ContainsFunc(append(t.locations.Around(location), location), func(name string) bool {
		return stocktake.IsWithin(name, t.place)
	})
}

// expectedAssets returns the assets that should be at the location: in stock or in use, but not on order or in repair.
func (t *stocktakeTally) expectedAssets() []record.ID {
	table := t.Tables.For(asset.Asset)
	places := slices.DeleteFunc(table.Keys(asset.FieldLocation), func(location string) bool { return !t.covers(location) })
	if len(places) == 0 {
		return nil
	}
	here := table.Matching(map[string][]string{
		asset.FieldLocation: places, query.FacetSite: {t.site}, query.FacetPhase: {string(workflow.Open)},
	})
	return slices.DeleteFunc(here, func(id record.ID) bool { return t.RecordSummary(id).Status == asset.Ordered })
}

// outcome classifies an asset that was seen during a stock-take: "retired" if its status is a closed one, "found" if its recorded location
// lies within the place being counted, and otherwise "elsewhere".
func (t *stocktakeTally) outcome(device *CountedAsset) string {
	switch {
	case device.StatusPhase == string(workflow.Closed):
		return groupRetired
	case t.covers(device.Location) && device.Site == t.site:
		return groupFound
	}
	return groupElsewhere
}

// countedAssetView returns an asset as a stock-take result shows it, with its tag, location and user. by names the people who saw it.
func countedAssetView(v *site.Services, id record.ID, by []string) CountedAsset {
	view := CountedAsset{RecordSummary: v.RecordSummary(id), By: append([]string{}, by...)}
	table := v.Tables.For(asset.Asset)
	row, listed := table.Row(id)
	if !listed {
		return view
	}
	view.Tag, view.Location = firstValue(table, &row, asset.FieldTag), firstValue(table, &row, asset.FieldLocation)
	view.User, view.Pending, view.Site = userName(v, table, &row), row.Pending, row.Space.Site()
	return view
}

// firstValue returns a row's value in a field, or "".
func firstValue(table *query.Table, row *query.Row, field string) string {
	if keys := table.Values(row, field); len(keys) > 0 && keys[0] != query.None {
		return keys[0]
	}
	return ""
}

// userName returns the name of an asset's user, or "".
func userName(v *site.Services, table *query.Table, row *query.Row) string {
	if user, err := site.ParseID(firstValue(table, row, asset.FieldUser)); err == nil {
		return v.Ref(user).TitleOrEmpty()
	}
	return ""
}

// isLent reports whether an asset is in use and has a date on which it is due back.
func isLent(v *site.Services, status string, id record.ID) bool {
	table := v.Tables.For(asset.Asset)
	row, listed := table.Row(id)
	return listed && status == asset.InUse && table.Date(&row, asset.FieldLentUntil) != 0
}

// isRoundOpen reports whether a round, which is one person's count at a location, has not been marked as finished.
func isRoundOpen(round *record.State) bool {
	return round.Shown(trait.FieldStatus).AsText() != stocktake.Finished
}

var InvalidScanMessage = i18n.T(
	"asset.invalidScan", "Enter a code of up to {{.max}} characters, or the ID of an asset.", "max", stocktake.MaxCodeLength,
)

// EnsureOwnRound returns the id of the actor's open round in this stock-take, and creates one if there is none. Creating fails with
// fault.Invalid if opened, the round that the request names, is finished.
func (t *stocktakeTally) EnsureOwnRound(ctx context.Context, opened *record.State) (record.ID, error) {
	for _, round := range append([]*record.State{opened}, t.rounds...) {
		if round.Created.Author == t.Actor.Person && isRoundOpen(round) && !t.isComplete {
			return round.ID, nil
		}
	}
	if !isRoundOpen(opened) || t.isComplete {
		return record.ID{}, fault.New(
			fault.Invalid, "api.scanAsset", i18n.T("asset.stocktakeFinished", "This stocktake is finished. Reopen it or start a new one."),
		)
	}
	id := stocktake.JoiningID(opened.ID, t.Actor.Person, t.Device)
	if t.Desk.Records().Get(id) != nil { // it is from before a reopening
		id = record.ID{}
	}
	begun, err := t.Desk.Create(ctx, t.Actor, desk.Creation{
		ID: id, Kind: stocktake.Round, Site: opened.Space.Site(),
		Fields: map[string]record.Value{stocktake.FieldLocation: record.Text(t.place)},
	})
	if err != nil {
		return record.ID{}, err
	}
	t.counterByRound[begun.ID] = t.Ref(t.Actor.Person).TitleOrEmpty()
	return begun.ID, nil
}

// RecordScan saves that the asset seen was found in a round or, if seen is the zero id, adds code to the round's unknown codes. It returns
// the scan's outcome, and saves nothing if the stock-take already has that asset or code.
func (t *stocktakeTally) RecordScan(ctx context.Context, round record.ID, code string, seen record.ID) (ScanResult, error) {
	scanned := ScanResult{Outcome: "unknown", Code: code, Round: round.String()}
	intent := desk.Intent{
		Record: round, Mutations: []record.Mutation{{Op: record.OpAdd, Field: stocktake.FieldUnknownCodes, Value: record.Text(code)}},
	}
	if seen == (record.ID{}) {
		scanned.Again = slices.ContainsFunc(t.unknown, func(known UnknownCode) bool { return strings.EqualFold(known.Code, code) })
	} else {
		state, err := t.Store.View(seen)
		if err != nil {
			return scanned, err
		}
		if state == nil || state.Kind != asset.Asset {
			return scanned, fault.New(
				fault.NotFound, "api.scanAsset",
				i18n.T("asset.notFound", "This asset was not found. It may belong to a site that this device does not sync."),
			)
		}
		by, was := t.seenAssets()[seen]
		if !was {
			by = []record.ID{round}
		}
		device := countedAssetView(t.Services, seen, t.counters(by))
		scanned.Asset, scanned.Again, scanned.Outcome = &device, was, t.outcome(&device)
		intent = sightingIntent(seen, round)
	}
	if scanned.Again {
		return scanned, nil
	}
	_, err := t.Desk.Edit(ctx, t.Actor, intent)
	return scanned, err
}

// sightingIntent returns the edit that records an asset as seen in a round.
func sightingIntent(seen, round record.ID) desk.Intent {
	return desk.Intent{Record: seen, Mutations: []record.Mutation{{Op: record.OpAdd, Field: asset.FieldSeenIn, Value: record.Ref(round)}}}
}
