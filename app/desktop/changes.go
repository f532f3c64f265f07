package desktop

import (
	"context"
	"slices"
	"time"
)

// Changed tells the interface what to fetch again. It is the payload of EventChanged and has the same shape as in the API's event
// stream. Kinds without IDs mean many records of those kinds, and an event that names nothing means everything.
type Changed struct {
	Revision string   `json:"revision"` // increasing; a decimal string, because JavaScript numbers lose precision above 2^53
	IDs      []string `json:"ids"`
	Kinds    []string `json:"kinds"`
	Sync     bool     `json:"sync"`
	Config   bool     `json:"config"`
	Present  []string `json:"present,omitempty"` // records that somebody else has opened, left or started typing on
}

const (
	// eventInterval is the minimum time between two events. It feels immediate, yet a first sync of 100,000 records causes at most
	// twenty fetches a second.
	eventInterval = 50 * time.Millisecond
	// eventIDsMax limits the ids in one event. Beyond it, the event only names the kinds.
	eventIDsMax = 100
)

// changeBatch accumulates changes until the next event. The zero value is empty.
type changeBatch struct {
	hasChanges bool
	everything bool
	many       bool // there are too many records to list, or a change did not list its records
	merged     Changed
}

// add merges a change into the batch. The ids are dropped once there are more than eventIDsMax or a change names only kinds, and a
// change that names nothing means everything.
func (b *changeBatch) add(c Changed) {
	b.hasChanges = true
	b.merged.Revision = c.Revision
	b.everything = b.everything || len(c.IDs)+len(c.Kinds)+len(c.Present) == 0 && !c.Sync && !c.Config
	b.many = b.many || len(c.IDs) == 0 && len(c.Kinds) > 0
	b.merged.Sync, b.merged.Config = b.merged.Sync || c.Sync, b.merged.Config || c.Config
	b.merged.IDs, b.merged.Kinds = union(b.merged.IDs, c.IDs), union(b.merged.Kinds, c.Kinds)
	b.merged.Present = union(b.merged.Present, c.Present)
	b.many = b.many || len(b.merged.IDs) > eventIDsMax
	if b.many {
		b.merged.IDs = nil
	}
}

// union inserts the missing elements of more into a sorted slice.
func union(sorted, more []string) []string {
	for _, element := range more {
		if at, found := slices.BinarySearch(sorted, element); !found {
			sorted = slices.Insert(sorted, at, element)
		}
	}
	return sorted
}

// event returns the accumulated changes. Its ids and kinds are never null in JSON.
func (b *changeBatch) event() Changed {
	if b.everything {
		return Changed{Revision: b.merged.Revision, IDs: []string{}, Kinds: []string{}}
	}
	e := b.merged
	e.IDs, e.Kinds = append([]string{}, e.IDs...), append([]string{}, e.Kinds...)
	return e
}

// forwardChanges sends changes until ctx ends or the channel closes: the first at once, and those within the next eventInterval as one
// event. Until ready closes it only accumulates, because a page that is still loading would lose events. Anything accumulated when
// changes closes is still sent. send runs on the calling goroutine.
func forwardChanges(ctx context.Context, ready <-chan struct{}, changes <-chan Changed, send func(Changed)) {
	var waiting changeBatch
	var pause <-chan time.Time
	open := false
	flush := func() {
		if !open || !waiting.hasChanges || pause != nil {
			return
		}
		send(waiting.event())
		waiting = changeBatch{}
		pause = time.After(eventInterval)
	}
	for changes != nil || (waiting.hasChanges && ready != nil) || pause != nil {
		select {
		case <-ctx.Done():
			return
		case <-ready:
			open, ready = true, nil
		case <-pause:
			pause = nil
		case c, more := <-changes:
			if !more {
				changes = nil
				break
			}
			waiting.add(c)
		}
		flush()
	}
}
