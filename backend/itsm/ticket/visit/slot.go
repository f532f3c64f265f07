package visit

import "time"

// DefaultLength is how long a visit is planned for if it has no end.
const DefaultLength = time.Hour

// Slot is the time for which a visit is planned. The zero value means that none is.
type Slot struct{ Start, End time.Time }

// NewSlot returns the slot from start to end. An end that is missing or not after the start, as merged edits can leave it, is replaced by
// the DefaultLength.
func NewSlot(start, end time.Time) Slot {
	if start.IsZero() {
		return Slot{}
	}
	if !end.After(start) {
		end = start.Add(DefaultLength)
	}
	return Slot{Start: start, End: end}
}

// Overlaps reports whether a part of the slot lies between from and to.
func (s Slot) Overlaps(from, to time.Time) bool { return s.Start.Before(to) && s.End.After(from) }

// NeedsPlanning reports whether an unfinished job still needs a visit: none is planned, or it was over before today began.
func (s Slot) NeedsPlanning(today time.Time) bool { return !s.End.After(today) }
