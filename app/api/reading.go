package api

import (
	"cmp"
	"context"
	"strings"
	"time"

	"holdfast/backend/core/fault"
	"holdfast/backend/desk"
	"holdfast/backend/engine/record"
)

// reading is one look at many records that hang together, at one instant.
type reading struct {
	*Services
	shelf *desk.Shelf
	now   time.Time
	// sites are those whose records count in figures; none: all that are here.
	sites     []string
	customers map[string]string // see customersOf
	archived  []*record.State   // see withArchived
	proofs    map[string]Proof  // by indicator
	controls  map[record.ID]ControlView
}

func (v *Services) reading() *reading {
	return &reading{Services: v, shelf: v.Desk.Shelf(), now: v.Now(), proofs: map[string]Proof{}, controls: map[record.ID]ControlView{}}
}

// read makes an operation of what answers from a reading.
func read[I, O any](s *server, answers func(*reading, context.Context, *I) (O, error)) func(context.Context, *I) (*body[O], error) {
	return func(ctx context.Context, in *I) (*body[O], error) {
		v, err := s.services("api.read")
		if err != nil {
			return nil, err
		}
		r := v.reading()
		out, err := answers(r, ctx, in)
		return answer(out, cmp.Or(r.shelf.Err(), err))
	}
}

// find gives the record of a kind that a request names.
func (r *reading) find(ctx context.Context, kind, text string) (*record.State, error) {
	const op = "api.find"
	state, err := r.named(ctx, text)
	if err != nil {
		return nil, err
	}
	if wanted, _ := r.Kinds.Kind(kind); state.Kind != kind {
		return nil, fault.Newf(fault.NotFound, op, "This is no %s.", strings.ToLower(wanted.Label))
	}
	return state, nil
}

// made answers with a record that was just written.
func (r *reading) made(state *record.State, err error) (RecordView, error) {
	if err != nil {
		return RecordView{}, err
	}
	return r.record(state), nil
}

func (r *reading) allLinked(states []*record.State) []LinkedView {
	views := make([]LinkedView, len(states))
	for i, state := range states {
		views[i] = r.linked(state.ID)
	}
	return views
}

// named gives the record that a request names, of whichever kind.
func (r *reading) named(ctx context.Context, text string) (*record.State, error) {
	id, err := parseID(text)
	if err == nil && r.shelf.One(id) == nil {
		err = r.missing(ctx, "api.find", id)
	}
	return r.shelf.One(id), err
}
