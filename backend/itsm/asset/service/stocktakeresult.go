package service

import (
	"cmp"
	"context"
	"hash/crc32"
	"slices"
	"strconv"
	"strings"

	"holdfast/backend/core/clock"
	"holdfast/backend/desk"
	"holdfast/backend/engine/finishing"
	"holdfast/backend/engine/record"
	"holdfast/backend/itsm/asset"
	"holdfast/backend/itsm/asset/stocktake"
	"holdfast/backend/site"
)

// The groups of a stock-take's lines. They are stored.
const (
	groupFound      = "found"
	groupUnexpected = "unexpected" // found at its location, but on order or in repair
	groupElsewhere  = "elsewhere"
	groupRetired    = "retired"
	groupMissing    = "missing"
	groupLent       = "lent"
	groupRound      = "round"
	groupResolved   = "code " // followed by the checksum of a round's unknown code that had become an asset's
)

func resolvedGroup(code string) string {
	return groupResolved + strconv.FormatUint(uint64(crc32.ChecksumIEEE([]byte(strings.ToLower(code)))), 36)
}

// stocktakeLines is the result of a round: what its whole stock-take shows.
func stocktakeLines(_ context.Context, r *site.ReadContext, round *record.State) ([]finishing.Line, error) {
	tally, err := LoadTally(r.Services, round)
	if err != nil {
		return nil, err
	}
	return tally.lines(), nil
}

// lines classifies the assets as they are now, by location and name. An unseen asset that is on loan is not missing, and one with the same
// tag as a seen asset is left out as a duplicate, which the data quality list reports.
func (t *stocktakeTally) lines() (lines []finishing.Line) {
	seen, expected, tags, devices := t.seenAssets(), map[record.ID]bool{}, map[string]bool{}, map[record.ID]CountedAsset{}
	for _, id := range t.expectedAssets() {
		expected[id] = true
	}
	for id, rounds := range seen {
		device := countedAssetView(t.Services, id, nil)
		line := finishing.Line{Record: id, Group: t.outcome(&device), By: rounds}
		if line.Group == groupFound && !expected[id] {
			line.Group = groupUnexpected
		}
		lines, devices[id], tags[strings.ToLower(device.Tag)] = append(lines, line), device, true
		delete(expected, id)
	}
	for id := range expected {
		device := countedAssetView(t.Services, id, nil)
		if devices[id] = device; isLent(t.Services, device.Status, id) {
			lines = append(lines, finishing.Line{Record: id, Group: groupLent})
		} else if device.Tag == "" || !tags[strings.ToLower(device.Tag)] {
			lines = append(lines, finishing.Line{Record: id, Group: groupMissing})
		}
	}
	slices.SortFunc(lines, func(x, y finishing.Line) int {
		a, b := devices[x.Record], devices[y.Record]
		return cmp.Or(t.CompareNames(a.Location, b.Location), t.CompareNames(a.Title, b.Title), cmp.Compare(a.ID, b.ID))
	})
	for _, round := range t.rounds {
		lines = append(lines, finishing.Line{Record: round.ID, Group: groupRound})
		for _, code := range round.Texts(stocktake.FieldUnknownCodes) {
			if !slices.ContainsFunc(t.unknown, func(unknown UnknownCode) bool { return strings.EqualFold(unknown.Code, code) }) {
				lines = append(lines, finishing.Line{Record: round.ID, Group: resolvedGroup(code)})
			}
		}
	}
	return lines
}

// View returns the stock-take's rounds, its unknown codes, and its assets by outcome, with a total and up to maxAssets entries for each. A
// completed one shows them as they were then.
func (t *stocktakeTally) View(ctx context.Context, r *site.ReadContext, maxAssets int) Stocktake {
	view := Stocktake{Site: t.site, Place: t.place, Rounds: []RoundView{}, Unknown: append([]UnknownCode{}, t.unknown...)}
	describe := func(line finishing.Line) CountedAsset {
		return countedAssetView(t.Services, line.Record, t.counters(line.By))
	}
	var lines []finishing.Line
	isStored := false
	if t.isComplete {
		last := slices.MaxFunc(slices.DeleteFunc(slices.Clone(t.rounds), isRoundOpen), func(a, b *record.State) int {
			return cmp.Compare(finishing.FinishedAt(a), finishing.FinishedAt(b))
		})
		view.Finished, view.LastRound = r.FinishedView(last), last.ID.String()
		if lines, isStored = r.FinalResult(ctx, last); isStored {
			lines, view.LateScans = t.withOfflineScans(r, lines, last)
			view.Unknown = t.unresolvedCodes(lines)
			describe = func(line finishing.Line) CountedAsset {
				return pastAssetView(r, r.AsItStood(line), t.counters(line.By))
			}
		}
	}
	if !isStored {
		lines = t.lines()
	}
	lists := map[string]*CountedAssets{
		groupFound: &view.Found, groupUnexpected: &view.Found, groupElsewhere: &view.Elsewhere, groupRetired: &view.Retired,
		groupMissing: &view.Missing, groupLent: &view.Lent,
	}
	for _, list := range lists {
		list.Assets = []CountedAsset{}
	}
	seenBy := map[record.ID]int{}
	for _, line := range lines {
		list := lists[line.Group]
		if list == nil {
			continue
		}
		if list.Total++; list.Total <= maxAssets {
			list.Assets = append(list.Assets, describe(line))
		}
		if line.Group == groupFound || line.Group == groupMissing {
			view.Expected++
		}
		for _, round := range line.By {
			seenBy[round]++
		}
	}
	for _, round := range t.rounds {
		view.Rounds = append(view.Rounds, RoundView{
			ID: round.ID.String(), By: t.Ref(round.Created.Author), Begun: round.Created.When().Time(), Open: isRoundOpen(round) &&
				!t.isComplete, Seen: seenBy[round.ID],
		})
	}
	return view
}

// pastAssetView is countedAssetView for an asset as it once stood.
func pastAssetView(r *site.ReadContext, state *record.State, by []string) CountedAsset {
	return CountedAsset{
		RecordSummary: r.PastSummary(state), Tag: state.Text(asset.FieldTag), Location: state.Text(asset.FieldLocation),
		User: r.Ref(state.Ref(asset.FieldUser)).TitleOrEmpty(), By: by,
	}
}

// unresolvedCodes returns the codes that were unknown when a result was stored, whatever has been registered since.
func (t *stocktakeTally) unresolvedCodes(lines []finishing.Line) []UnknownCode {
	unknown, isSettled := []UnknownCode{}, map[string]bool{}
	for _, line := range lines {
		isSettled[line.Group] = true
	}
	for _, round := range t.rounds {
		for _, code := range round.Texts(stocktake.FieldUnknownCodes) {
			if !isSettled[resolvedGroup(code)] {
				unknown = append(unknown, UnknownCode{Code: code, Round: round.ID.String(), By: t.counterByRound[round.ID]})
			}
			isSettled[resolvedGroup(code)] = true
		}
	}
	return unknown
}

// withOfflineScans adds to a stored result the scans that were made before the completion of the round last, but synced after it. It also
// counts the assets that were scanned only afterwards.
func (t *stocktakeTally) withOfflineScans(r *site.ReadContext, lines []finishing.Line, last *record.State) (_ []finishing.Line, late int) {
	completed, positions := finishing.FinishedAt(last), make(map[record.ID]int, len(lines))
	for i, line := range lines {
		positions[line.Record] = i
	}
	for _, round := range t.rounds {
		for _, id := range slices.SortedFunc(slices.Values(t.assetsSeenIn(round.ID)), compareIDs) {
			at, isListed := positions[id]
			if isListed && len(lines[at].By) > 0 {
				continue
			}
			switch scanned := scanTime(r, id, round.ID); {
			case scanned == 0:
			case scanned > completed:
				late++
			case isListed:
				lines[at].Group, lines[at].By = groupFound, []record.ID{round.ID}
			default:
				line := finishing.Line{Record: id, Version: completed, By: []record.ID{round.ID}}
				line.Group = t.outcome(new(pastAssetView(r, r.AsItStood(line), nil)))
				positions[id], lines = len(lines), append(lines, line)
			}
		}
	}
	return lines, late
}

// scanTime returns when a person scanned an asset in a round. It is zero if the asset has only inherited that from a merged duplicate, or
// from its record at another site.
func scanTime(r *site.ReadContext, id, round record.ID) clock.Stamp {
	history, err := r.Desk.AppliedHistory(id)
	r.Cache.Fail(err)
	for _, row := range slices.Backward(history) {
		if row.Field == asset.FieldSeenIn && row.To.AsRef() == round && desk.IsPersonsAction(row.Author, row.Action) &&
			row.Action != desk.ActionMergeRecords {
			return row.At
		}
	}
	return 0
}
