package change

import (
	"cmp"
	"iter"
	"slices"
	"strings"
	"time"

	"holdfast/backend/core/clock"
	"holdfast/backend/engine/record"
)

// Planned is the part of a change that conflict detection looks at.
type Planned struct {
	ID          record.ID
	Start, End  time.Time // [Start, End)
	Assets      []record.ID
	Services    []record.ID
	Implementer record.ID
	Emergency   bool
	Site        string
}

// hasDates reports whether the change has a planned start and a later planned end.
func (p *Planned) hasDates() bool { return !p.Start.IsZero() && p.Start.Before(p.End) }

// Reason is the cause of a schedule conflict.
type Reason string

// Causes of schedule conflicts.
const (
	SameAsset     Reason = "asset"    // another change affects the same asset
	RelatedAsset  Reason = "related"  // another change affects a related asset
	SamePerson    Reason = "person"   // the implementer has another change at that time
	OutsideWindow Reason = "window"   // the change is outside the maintenance windows of its assets
	InBlackout    Reason = "blackout" // the change falls in a blackout
)

// Conflict is one schedule conflict of a change. Time is how long it lasts.
type Conflict struct {
	Reason      Reason
	Other       record.ID // the other change; zero for windows and blackouts
	Asset       record.ID // the affected asset of this change; zero if no asset is involved
	OtherAsset  record.ID // the same or related asset of the other change
	Label       string    // the name of the window or blackout
	Time        time.Duration
	Overridable bool // true if the change is an emergency, which may proceed if a reason is given
}

// Blocks reports whether the conflict forbids the change, instead of asking for a reason.
func (c *Conflict) Blocks() bool { return c.Reason == InBlackout && !c.Overridable }

// Window is either a maintenance window, within which changes to its assets must take place, or a blackout, during which they must not.
type Window struct {
	Label       string
	Blackout    bool
	Times       Times
	AssetFilter func(record.ID) bool // selects the assets and services that the window applies to; nil means all
	// SiteFilter selects the sites that the window applies to; nil means all. SiteOf returns the site of an asset.
	SiteFilter func(code string) bool
	SiteOf     func(asset record.ID) string
}

// appliesTo reports whether the maintenance window or blackout covers an asset. One without a filter covers all assets.
func (w *Window) appliesTo(asset record.ID) bool {
	return (w.SiteFilter == nil || w.SiteFilter(w.SiteOf(asset))) && (w.AssetFilter == nil || w.AssetFilter(asset))
}

// isElsewhere reports whether a window is limited to other sites than those of a change's assets or, without any, than its own.
func (w *Window) isElsewhere(planned *Planned) bool {
	if w.SiteFilter == nil {
		return false
	}
	if len(planned.Assets) == 0 {
		return !w.SiteFilter(planned.Site)
	}
	return !slices.ContainsFunc(planned.Assets, func(asset record.ID) bool { return w.SiteFilter(cmp.Or(w.SiteOf(asset), planned.Site)) })
}

// Schedule is the change schedule against which a change is checked for conflicts.
type Schedule struct {
	Others  []Planned
	Windows []Window
	// RelatedAssets returns the assets within two relations of an asset, excluding itself. If it is nil, no assets are related.
	RelatedAssets func(asset record.ID) []record.ID
}

// Conflicts returns the schedule conflicts of a change, longest first: overlaps with other changes on the same or related assets or by the
// same person, time in a blackout period, and time outside its maintenance windows. A change without dates has none.
func (s *Schedule) Conflicts(planned *Planned) []Conflict {
	if !planned.hasDates() {
		return nil
	}
	near := map[record.ID]record.ID{} // maps each related asset to the change's own asset
	for _, asset := range planned.Assets {
		if s.RelatedAssets == nil {
			break
		}
		for _, other := range s.RelatedAssets(asset) {
			if _, known := near[other]; !known {
				near[other] = asset
			}
		}
	}
	var conflicts []Conflict
	for i := range s.Others {
		other := &s.Others[i]
		if duration := overlap(planned, other); other.ID != planned.ID && other.hasDates() && duration > 0 {
			conflicts = append(conflicts, conflictsBetween(planned, other, near, duration)...)
		}
	}
	for i := range s.Windows {
		conflicts = append(conflicts, s.Windows[i].blackoutConflicts(planned)...)
	}
	conflicts = append(conflicts, s.windowConflicts(planned)...)
	slices.SortStableFunc(conflicts, func(a, b Conflict) int { return cmp.Compare(b.Time, a.Time) })
	return conflicts
}

// AllConflicts yields, in order of start, each change for which wanted returns true and that has conflicts, together with them. Conflicts
// with unwanted changes count too. It sweeps the schedule, so each change is compared only with those that overlap it.
func (s *Schedule) AllConflicts(wanted func(*Planned) bool) iter.Seq2[*Planned, []Conflict] {
	return func(yield func(*Planned, []Conflict) bool) {
		all := slices.SortedFunc(slices.Values(s.Others), func(a, b Planned) int { return a.Start.Compare(b.Start) })
		var running []Planned
		for i := range all {
			current := &all[i]
			running = append(slices.DeleteFunc(running, func(other Planned) bool { return !other.End.After(current.Start) }), *current)
			if !wanted(current) {
				continue
			}
			later := all[i+1:]
			during, _ := slices.BinarySearchFunc(later, current.End, func(other Planned, end time.Time) int {
				return other.Start.Compare(end)
			})
			then := Schedule{Others: slices.Concat(running, later[:during]), Windows: s.Windows, RelatedAssets: s.RelatedAssets}
			if conflicts := then.Conflicts(current); len(conflicts) > 0 && !yield(current, conflicts) {
				return
			}
		}
	}
}

// overlap returns how long two changes run at the same time. A change that ends when the other starts does not overlap it.
func overlap(a, b *Planned) time.Duration {
	from, to := a.Start, a.End
	from = clock.Later(from, b.Start)
	to = clock.Earlier(to, b.End)
	return max(to.Sub(from), 0)
}

// conflictsBetween returns the conflicts of two changes that overlap for duration: one if they affect the same or related assets, and
// one if they have the same implementer. near maps each related asset to the asset of planned that it is related to.
func conflictsBetween(planned, other *Planned, near map[record.ID]record.ID, duration time.Duration) []Conflict {
	var conflicts []Conflict
	same := slices.IndexFunc(planned.Assets, func(asset record.ID) bool { return slices.Contains(other.Assets, asset) })
	if same >= 0 {
		conflicts = append(conflicts, Conflict{
			Reason: SameAsset, Other: other.ID, Asset: planned.Assets[same], OtherAsset: planned.Assets[same], Time: duration,
		})
	} else {
		for _, asset := range other.Assets {
			if own, related := near[asset]; related {
				conflicts = append(conflicts, Conflict{
					Reason: RelatedAsset, Other: other.ID, Asset: own, OtherAsset: asset, Time: duration,
				})
				break
			}
		}
	}
	if planned.Implementer != (record.ID{}) && planned.Implementer == other.Implementer {
		conflicts = append(conflicts, Conflict{Reason: SamePerson, Other: other.ID, Time: duration})
	}
	return conflicts
}

// blackoutConflicts returns a conflict if the window is a blackout that applies to the change and overlaps it.
func (w *Window) blackoutConflicts(planned *Planned) []Conflict {
	if !w.Blackout || w.isElsewhere(planned) {
		return nil
	}
	asset := record.ID{}
	if at := slices.IndexFunc(planned.Assets, w.appliesTo); at >= 0 {
		asset = planned.Assets[at]
	} else if w.AssetFilter != nil && !slices.ContainsFunc(planned.Services, w.AssetFilter) {
		return nil
	}
	within := Spans(w.Times.SpansBetween(planned.Start, planned.End)).Length()
	if within == 0 {
		return nil
	}
	return []Conflict{{Reason: InBlackout, Asset: asset, Label: w.Label, Time: within, Overridable: planned.Emergency}}
}

// windowConflicts returns a conflict for each asset of a change that has maintenance windows, if the change runs partly or wholly
// outside all of them. Assets with the same windows share one conflict. An emergency change may override it.
func (s *Schedule) windowConflicts(planned *Planned) []Conflict {
	var conflicts []Conflict
	for _, asset := range planned.Assets {
		var labels []string
		var within Spans
		for i := range s.Windows {
			if w := &s.Windows[i]; !w.Blackout && w.appliesTo(asset) {
				labels = append(labels, w.Label)
				within = append(within, w.Times.SpansBetween(planned.Start, planned.End)...)
			}
		}
		label := strings.Join(labels, ", ")
		outside := planned.End.Sub(planned.Start) - MergeSpans(within).Length()
		if len(labels) > 0 && outside > 0 && !slices.ContainsFunc(conflicts, func(c Conflict) bool { return c.Label == label }) {
			conflicts = append(conflicts, Conflict{
				Reason: OutsideWindow, Asset: asset, Label: label, Time: outside, Overridable: planned.Emergency,
			})
		}
	}
	return conflicts
}

const (
	slotStep    = 15 * time.Minute
	slotHorizon = 60 * 24 * time.Hour
)

// NextFreeSlot returns the first quarter hour after from at which the change could start without conflicts. It returns false if there
// is none within 60 days.
func (s *Schedule) NextFreeSlot(planned *Planned, from time.Time) (time.Time, bool) {
	if !planned.hasDates() {
		return time.Time{}, false
	}
	length := planned.End.Sub(planned.Start)
	s = s.narrowTo(planned, from, from.Add(slotHorizon+length))
	for at := from.Truncate(slotStep).Add(slotStep); at.Before(from.Add(slotHorizon)); {
		moved := *planned
		moved.Start, moved.End = at, at.Add(length)
		conflicts := s.Conflicts(&moved)
		if len(conflicts) == 0 {
			return at, true
		}
		at = s.nextCandidate(at, conflicts)
	}
	return time.Time{}, false
}

// narrowTo returns a schedule with only what could conflict with the change between from and to, so that thousands of slots can be
// tried quickly.
func (s *Schedule) narrowTo(planned *Planned, from, to time.Time) *Schedule {
	throughout := *planned
	throughout.Start, throughout.End = from, to
	conflicting := map[record.ID]bool{}
	for _, conflict := range s.Conflicts(&throughout) {
		conflicting[conflict.Other] = true
	}
	narrowed := &Schedule{}
	for _, other := range s.Others {
		if conflicting[other.ID] {
			other.Assets = planned.Assets // only the fact that it conflicts matters now, not the reason
			narrowed.Others = append(narrowed.Others, other)
		}
	}
	for _, window := range s.Windows {
		window.Times = Spans(window.Times.SpansBetween(from, to))
		narrowed.Windows = append(narrowed.Windows, window)
	}
	return narrowed
}

// nextCandidate returns the next start time to try in the search for a free slot, given the conflicts of a start at the time at. That is
// the first later quarter hour by which all the conflicting changes have ended.
func (s *Schedule) nextCandidate(at time.Time, conflicts []Conflict) time.Time {
	next := at.Add(slotStep)
	for _, conflict := range conflicts {
		for i := range s.Others {
			if end := s.Others[i].End; s.Others[i].ID == conflict.Other && end.After(next) {
				next = end
			}
		}
	}
	if rest := next.Sub(next.Truncate(slotStep)); rest > 0 {
		next = next.Add(slotStep - rest)
	}
	return next
}
