package task

import (
	"bytes"
	"cmp"
	"slices"

	"holdfast/backend/engine/record"
)

// Place is where a task stands among those of its record: the instant at which it was made, in microseconds, until somebody moves it between two others. So a
// new one comes last, and what two people add or move apart has one order everywhere.
type Place struct {
	Task record.ID
	At   int64
}

// PlaceOf gives where a task stands.
func PlaceOf(state *record.State) Place {
	at := state.Shown(FieldPlace).AsInteger()
	if at == 0 {
		at = state.Created.At.Time().UnixMicro()
	}
	return Place{state.ID, at}
}

// Compare puts places in order.
func Compare(a, b Place) int {
	return cmp.Or(cmp.Compare(a.At, b.At), bytes.Compare(a.Task[:], b.Task[:]))
}

// step is how far apart tasks are put where nothing else says it: a second.
const step = 1_000_000

// Move gives the places that change when a task is put before another one, or last where there is no such task. places are in order. It is the moved one alone,
// unless its new neighbours leave no room between them.
func Move(places []Place, moved, before record.ID) []Place {
	others := slices.DeleteFunc(slices.Clone(places), func(p Place) bool { return p.Task == moved })
	to := slices.IndexFunc(others, func(p Place) bool { return p.Task == before })
	if to < 0 {
		to = len(others)
	}
	switch {
	case len(others) == 0:
		return nil
	case to == len(others):
		return []Place{{moved, others[to-1].At + step}}
	case to == 0:
		return []Place{{moved, others[0].At - step}}
	}
	left := others[to-1].At
	if room := others[to].At - left; room > 1 {
		return []Place{{moved, left + room/2}}
	}
	changed := []Place{{moved, left + step}}
	last := left + step
	for _, other := range others[to:] {
		if other.At > last {
			break
		}
		last += step
		changed = append(changed, Place{other.Task, last})
	}
	return changed
}
