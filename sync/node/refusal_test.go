package node_test

import (
	"context"
	"testing"

	"holdfast/backend/core/clock"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/store"
	"holdfast/sync/node/nodetest"
)

// interferingDecider commits another edit once, while the leader is deciding.
type interferingDecider struct {
	nodetest.Decider
	store *store.Store
	entry record.Entry
	done  bool
}

func (d *interferingDecider) Decide(
	ctx context.Context,
	committed record.Reader,
	e *record.Edit,
	received clock.Stamp,
) (*record.Outcome, map[record.ID]*record.State, error) {
	o, states, err := d.Decider.Decide(ctx, committed, e, received)
	if !d.done {
		d.done = true
		if applied, err := d.store.Apply(ctx, d.entry, store.RaftPosition{}); err != nil || !applied {
			return nil, nil, err
		}
	}
	return o, states, err
}

// A decision made on outdated state is rejected and made again.
func TestDecisionsOnAnOldStateAreRefused(t *testing.T) {
	device, other := nodetest.NewSigner("desktop"), nodetest.NewSigner("other")
	s, away := nodetest.Store(t, t.TempDir(), device), nodetest.Store(t, t.TempDir(), other)
	elsewhere := appendAll(t, away, nodetest.Ticket(nodetest.NewID(), "Decided elsewhere"))
	edit, err := away.Edit(elsewhere[0])
	must(t, err)
	o, _, err := nodetest.Decider{}.Decide(context.Background(), s, edit, edit.Time)
	must(t, err)
	o.Commit = 1
	encoded, err := record.Encode(o)
	must(t, err)
	cfg := configOf(s, device, t.TempDir())
	cfg.Decider = &interferingDecider{store: s, entry: record.Entry{
		Format: record.FormatVersion, Space: nodetest.Lyon, Generation: 1, Time: edit.Time, Edits: []record.Sealed{edit.Sealed},
		Outcomes: [][]byte{encoded},
	}}
	ticket := nodetest.NewID()
	ids := appendAll(t, s, nodetest.Ticket(ticket, "Decided here"))
	start(t, cfg)
	waitAllCommitted(t, s)
	if o, found := s.Outcome(ids[0]); !found || o.Commit != 2 || o.Result != record.Applied {
		t.Errorf("the outcome is %+v", o)
	}
	state, err := s.Committed(ticket)
	must(t, err)
	if number := state.Shown(nodetest.Number).AsText(); number != "TCK-LYO-00002" {
		t.Errorf("the number is %s", number)
	}
}
