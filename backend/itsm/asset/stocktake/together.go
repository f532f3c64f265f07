package stocktake

import (
	"bytes"
	"cmp"
	"slices"
	"time"

	"holdfast/backend/engine/record"
)

// Span is how long after one round at a place the next may begin and still be part of the same stock-take.
const Span = 7 * 24 * time.Hour

// Walk is a round as far as it tells which others belong to it.
type Walk struct {
	ID    record.ID
	Place string
	Begun time.Time
}

// Together gives the rounds that are one stock-take with one of them, the first to begin first. They are at the same place, and each began within the span after
// the one before. So people need not agree on anything beforehand, and every device comes to the same list.
func Together(of record.ID, walks []Walk) []Walk {
	at := slices.IndexFunc(walks, func(w Walk) bool { return w.ID == of })
	if at < 0 {
		return nil
	}
	place := plainly(walks[at].Place)
	here := slices.DeleteFunc(slices.Clone(walks), func(w Walk) bool { return plainly(w.Place) != place })
	slices.SortFunc(here, func(a, b Walk) int { return cmp.Or(a.Begun.Compare(b.Begun), bytes.Compare(a.ID[:], b.ID[:])) })
	from := 0
	for i := range here {
		if i > 0 && here[i].Begun.Sub(here[i-1].Begun) > Span {
			if slices.ContainsFunc(here[from:i], func(w Walk) bool { return w.ID == of }) {
				return here[from:i]
			}
			from = i
		}
	}
	return here[from:]
}

// WalkOf reads a stock-take round from its record.
func WalkOf(state *record.State) Walk {
	return Walk{ID: state.ID, Place: state.Shown(FieldPlace).AsText(), Begun: state.Created.When().Time()}
}
