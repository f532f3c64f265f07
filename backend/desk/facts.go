package desk

import (
	"time"

	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/record"
	"holdfast/backend/service/metrics"
)

// FactReader gives the facts of records one after the other, and reads what they name, such as their services, only once. It is for one goroutine and a short
// while.
type FactReader struct {
	views
	desk  *Desk
	named map[record.ID]*record.State
}

// namedMax bounds the records that a FactReader keeps.
const namedMax = 1000

// FactReader gives a new one.
func (d *Desk) FactReader() *FactReader {
	return &FactReader{views: views{d.store}, desk: d, named: map[record.ID]*record.State{}}
}

// Committed gives a record as people saw it when it was first asked for.
func (r *FactReader) Committed(id record.ID) (*record.State, error) {
	if state, known := r.named[id]; known {
		return state, nil
	}
	state, err := r.views.Committed(id)
	if err == nil && len(r.named) < namedMax {
		r.named[id] = state
	}
	return state, err
}

// Fact gives what figures need of a record; it has no points where they need nothing. history is asked only where the record alone does not tell.
func (r *FactReader) Fact(state *record.State, history func() ([]record.Change, error), now time.Time) (metrics.Fact, error) {
	d, f := r.desk, metrics.FactOf(state)
	if state.Archived && state.Kind == identity.Person {
		f = metrics.Fact{ID: state.ID}
		f.Note(metrics.PersonArchived, state.Changed.At.Time(), 0)
		return f, nil
	}
	if describe := d.hooks.facts[state.Kind]; describe != nil {
		err := describe(&FactContext{Desk: d, Reader: r, State: state, History: history, Now: now}, &f)
		return f, err
	}
	return f, nil
}
