package desk

import (
	"sync"
	"time"

	"holdfast/backend/desk/lineage"
	"holdfast/backend/engine/conversion"
	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/query"
	"holdfast/backend/engine/record"
	"holdfast/backend/service/metrics"
)

// FactReader computes the report facts of many records, and caches the records that they refer to, such as services. It is meant for
// one goroutine and a short time.
type FactReader struct {
	views
	desk   *Desk
	cached map[record.ID]*record.State
}

// maxCachedRecords limits the records that a FactReader caches.
const maxCachedRecords = 1000

// FactReader returns a reader that computes the report data of records, with an empty cache.
func (d *Desk) FactReader() *FactReader {
	return &FactReader{views: views{d.store}, desk: d, cached: map[record.ID]*record.State{}}
}

// Committed implements record.Reader. Despite its name, it returns the record with its tentative edits applied, and caches up to
// maxCachedRecords records for later calls.
func (r *FactReader) Committed(id record.ID) (*record.State, error) {
	if state, known := r.cached[id]; known {
		return state, nil
	}
	state, err := r.views.Committed(id)
	if err == nil && len(r.cached) < maxCachedRecords {
		r.cached[id] = state
	}
	return state, err
}

// Fact returns a record's field values for reports, with the data points that the record's area computes. It has no points if no
// metric counts the record. history is called only if the record alone is not enough.
func (r *FactReader) Fact(state *record.State, history func() ([]record.Change, error), now time.Time) (metrics.Fact, error) {
	if conversion.IsFormer(state) {
		return metrics.Fact{ID: state.ID}, nil // the ticket counts under its new kind
	}
	if formers := lineage.Former(r.views, state); len(formers) > 0 {
		state, history = lineage.Whole(r.views, state), r.withFormerHistory(formers, history)
	}
	d, f := r.desk, metrics.NewFact(state)
	c := &FactContext{Desk: d, Reader: r, State: state, History: sync.OnceValues(history), Now: now}
	if state.Archived && state.Kind == identity.Person {
		f = metrics.Fact{ID: state.ID}
		f.AddValue(metrics.PersonArchived, state.Changed.At.Time(), 0)
	} else if describe := d.hooks.facts[state.Kind]; describe != nil {
		if err := describe(c, &f); err != nil {
			return f, err
		}
	}
	if kind, known := d.Kinds().Kind(state.Kind); known {
		phase := d.PhaseOf(state)
		if f.AddFields(kind, state, phase); query.IsSuperseded(phase) {
			f.ReplaceStatus(phase)
		} else if stored := state.Text("status"); kind.StatusAlias.Apply(state, stored) != stored {
			f.ReplaceStatus(kind.StatusAlias.Listed)
		}
		f.AddExtras(state)
		if err := addHistoryToFact(c, kind, phase, &f); err != nil {
			return f, err
		}
	}
	return f, nil
}

// withFormerHistory returns a function that reads the histories of a converted ticket's former records, followed by its own.
func (r *FactReader) withFormerHistory(formers []*record.State, own func() ([]record.Change, error)) func() ([]record.Change, error) {
	return func() (all []record.Change, _ error) {
		for _, former := range formers {
			rows, err := r.desk.AppliedHistory(former.ID)
			if err != nil {
				return nil, err
			}
			all = append(all, rows...)
		}
		rows, err := own()
		return append(all, rows...), err
	}
}
