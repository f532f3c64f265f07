package store

import "holdfast/backend/engine/record"

// recentCache holds the decoded states of the most recently committed records, which lists, the search index and the leader read
// immediately. It is guarded by Store.mu.
type recentCache struct {
	newer, older map[record.ID]*record.State
}

// recentMax is the size at which the newer half of the cache replaces the older half.
const recentMax = 1024

// find returns a record's cached committed state, or nil.
func (r *recentCache) find(id record.ID) *record.State {
	if state := r.newer[id]; state != nil {
		return state
	}
	return r.older[id]
}

// drop evicts a record from the cache of recently committed records.
func (r *recentCache) drop(id record.ID) {
	delete(r.newer, id)
	delete(r.older, id)
}

// addAll caches newly committed states, except those of records that may have copies in other spaces. When the newer half is full, it
// replaces the older half, whose entries are evicted.
func (r *recentCache) addAll(committed map[record.ID]*workingRecord) {
	for id, w := range committed {
		if w.state == nil || w.state.MayHaveCopies() { // another copy may be the current one
			continue
		}
		if r.newer == nil || len(r.newer) >= recentMax {
			r.newer, r.older = make(map[record.ID]*record.State, recentMax), r.newer
		}
		delete(r.older, id)
		r.newer[id] = w.state
	}
}
