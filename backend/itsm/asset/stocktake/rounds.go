package stocktake

import (
	"bytes"
	"cmp"
	"fmt"
	"math"
	"slices"
	"time"

	"github.com/google/uuid"

	"holdfast/backend/core/clock"
	"holdfast/backend/engine/finishing"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/engine/workflow"
)

// MaxRoundGap is the longest time between the starts of consecutive rounds of one stock-take.
const MaxRoundGap = 7 * 24 * time.Hour

// nameBased is the UUID version of JoiningID.
const nameBased = 5

// RoundInfo is the part of a round that decides which stock-take it belongs to.
type RoundInfo struct {
	ID    record.ID
	Site  string
	Place string
	Begun clock.Stamp
	// Stored holds when its results were stored, and Resumed when it was reopened.
	Stored, Resumed []clock.Stamp
	IsFinished      bool
	// Origin is the creation, and Results holds the parts of all its results.
	Origin  record.Origin
	Results []record.Item
}

// JoiningID returns the id of a round that a person begins by scanning in another. It ties the two together, even if the other has been
// completed without that person's knowledge.
func JoiningID(other, person record.ID, device record.DeviceID) record.ID {
	return uuid.NewSHA1(other, fmt.Append(nil, person, device))
}

// wasMissedBy reports whether a round had synced to none of those who had completed its stock-take by an instant. It ends with theirs.
func (r *RoundInfo) wasMissedBy(group []RoundInfo, at clock.Stamp) (wasMissed bool) {
	if slices.ContainsFunc(r.Stored, func(stored clock.Stamp) bool { return stored <= at }) {
		return false
	}
	for _, other := range group {
		lines, isStored := other.resultAt(at)
		if slices.ContainsFunc(lines, func(line finishing.Line) bool { return line.Record == r.ID }) {
			return false
		}
		wasMissed = wasMissed || isStored
	}
	return wasMissed
}

// resultAt returns the result that the round had at an instant.
func (r *RoundInfo) resultAt(at clock.Stamp) ([]finishing.Line, bool) {
	valid := slices.DeleteFunc(slices.Clone(r.Results), func(part record.Item) bool { return !r.wasValid(part.When(), at) })
	return finishing.LinesOf(&record.State{Fields: map[string]record.Field{trait.FieldFinalResults: {Items: valid}}})
}

// IsComplete reports whether the rounds of a stock-take are finished, apart from those that its completion has missed.
func IsComplete(group []RoundInfo) bool {
	return !slices.ContainsFunc(group, func(round RoundInfo) bool { return !round.IsFinished && !round.wasMissedBy(group, math.MaxInt64) })
}

// wasValid reports whether the result that was stored at one instant was valid at another.
func (r *RoundInfo) wasValid(stored, at clock.Stamp) bool {
	return stored <= at && !slices.ContainsFunc(r.Resumed, func(t clock.Stamp) bool { return stored <= t && t <= at })
}

// wasFinal reports whether the round had a result at an instant.
func (r *RoundInfo) wasFinal(at clock.Stamp) bool {
	return slices.ContainsFunc(r.Stored, func(stored clock.Stamp) bool { return r.wasValid(stored, at) })
}

// Group returns the rounds of each stock-take, earliest first. They are at the same location of one site, and each began within
// MaxRoundGap of the previous one, before all others were final. People therefore need no prior coordination, and every device computes
// the same groups.
func Group(rounds []RoundInfo) (groups [][]RoundInfo) {
	byPlace := map[string][]int{}
	for _, round := range slices.SortedFunc(slices.Values(rounds), compareRounds) {
		place, joined := round.Site+" "+normalizeLocation(round.Place), -1
		for _, at := range byPlace[place] {
			group := groups[at]
			isJoined := func(other RoundInfo) bool {
				return round.ID == JoiningID(other.ID, round.Origin.Author, round.Origin.Edit.Device)
			}
			isOpen := func(other RoundInfo) bool {
				return !other.wasFinal(round.Begun) && !other.wasMissedBy(group, round.Begun)
			}
			if round.ID.Version() == nameBased && slices.ContainsFunc(group, isJoined) {
				joined = at
				break
			}
			if round.Begun <= group[len(group)-1].Begun.Add(MaxRoundGap) && slices.ContainsFunc(group, isOpen) {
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
	info := RoundInfo{ID: state.ID, Place: state.Shown(FieldLocation).AsText(), Begun: state.Created.When(), Origin: state.Created}
	info.Site = state.Space.Site()
	info.IsFinished, info.Results = state.Text(trait.FieldStatus) == Finished, state.Fields[trait.FieldFinalResults].Items
	for _, part := range info.Results {
		info.Stored = append(info.Stored, part.When())
	}
	for _, phase := range state.Fields[trait.FieldPhases].Items {
		if phase.Value.AsNamed()[trait.ItemText].AsText() != string(workflow.Closed) {
			info.Resumed = append(info.Resumed, phase.When())
		}
	}
	if !info.IsFinished { // the leader may have yet to log that
		info.Resumed = append(info.Resumed, state.Origin(trait.FieldStatus).When())
	}
	return info
}
