// Package metriccache keeps the facts of all records at hand for figures. It does nothing until the first figure is asked for.
package metriccache

import (
	"cmp"
	"context"
	"log/slog"
	"runtime"
	"runtime/debug"
	"sync"
	"time"

	"holdfast/backend/desk"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/store"
	"holdfast/backend/service/metrics"
)

// Config is what a Tally is made of.
type Config struct {
	Store *store.Store
	Desk  *desk.Desk
	// Rules names all beside a record that its fact follows from. When that changes, all are read anew.
	Rules func() string
	File  string // derived and disposable
	Key   []byte // of an encrypted folder, or nil
	Now   func() time.Time
	Log   *slog.Logger
}

// Tally is safe for concurrent use.
type Tally struct {
	Config
	mu sync.RWMutex
	held
	places   map[record.ID]int32 // nil before the first use
	revision uint64
	unsaved  int
}

// held are the facts, and what they are good for.
type held struct {
	Under    string // rules
	Position store.Position
	Facts    metrics.Facts
}

// saveAfter is how many records the next start may have to read again.
const saveAfter = 2000

// With hands over the facts as the store has them now. They may be neither changed nor kept, and use must not call With.
func (t *Tally) With(ctx context.Context, use func(*metrics.Facts)) error {
	rules := t.Rules()
	t.mu.RLock()
	if t.places == nil || t.revision != t.Store.Revision() || t.Under != rules {
		t.mu.RUnlock()
		// A screen that is left must not throw away seconds of work.
		if err := t.catchUp(context.WithoutCancel(ctx), rules); err != nil {
			return err
		}
		t.mu.RLock()
	}
	defer t.mu.RUnlock()
	use(&t.Facts)
	return nil
}

func (t *Tally) catchUp(ctx context.Context, rules string) error {
	t.mu.Lock()
	defer t.mu.Unlock()
	position, revision := t.Store.Position()
	if t.places == nil {
		t.load()
	} else if rules == t.Under && revision == t.revision {
		return nil
	}
	changed, told, err := t.changed(ctx, rules)
	if err == nil && !told {
		t.begin(held{})
		err = t.readAll(ctx)
	}
	for i := 0; i < len(changed) && err == nil; i++ {
		var fact metrics.Fact
		fact, err = Read(ctx, t.Store, t.Desk, changed[i], t.Now())
		t.put(fact)
	}
	if err != nil {
		t.Under = ""
		return err
	}
	t.Under, t.Position, t.revision = rules, position, revision
	if t.unsaved >= saveAfter {
		if err := t.save(); err != nil {
			t.Log.Warn("the figures are reckoned anew after the next start", "error", err)
		}
		t.unsaved = 0
		if !told {
			go debug.FreeOSMemory() // reading all records leaves as much again behind
		}
	}
	return nil
}

// changed is false where everything may have.
func (t *Tally) changed(ctx context.Context, rules string) ([]record.ID, bool, error) {
	if rules != t.Under {
		return nil, false, nil
	}
	return t.Store.Since(ctx, t.Position, uint64(len(t.Facts.Packed)+saveAfter))
}

// begin starts over from something that has no facts yet.
func (t *Tally) begin(from held) {
	t.held, t.places = from, make(map[record.ID]int32, cap(from.Facts.Packed))
}

func (t *Tally) put(f metrics.Fact) {
	at, known := t.places[f.ID]
	if !known && len(f.Points) == 0 {
		return
	}
	t.unsaved++
	if known {
		t.Facts.Packed[at] = t.Facts.Pack(&f)
	} else {
		t.add(t.Facts.Pack(&f))
	}
}

func (t *Tally) add(f metrics.Packed) {
	t.places[f.ID], t.Facts.Packed = int32(len(t.Facts.Packed)), append(t.Facts.Packed, f)
}

func (t *Tally) readAll(ctx context.Context) error {
	var readers sync.WaitGroup
	var putting sync.Mutex
	var failed error
	states := make(chan *record.State, 256)
	for range runtime.GOMAXPROCS(0) {
		readers.Go(func() {
			reader := t.Desk.FactReader()
			for state := range states {
				fact, err := factOf(ctx, t.Store, reader, state, t.Now())
				putting.Lock()
				t.put(fact)
				failed = cmp.Or(failed, err)
				putting.Unlock()
			}
		})
	}
	err := t.Store.EachView(ctx, func(state *record.State) error {
		states <- state
		return nil
	})
	close(states)
	readers.Wait()
	return cmp.Or(err, failed)
}

// Read gives the fact of one record as a desk sees it.
func Read(ctx context.Context, from *store.Store, at *desk.Desk, id record.ID, now time.Time) (metrics.Fact, error) {
	state, err := from.View(id)
	if err != nil || state == nil {
		return metrics.Fact{ID: id}, err
	}
	return factOf(ctx, from, at.FactReader(), state, now)
}

func factOf(ctx context.Context, from *store.Store, reader *desk.FactReader, state *record.State, now time.Time) (metrics.Fact, error) {
	return reader.Fact(state, func() ([]record.Change, error) { return from.History(ctx, state.ID) }, now)
}
