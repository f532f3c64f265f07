package stocktake

import (
	"bytes"
	"cmp"
	"slices"
	"time"

	"holdfast/backend/engine/record"
)

// MaxRoundGap is the longest time between the starts of consecutive rounds of one stock-take.
const MaxRoundGap = 7 * 24 * time.Hour

// RoundInfo is the part of a round that decides which stock-take it belongs to.
type RoundInfo struct {
	ID    record.ID
	Place string
	Begun time.Time
}

// RelatedRounds returns the rounds of the stock-take that includes the given round, earliest first. They are at the same location, and
// each started within MaxRoundGap of the previous one. People therefore need no prior coordination, and every device computes the same
// list.
func RelatedRounds(id record.ID, rounds []RoundInfo) []RoundInfo {
	at := slices.IndexFunc(rounds, func(w RoundInfo) bool { return w.ID == id })
	if at < 0 {
		return nil
	}
	place := normalizeLocation(rounds[at].Place)
	here := slices.DeleteFunc(slices.Clone(rounds), func(w RoundInfo) bool { return normalizeLocation(w.Place) != place })
	slices.SortFunc(here, func(a, b RoundInfo) int { return cmp.Or(a.Begun.Compare(b.Begun), bytes.Compare(a.ID[:], b.ID[:])) })
	from := 0
	for i := range here {
		if i > 0 && here[i].Begun.Sub(here[i-1].Begun) > MaxRoundGap {
			if slices.ContainsFunc(here[from:i], func(w RoundInfo) bool { return w.ID == id }) {
				return here[from:i]
			}
			from = i
		}
	}
	return here[from:]
}

// RoundInfoOf reads a stock-take round from its record.
func RoundInfoOf(state *record.State) RoundInfo {
	return RoundInfo{ID: state.ID, Place: state.Shown(FieldLocation).AsText(), Begun: state.Created.When().Time()}
}
