package change

import (
	"cmp"
	"iter"
	"slices"
	"strings"
	"time"

	"holdfast/backend/engine/record"
)

// Planned is a change as far as it matters to what it gets in the way of.
type Planned struct {
	ID          record.ID
	Start, End  time.Time // [Start, End)
	Assets      []record.ID
	Implementer record.ID
	Emergency   bool
}

func (p *Planned) dated() bool { return !p.Start.IsZero() && p.Start.Before(p.End) }

// Reason is why a change clashes.
type Reason string

// The reasons.
const (
	SameAsset     Reason = "asset"    // another change touches the same
	RelatedAsset  Reason = "related"  // another change touches something that hangs together with it
	SamePerson    Reason = "person"   // whoever does it does another one then
	OutsideWindow Reason = "window"   // it is not within the times that its assets are kept free for
	InBlackout    Reason = "blackout" // nothing is to be changed then
)

// Clash is something that a change gets in the way of.
type Clash struct {
	Reason    Reason
	Other     record.ID // the other change; zero for windows and blackouts
	Asset     record.ID // of this change; zero where it is about none
	Touches   record.ID // the asset of the other change that hangs together with it
	Label     string    // of the window or the blackout
	Time      time.Duration
	Overrides bool // an emergency may go on in spite of it, for a reason
}

// Window is a time for changes: one of maintenance, within which those of some assets have to be, or a blackout, in which there are none.
type Window struct {
	Label    string
	Blackout bool
	Times    Times
	Fits     func(record.ID) bool // the assets that it is for; nil: all
}

func (w *Window) fits(asset record.ID) bool { return w.Fits == nil || w.Fits(asset) }

// Surroundings are what a change is held against.
type Surroundings struct {
	Others  []Planned
	Windows []Window
	// Near gives the assets that hang together with one within two relations, itself not included; nil: none do.
	Near func(asset record.ID) []record.ID
}

// Clashes gives everything that a change gets in the way of, the longest first. A change without dates clashes with nothing.
func (s *Surroundings) Clashes(of *Planned) []Clash {
	if !of.dated() {
		return nil
	}
	near := map[record.ID]record.ID{} // what hangs together with an asset of the change, to that asset
	for _, asset := range of.Assets {
		if s.Near == nil {
			break
		}
		for _, other := range s.Near(asset) {
			if _, known := near[other]; !known {
				near[other] = asset
			}
		}
	}
	var clashes []Clash
	for i := range s.Others {
		other := &s.Others[i]
		if together := overlap(of, other); other.ID != of.ID && other.dated() && together > 0 {
			clashes = append(clashes, between(of, other, near, together)...)
		}
	}
	for i := range s.Windows {
		clashes = append(clashes, s.Windows[i].blackedOut(of)...)
	}
	clashes = append(clashes, s.outsideWindows(of)...)
	slices.SortStableFunc(clashes, func(a, b Clash) int { return cmp.Compare(b.Time, a.Time) })
	return clashes
}

// Clashing gives those of the changes that are wanted and get in the way of something, the first to begin first. Each is held against those of its own time only.
func (s *Surroundings) Clashing(wanted func(*Planned) bool) iter.Seq2[*Planned, []Clash] {
	return func(yield func(*Planned, []Clash) bool) {
		all := slices.SortedFunc(slices.Values(s.Others), func(a, b Planned) int { return a.Start.Compare(b.Start) })
		var running []Planned
		for i := range all {
			one := &all[i]
			running = append(slices.DeleteFunc(running, func(other Planned) bool { return !other.End.After(one.Start) }), *one)
			if !wanted(one) {
				continue
			}
			later := all[i+1:]
			during, _ := slices.BinarySearchFunc(later, one.End, func(other Planned, end time.Time) int { return other.Start.Compare(end) })
			then := Surroundings{Others: slices.Concat(running, later[:during]), Windows: s.Windows, Near: s.Near}
			if clashes := then.Clashes(one); len(clashes) > 0 && !yield(one, clashes) {
				return
			}
		}
	}
}

// overlap gives for how long two changes are done at the same time. One that ends when the other begins does not overlap it.
func overlap(a, b *Planned) time.Duration {
	from, to := a.Start, a.End
	if b.Start.After(from) {
		from = b.Start
	}
	if b.End.Before(to) {
		to = b.End
	}
	return max(to.Sub(from), 0)
}

// between gives why two changes of one time get in each other's way: each reason once.
func between(of, other *Planned, near map[record.ID]record.ID, together time.Duration) []Clash {
	var clashes []Clash
	same := slices.IndexFunc(of.Assets, func(asset record.ID) bool { return slices.Contains(other.Assets, asset) })
	if same >= 0 {
		clashes = append(clashes, Clash{Reason: SameAsset, Other: other.ID, Asset: of.Assets[same], Touches: of.Assets[same], Time: together})
	} else {
		for _, asset := range other.Assets {
			if own, hangs := near[asset]; hangs {
				clashes = append(clashes, Clash{Reason: RelatedAsset, Other: other.ID, Asset: own, Touches: asset, Time: together})
				break
			}
		}
	}
	if of.Implementer != (record.ID{}) && of.Implementer == other.Implementer {
		clashes = append(clashes, Clash{Reason: SamePerson, Other: other.ID, Time: together})
	}
	return clashes
}

// blackedOut gives for how long a change is done in a blackout.
func (w *Window) blackedOut(of *Planned) []Clash {
	if !w.Blackout {
		return nil
	}
	asset := record.ID{}
	if at := slices.IndexFunc(of.Assets, w.fits); at >= 0 {
		asset = of.Assets[at]
	} else if w.Fits != nil {
		return nil
	}
	within := Spans(w.Times.SpansBetween(of.Start, of.End)).Length()
	if within == 0 {
		return nil
	}
	return []Clash{{Reason: InBlackout, Asset: asset, Label: w.Label, Time: within, Overrides: of.Emergency}}
}

// outsideWindows gives for how long a change is outside of the times for maintenance of its assets. Of an asset that has several, any will do.
func (s *Surroundings) outsideWindows(of *Planned) []Clash {
	var clashes []Clash
	for _, asset := range of.Assets {
		var labels []string
		var within Spans
		for i := range s.Windows {
			if w := &s.Windows[i]; !w.Blackout && w.fits(asset) {
				labels = append(labels, w.Label)
				within = append(within, w.Times.SpansBetween(of.Start, of.End)...)
			}
		}
		label := strings.Join(labels, ", ")
		outside := of.End.Sub(of.Start) - Joined(within).Length()
		if len(labels) > 0 && outside > 0 && !slices.ContainsFunc(clashes, func(c Clash) bool { return c.Label == label }) {
			clashes = append(clashes, Clash{Reason: OutsideWindow, Asset: asset, Label: label, Time: outside, Overrides: of.Emergency})
		}
	}
	return clashes
}

const (
	slotStep  = 15 * time.Minute
	slotAhead = 60 * 24 * time.Hour
)

// NextFree gives the first time from an instant on, on a quarter of an hour, at which a change of the same length gets in the way of nothing; false: there is none
// within 60 days.
func (s *Surroundings) NextFree(of *Planned, from time.Time) (time.Time, bool) {
	if !of.dated() {
		return time.Time{}, false
	}
	length := of.End.Sub(of.Start)
	s = s.concerning(of, from, from.Add(slotAhead+length))
	for at := from.Truncate(slotStep).Add(slotStep); at.Before(from.Add(slotAhead)); {
		moved := *of
		moved.Start, moved.End = at, at.Add(length)
		clashes := s.Clashes(&moved)
		if len(clashes) == 0 {
			return at, true
		}
		at = s.after(at, clashes)
	}
	return time.Time{}, false
}

// concerning leaves what could be in the way of a change at any time of a span, so that each of thousands of times is tried quickly.
func (s *Surroundings) concerning(of *Planned, from, to time.Time) *Surroundings {
	throughout := *of
	throughout.Start, throughout.End = from, to
	inTheWay := map[record.ID]bool{}
	for _, clash := range s.Clashes(&throughout) {
		inTheWay[clash.Other] = true
	}
	narrowed := &Surroundings{}
	for _, other := range s.Others {
		if inTheWay[other.ID] {
			other.Assets = of.Assets // why it is in the way no longer matters
			narrowed.Others = append(narrowed.Others, other)
		}
	}
	for _, window := range s.Windows {
		window.Times = Spans(window.Times.SpansBetween(from, to))
		narrowed.Windows = append(narrowed.Windows, window)
	}
	return narrowed
}

// after gives the earliest time at which what is in the way at an instant may not be any more.
func (s *Surroundings) after(at time.Time, clashes []Clash) time.Time {
	next := at.Add(slotStep)
	for _, clash := range clashes {
		for i := range s.Others {
			if end := s.Others[i].End; s.Others[i].ID == clash.Other && end.After(next) {
				next = end
			}
		}
	}
	if rest := next.Sub(next.Truncate(slotStep)); rest > 0 {
		next = next.Add(slotStep - rest)
	}
	return next
}
