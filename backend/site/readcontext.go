package site

import (
	"bytes"
	"cmp"
	"context"
	"reflect"
	"slices"
	"time"

	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/desk"
	"holdfast/backend/engine/query"
	"holdfast/backend/engine/record"
	"holdfast/backend/service/metrics"
)

// ReadContext serves one request that reads many related records. It fixes the current time and caches the records.
type ReadContext struct {
	*Services
	Cache *desk.RecordCache
	AsOf  time.Time
	// Sites restricts metrics to the records of these sites. If it is empty, all records count.
	Sites    []string
	Archived []*record.State      // see AllWithArchived
	memos    map[reflect.Type]any // see Memo
}

// NewReadContext returns a ReadContext with an empty record cache, fixed at the current time.
func (se *Services) NewReadContext() *ReadContext {
	return &ReadContext{Services: se, Cache: se.Desk.Records(), AsOf: se.Now(), memos: map[reflect.Type]any{}}
}

// At limits the context to the site with a code, unless that is "", and returns it.
func (r *ReadContext) At(code string) *ReadContext {
	if code != "" {
		r.Sites = []string{code}
	}
	return r
}

// Memo returns the context's single value of type T, which create builds on first use. An area uses a type of its own to cache results
// during one request.
func Memo[T any](r *ReadContext, create func() T) T {
	key := reflect.TypeFor[T]()
	value, known := r.memos[key].(T)
	if !known {
		value = create()
		r.memos[key] = value
	}
	return value
}

// AnyKind makes Find accept a record of every kind.
const AnyKind = ""

// Find returns the record with the id in text. It fails with fault.NotFound if the record is missing or of another kind.
func (r *ReadContext) Find(ctx context.Context, kind, text string) (*record.State, error) {
	const op = "api.find"
	state, err := r.FindAny(ctx, text)
	if err != nil {
		return nil, err
	}
	if wanted, _ := r.Kinds.Kind(kind); kind != AnyKind && state.Kind != kind {
		return nil, fault.New(
			fault.NotFound, op, i18n.T("api.wrongKind", "This record is not of the type “{{.kind}}”.", "kind", i18n.Term(wanted.Label)),
		)
	}
	return state, nil
}

// RecordResponse converts the result of a write to a RecordView, passing on its error.
func (r *ReadContext) RecordResponse(state *record.State, err error) (RecordView, error) {
	if err != nil {
		return RecordView{}, err
	}
	return r.RecordView(state), nil
}

func (r *ReadContext) RecordSummaries(states []*record.State) []RecordSummary {
	views := make([]RecordSummary, len(states))
	for i, state := range states {
		views[i] = r.RecordSummary(state.ID)
	}
	return views
}

// FindAny returns the record of any kind with the id in text, through the request's cache. It fails if the id is invalid or unknown,
// and with desk.Restricted if the reader may not see the record.
func (r *ReadContext) FindAny(ctx context.Context, text string) (*record.State, error) {
	id, err := ParseID(text)
	if err == nil && r.Cache.Get(id) == nil {
		err = r.NotFoundError(ctx, "api.find", id)
	} else if err == nil {
		err = CheckReadable(r.Services, "api.find", r.Cache.Get(id))
	}
	return r.Cache.Get(id), err
}

// FindRecord is like [ReadContext.FindAny] for a caller without a ReadContext.
func (se *Services) FindRecord(ctx context.Context, text string) (*record.State, error) {
	r := se.NewReadContext()
	state, err := r.FindAny(ctx, text)
	return state, cmp.Or(r.Cache.Err(), err)
}

// ArchivedAmong finds archived records through facts, the per-record data for metrics, because lists omit them and metrics of past
// months still need them. event is the metrics event that marks the wanted records as archived, such as metrics.PersonArchived.
func (r *ReadContext) ArchivedAmong(facts *metrics.Facts, event metrics.Event) (states []*record.State) {
	for i := range facts.Packed {
		if f := &facts.Packed[i]; f.Has(event) && r.Cache.Get(f.ID) != nil {
			states = append(states, r.Cache.Get(f.ID))
		}
	}
	return states
}

// AllWithArchived returns all listed records of a kind, followed by the archived ones of that kind that the caller has put in r.Archived.
func (r *ReadContext) AllWithArchived(kind string) []*record.State {
	states := r.Cache.Find(kind, nil)
	for _, state := range r.Archived {
		if state.Kind == kind && !slices.Contains(states, state) {
			states = append(states, state)
		}
	}
	return states
}

// InSites reports whether a record belongs to the organisation or to one of r.Sites. If r.Sites is empty, it accepts every record but nil.
func (r *ReadContext) InSites(state *record.State) bool {
	return state != nil && (len(r.Sites) == 0 || state.Space == record.Organisation || slices.Contains(r.Sites, state.Space.Site()))
}

// DatedWithin returns the records of a kind whose date field lies in a period, earliest first. It leaves out those that InSites
// rejects.
func (r *ReadContext) DatedWithin(kind, date string, p metrics.Period) (states []*record.State) {
	table := r.Tables.For(kind)
	for _, id := range table.WithDate(date, nil) {
		row, listed := table.Row(id)
		if !listed {
			continue
		}
		if at := table.Date(&row, date).Time(); !at.Before(p.From) && at.Before(p.To) && r.InSites(r.Cache.Get(id)) {
			states = append(states, r.Cache.Get(id))
		}
	}
	slices.SortFunc(states, func(a, b *record.State) int {
		return cmp.Or(a.Time(date).Compare(b.Time(date)), bytes.Compare(a.ID[:], b.ID[:]))
	})
	return states
}

// SiteCache returns the single value of type T that lasts for as long as the site is open. It starts as the zero value. All requests share
// it, so it must be safe for concurrent use, and must keep apart what readers with different teams have computed.
func SiteCache[T any](se *Services) *T {
	value, _ := se.Caches.LoadOrStore(reflect.TypeFor[T](), new(T))
	return value.(*T)
}

// tentativeRecords is the result of TentativeRecords, as a type of its own for Memo.
type tentativeRecords []*record.State

// TentativeRecords returns the records of all kinds that have tentative edits. It reads them once for each context, and keeps read errors
// for r.Cache.Err.
func (r *ReadContext) TentativeRecords() []*record.State {
	return Memo(r, func() (all tentativeRecords) {
		for _, id := range r.Tables.Matching(query.FacetMark, query.MarkPending) {
			if state := r.Cache.Get(id); state != nil && state.Pending > 0 {
				all = append(all, state)
			}
		}
		return all
	})
}
