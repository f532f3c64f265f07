package program

import (
	"context"
	"errors"
	"slices"
	"sync"
	"time"

	"holdfast/backend/core/clock"
	"holdfast/backend/core/limit"
	"holdfast/backend/desk"
	"holdfast/backend/engine/query"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/store"
)

// tendInterval is how often a leader tries again what it could not do at once.
const tendInterval = time.Minute

// tender knows which records the desk may have something to do about: every replica collects them, whoever leads does it. So what a leader left undone is not
// searched for in all records by the next one.
type tender struct {
	owes   func(*record.State) bool
	recent clock.Stamp   // what changed before this, before the program began, was looked at by whoever led then
	news   chan struct{} // holds a value after a record was added

	working sync.Mutex // held while what is owed is proposed: records are taken out of ids before that

	mu  sync.Mutex
	ids map[record.ID]bool // true: to be looked at however long ago it changed
}

// recentDays is how far back what was there at the start is looked at again: a leader of one that is killed leaves nothing undone for longer than it stays
// away.
const recentDays = 7

func newTender(owes func(*record.State) bool, now time.Time) *tender {
	return &tender{owes: owes, recent: clock.At(now.AddDate(0, 0, -recentDays)), news: make(chan struct{}, 1), ids: map[record.ID]bool{}}
}

// recall is note for a record that was there at the start.
func (t *tender) recall(state *record.State) {
	if desk.Owes(state) || state.Changed.At >= t.recent {
		t.note(state)
	}
}

// note looks at a record that was read anyway.
func (t *tender) note(state *record.State) {
	if !t.owes(state) {
		return
	}
	lasting := desk.Owes(state)
	t.mu.Lock()
	t.ids[state.ID] = lasting
	t.mu.Unlock()
	t.tell()
}

func (t *tender) tell() {
	select {
	case t.news <- struct{}{}:
	default:
	}
}

// tended is a record that something may have to be done about, as it is kept beside the lists.
type tended struct {
	Record  record.ID `cbor:"1,keyasint"`
	Lasting bool      `cbor:"2,keyasint,omitempty"` // to be looked at however long ago it changed
}

// kept gives what the next start has to know; false while it is in the making.
func (t *tender) kept() ([]tended, bool) {
	if !t.working.TryLock() {
		return nil, false
	}
	defer t.working.Unlock()
	t.mu.Lock()
	defer t.mu.Unlock()
	all := make([]tended, 0, len(t.ids))
	for id, lasting := range t.ids {
		all = append(all, tended{id, lasting})
	}
	return all, true
}

// restore takes over what kept gave, but for what recall would pass over.
func (t *tender) restore(all []tended, changed func(record.ID) clock.Stamp) {
	t.mu.Lock()
	defer t.mu.Unlock()
	for _, one := range all {
		if one.Lasting || changed(one.Record) >= t.recent {
			t.ids[one.Record] = one.Lasting
		}
	}
	t.tell()
}

// count tells how many records are to be looked at.
func (t *tender) count() int {
	t.mu.Lock()
	defer t.mu.Unlock()
	return len(t.ids)
}

func (t *tender) all() []record.ID {
	t.mu.Lock()
	defer t.mu.Unlock()
	ids := make([]record.ID, 0, len(t.ids))
	for id := range t.ids {
		ids = append(ids, id)
	}
	return ids
}

func (t *tender) done(id record.ID) {
	t.mu.Lock()
	defer t.mu.Unlock()
	delete(t.ids, id)
}

// noting is the store of the tables; what they read of it, the tender sees.
type noting struct {
	*store.Store
	tender *tender
}

var _ query.Store = noting{}

// EachView implements query.Store.
func (n noting) EachView(ctx context.Context, yield func(*record.State) error) error {
	return n.Store.EachView(ctx, func(state *record.State) error {
		n.tender.recall(state)
		return yield(state)
	})
}

// keepTending does what the desk owes, for as long as this device leads.
func (sh *sharing) keepTending(life context.Context) {
	leadership, done := sh.node.LeadershipChanges()
	defer done()
	ticker := time.NewTicker(tendInterval)
	defer ticker.Stop()
	overdue := true
	for {
		err := sh.tend(life)
		if overdue {
			err = errors.Join(err, sh.noteOverdue(life), sh.noteReminders(life), sh.makeRecurring(life))
		}
		if overdue = false; err != nil && life.Err() == nil {
			sh.site.program.config.Log.Error("what follows from a change could not all be done; it is tried again", "error", err)
		}
		select {
		case <-life.Done():
			return
		case <-sh.site.tender.news:
		case <-leadership:
			overdue = true
		case <-ticker.C:
			overdue = true
		}
	}
}

// tend proposes what is owed on every record that was noted. One that nothing is owed on any more is forgotten; what a proposal changes notes its records
// again.
func (sh *sharing) tend(ctx context.Context) error {
	if sh.node == nil || !sh.node.Deciding() {
		return nil
	}
	sh.site.tender.working.Lock()
	defer sh.site.tender.working.Unlock()
	var errs []error
	for batch := range slices.Chunk(sh.site.tender.all(), limit.BatchEdits) {
		if ctx.Err() != nil {
			return ctx.Err()
		}
		errs = append(errs, sh.tendAll(ctx, batch))
	}
	return errors.Join(errs...)
}

// tendAll proposes what is owed on some records in one step. What cannot be proposed is tried again.
func (sh *sharing) tendAll(ctx context.Context, ids []record.ID) error {
	var errs []error
	owed := proposals{sharing: sh}
	for _, id := range ids {
		sh.site.tender.done(id) // first: what changes from now on notes it again
		drafts, err := sh.owed(id)
		if err == nil {
			err = owed.add(ctx, drafts...)
		}
		if err != nil {
			errs = append(errs, err)
			sh.site.tender.keep(id)
		}
	}
	if err := owed.send(ctx); err != nil {
		errs = append(errs, err)
		sh.site.tender.keep(ids...)
	}
	return errors.Join(errs...)
}

// returnDays is how long after a recovery devices may still bring back what was agreed at sites that the recovering one did not hold.
const returnDays = 14

// settledDown reports whether the last recovery of the cluster, if there was one, is long past.
func (sh *sharing) settledDown() bool {
	recoveries := sh.site.book.Lineage()
	return len(recoveries) == 0 || sh.site.program.config.Wall().After(time.Unix(recoveries[len(recoveries)-1].Begun, 0).AddDate(0, 0, returnDays))
}

// owed gives what there is to do about a record.
func (sh *sharing) owed(id record.ID) ([]record.Draft, error) {
	state, err := sh.site.store.Committed(id)
	if err != nil || state == nil {
		return nil, err
	}
	var drafts []record.Draft
	if desk.Owes(state) || desk.BelongsTo(state) != (record.ID{}) {
		if drafts, err = sh.site.desk.Onward(sh.site.store, id, sh.settledDown()); err != nil {
			return nil, err
		}
	}
	work, err := sh.site.desk.Fulfil(sh.site.store, state)
	if err != nil {
		return nil, err
	}
	if work != nil {
		drafts = append(drafts, *work)
	}
	if draft := sh.site.desk.CarryOut(sh.site.store, state); draft != nil {
		drafts = append(drafts, *draft)
	}
	noted, _ := sh.site.desk.Breaches(sh.site.store, state, sh.site.program.config.Wall())
	return append(drafts, noted...), nil
}

// keep has records looked at again at the next tick.
func (t *tender) keep(ids ...record.ID) {
	t.mu.Lock()
	defer t.mu.Unlock()
	for _, id := range ids {
		t.ids[id] = true
	}
}
