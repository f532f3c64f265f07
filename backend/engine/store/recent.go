package store

import "holdfast/backend/engine/record"

// recent holds the records that were committed last, as they were worked out: lists, index and leader ask for them at once, and need not have them read and
// decoded again. It is guarded by Store.mu.
type recent struct {
	newer, older map[record.ID]*record.State
}

// recentMax is where the newer half becomes the older one, which is forgotten.
const recentMax = 1024

func (r *recent) find(id record.ID) *record.State {
	if state := r.newer[id]; state != nil {
		return state
	}
	return r.older[id]
}

func (r *recent) drop(id record.ID) {
	delete(r.newer, id)
	delete(r.older, id)
}

func (r *recent) keep(committed map[record.ID]*recordInWork) {
	for id, w := range committed {
		if w.state == nil {
			continue
		}
		if r.newer == nil || len(r.newer) >= recentMax {
			r.newer, r.older = make(map[record.ID]*record.State, recentMax), r.newer
		}
		delete(r.older, id)
		r.newer[id] = w.state
	}
}
