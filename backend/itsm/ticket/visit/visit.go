package visit

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"

	"holdfast/backend/core/clock"
	"holdfast/backend/engine/record"
)

// Times are when a technician set off, arrived and left. Each may be missing: who is there already did not travel.
type Times struct {
	SetOff, Arrived, Left clock.Stamp
}

// Travel gives the minutes on the way, and Work those at the place; 0 as long as one end is missing, or where they are in the wrong order.
func (t Times) Travel() int64 { return between(t.SetOff, t.Arrived) }

// Work is described with Travel.
func (t Times) Work() int64 { return between(t.Arrived, t.Left) }

// between counts as people do who read both times from a clock without seconds.
func between(from, to clock.Stamp) int64 {
	if from == 0 || to == 0 || to < from {
		return 0
	}
	return int64(to.Time().Truncate(time.Minute).Sub(from.Time().Truncate(time.Minute)) / time.Minute)
}

// Misordered reports whether one of the times is before one that it has to follow.
func (t Times) Misordered() bool {
	var last clock.Stamp
	for _, at := range []clock.Stamp{t.SetOff, t.Arrived, t.Left} {
		if at == 0 {
			continue
		}
		if at < last {
			return true
		}
		last = at
	}
	return false
}

// Begin is the first time that is known; zero: none.
func (t Times) Begin() clock.Stamp { return cmp.Or(t.SetOff, t.Arrived, t.Left) }

// Report is one visit as its record says.
type Report struct {
	ID         record.ID
	Technician record.ID
	Times
	Parts []string
	Done  string
}

// Read reads a visit's record.
func Read(state *record.State) Report {
	r := Report{
		ID: state.ID, Technician: state.Shown(FieldTechnician).AsRef(), Done: state.Shown(FieldDone).AsText(),
		Times: Times{
			SetOff: state.Shown(FieldSetOff).AsInstant(), Arrived: state.Shown(FieldArrived).AsInstant(), Left: state.Shown(FieldLeft).AsInstant(),
		},
	}
	for _, element := range state.Fields[FieldParts].Elements {
		r.Parts = append(r.Parts, element.Value.AsText())
	}
	slices.Sort(r.Parts)
	return r
}

// Sort puts visits in the order in which they began; those that have not come last.
func Sort(reports []Report) {
	key := func(r Report) uint64 { return uint64(r.Begin()) - 1 } // none becomes the largest
	slices.SortStableFunc(reports, func(a, b Report) int {
		return cmp.Or(cmp.Compare(key(a), key(b)), slices.Compare(a.ID[:], b.ID[:]))
	})
}

// Summary says what a visit took, for a site that does not hold it. site is the code of the one that made it.
func (r Report) Summary(site string) string {
	lines := []string{fmt.Sprintf("Visit from %s: %d min on the way, %d min of work.", site, r.Travel(), r.Work())}
	for _, part := range r.Parts {
		lines = append(lines, "- "+part)
	}
	return strings.TrimSpace(strings.Join(lines, "\n") + "\n\n" + r.Done)
}
