package api

import (
	"cmp"
	"context"
	"reflect"
	"strings"
	"time"

	"holdfast/backend/core/fault"
	"holdfast/backend/desk"
	"holdfast/backend/engine/record"
)

// Reading is one look at many records that hang together, at one instant.
type Reading struct {
	*Services
	Shelf *desk.Shelf
	AsOf  time.Time
	// Sites are those whose records count in figures; none: all that are here.
	Sites    []string
	Archived []*record.State      // see AllWithArchived
	memos    map[reflect.Type]any // see memo
}

func (v *Services) NewReading() *Reading {
	return &Reading{Services: v, Shelf: v.Desk.Shelf(), AsOf: v.Now(), memos: map[reflect.Type]any{}}
}

// memo returns the reading's one value of type T, which create makes on first use. An area caches what it has computed
// during one request in a type of its own.
func memo[T any](r *Reading, create func() T) T {
	key := reflect.TypeFor[T]()
	value, known := r.memos[key].(T)
	if !known {
		value = create()
		r.memos[key] = value
	}
	return value
}

// WithReading makes an operation of what answers from a reading.
func WithReading[I, O any](s *Server, answers func(*Reading, context.Context, *I) (O, error)) func(context.Context, *I) (*Body[O], error) {
	return func(ctx context.Context, in *I) (*Body[O], error) {
		v, err := s.Services("api.read")
		if err != nil {
			return nil, err
		}
		r := v.NewReading()
		out, err := answers(r, ctx, in)
		return Respond(out, cmp.Or(r.Shelf.Err(), err))
	}
}

// Find gives the record of a kind that a request names.
func (r *Reading) Find(ctx context.Context, kind, text string) (*record.State, error) {
	const op = "api.find"
	state, err := r.FindAny(ctx, text)
	if err != nil {
		return nil, err
	}
	if wanted, _ := r.Kinds.Kind(kind); state.Kind != kind {
		return nil, fault.Newf(fault.NotFound, op, "This is no %s.", strings.ToLower(wanted.Label))
	}
	return state, nil
}

// RecordResponse answers with a record that was just written.
func (r *Reading) RecordResponse(state *record.State, err error) (RecordView, error) {
	if err != nil {
		return RecordView{}, err
	}
	return r.RecordView(state), nil
}

func (r *Reading) LinkedViews(states []*record.State) []LinkedView {
	views := make([]LinkedView, len(states))
	for i, state := range states {
		views[i] = r.LinkedView(state.ID)
	}
	return views
}

// FindAny gives the record that a request names, of whichever kind.
func (r *Reading) FindAny(ctx context.Context, text string) (*record.State, error) {
	id, err := parseID(text)
	if err == nil && r.Shelf.One(id) == nil {
		err = r.NotFoundError(ctx, "api.find", id)
	}
	return r.Shelf.One(id), err
}
