package stocktake

import (
	"bytes"
	"cmp"
	"slices"
	"time"

	"holdfast/backend/core/clock"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/engine/workflow"
)

// MaxRoundGap is the longest time between the starts of consecutive rounds of one stock-take.
const MaxRoundGap = 7 * 24 * time.Hour

// RoundInfo is the part of a round that decides which stock-take it belongs to.
type RoundInfo struct {
	ID    record.ID
	Place string
	Begun clock.Stamp
	// Stored holds when its results were stored, and Resumed when it was reopened.
	Stored, Resumed []clock.Stamp
}

// wasFinal reports whether the round had a result at an instant.
func (r *RoundInfo) wasFinal(at clock.Stamp) bool {
	return slices.ContainsFunc(r.Stored, func(stored clock.Stamp) bool {
		return stored <= at && !slices.ContainsFunc(r.Resumed, func(t clock.Stamp) bool { return stored <= t && t <= at })
	})
}

// Group returns the rounds of each stock-take, earliest first. They are at the same location, and each began within MaxRoundGap of the
// previous one, before all others were final. People therefore need no prior coordination, and every device computes the same groups.
func Group(rounds []RoundInfo) (groups [][]RoundInfo) {
	byPlace := map[string][]int{}
	for _, round := range slices.SortedFunc(slices.Values(rounds), compareRounds) {
		place, joined := normalizeLocation(round.Place), -1
		for _, at := range byPlace[place] {
			isOpen := slices.ContainsFunc(groups[at], func(other RoundInfo) bool { return !other.wasFinal(round.Begun) })
			if isOpen && round.Begun <= groups[at][len(groups[at])-1].Begun.Add(MaxRoundGap) {
				joined = at
			}
		}
		if joined < 0 {
			joined, groups, byPlace[place] = len(groups), append(groups, nil), append(byPlace[place], len(groups))
		}
		groups[joined] = append(groups[joined], round)
	}
	return groups
}

func compareRounds(a, b RoundInfo) int {
	return cmp.Or(cmp.Compare(a.Begun, b.Begun), bytes.Compare(a.ID[:], b.ID[:]))
}

// RelatedRounds returns the rounds of the stock-take that includes the given round; see Group.
func RelatedRounds(id record.ID, rounds []RoundInfo) []RoundInfo {
	for _, group := range Group(rounds) {
		if slices.ContainsFunc(group, func(round RoundInfo) bool { return round.ID == id }) {
			return group
		}
	}
	return nil
}

// RoundInfoOf reads a stock-take round from its record.
func RoundInfoOf(state *record.State) RoundInfo {
	info := RoundInfo{ID: state.ID, Place: state.Shown(FieldLocation).AsText(), Begun: state.Created.When()}
	for _, part := range state.Fields[trait.FieldFinalResults].Items {
		info.Stored = append(info.Stored, part.When())
	}
	for _, phase := range state.Fields[trait.FieldPhases].Items {
		if phase.Value.AsNamed()[trait.ItemText].AsText() != string(workflow.Closed) {
			info.Resumed = append(info.Resumed, phase.When())
		}
	}
	if state.Text(trait.FieldStatus) != Finished { // the leader may have yet to log that
		info.Resumed = append(info.Resumed, state.Origin(trait.FieldStatus).When())
	}
	return info
}
