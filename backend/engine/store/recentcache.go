package store

import "holdfast/backend/engine/record"

// recentCache holds the decoded states of the most recently committed records, which lists, the search index and the leader read
// immediately. It also holds two sorts of recently read records: restricted ones, which take a lookup in each space to find, and the
// organisation's, such as the people whose roles every permission check reads. It is guarded by Store.mu.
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

// add caches a record's current committed state. When the newer half is full, it replaces the older half, whose entries are evicted.
func (r *recentCache) add(id record.ID, state *record.State) {
	if r.newer == nil || len(r.newer) >= recentMax {
		r.newer, r.older = make(map[record.ID]*record.State, recentMax), r.newer
	}
	delete(r.older, id)
	r.newer[id] = state
}

// addAll caches newly committed states, except those of records that may have a more current copy in another space.
func (r *recentCache) addAll(committed map[record.ID]*workingRecord) {
	for id, w := range committed {
		if w.state != nil && !w.state.MayHaveCopies() {
			r.add(id, w.state)
		}
	}
}

// cacheCurrentCopy caches a record of the organisation, or the current one of a restricted record's copies, which r read at revision. It
// does nothing for nil, for any other record, or if the store has changed since.
func (s *Store) cacheCurrentCopy(r *reader, current *record.State, revision uint64) {
	if current == nil || !current.MayHaveCopies() && current.Space != record.Organisation {
		return
	}
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.revision == revision && s.db == r.db {
		s.recent.add(current.ID, current)
	}
}
