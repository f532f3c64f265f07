package projection

import (
	"context"
	"log/slog"
	"maps"
	"runtime/debug"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"holdfast/app/api"
	"holdfast/app/broadcast"
	"holdfast/app/scheduler"
	"holdfast/backend/desk"
	"holdfast/backend/engine/query"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/search"
	"holdfast/backend/engine/store"
)

// Feed keeps the tables and the index current with the store and tells the interface what changed. It is the way back from store to screen.
type Feed struct {
	store         *store.Store
	tables        *query.Tables
	index         *search.Index
	desk          *desk.Desk
	changes       *broadcast.Hub
	log           *slog.Logger
	version       string // of the program
	configuration Configuration
	modules       Modules
	parked        *parkedCount
	tender        *scheduler.Queue
	overdue       *scheduler.CheckCache
	kept          *keptLists

	subscription *store.Subscription
	taken        atomic.Uint64 // the store's revision that tables and index follow
	missed       atomic.Bool   // a change could not be followed
	worked       int           // how many records changed since memory was given back
	indexed      indexed
	keepable     milestone    // for the file of the lists; held with keeping
	changed      atomic.Int64 // how many rows may be other than in the file of the lists
	tended       atomic.Int64 // how many records that file has the next start look at
	looked       atomic.Int64 // how many records that file has the next start pass over
	keeping      sync.Mutex   // held while that is written
	refills      sync.WaitGroup
	life         context.Context // of all that runs in the background
	stop         context.CancelFunc
	ending       chan struct{} // closed when following is to end after the change at hand
	done         sync.WaitGroup
}

// Start loads everything and then follows the store. Changes between the two are not missed: the subscription comes first.
func (f *Feed) Start(ctx context.Context, index *search.Index) error {
	f.index = index
	f.subscription = f.store.Subscribe(16)
	f.taken.Store(f.store.Revision())
	f.life, f.stop = context.WithCancel(context.Background())
	f.ending = make(chan struct{})
	if err := f.load(ctx); err != nil {
		f.subscription.Close()
		f.end()
		return err
	}
	f.done.Go(func() { f.follow(f.life) })
	return nil
}

// end stops whatever is under way and waits for it.
func (f *Feed) end() {
	f.stop()
	f.refills.Wait()
	f.done.Wait()
}

// settleTime is how long the end of the program may wait for the index, so that the next start need not fill it.
const settleTime = 2 * time.Second

// Close takes what the store has told, as far as there is time, and notes how far the index has come.
func (f *Feed) Close() {
	ctx, cancel := context.WithTimeout(context.Background(), settleTime)
	defer cancel()
	defer f.end()
	context.AfterFunc(ctx, f.stop)
	close(f.ending)
	f.done.Wait()
	for !f.missed.Load() && f.taken.Load() < f.store.Revision() && ctx.Err() == nil {
		select {
		case set, open := <-f.subscription.C():
			if !open {
				return
			}
			f.accept(ctx, set)
		case <-ctx.Done():
		}
	}
	f.subscription.Close()
	f.keep(enoughAtClose)
	f.markIndex(0)
	f.FlushIndex(ctx)
}

// load fills the tables from what was kept of them or else from all records, and brings the index to where the store stands.
func (f *Feed) load(ctx context.Context) error {
	if err := f.parked.refresh(ctx); err != nil {
		return err
	}
	restored, err := f.restoreLists(ctx)
	if err == nil && !restored {
		err = f.loadTables(ctx)
	}
	if err != nil {
		return err
	}
	return f.loadIndex(ctx)
}

// loadTables reads all records into the tables.
func (f *Feed) loadTables(ctx context.Context) error {
	_, err := f.tables.Load(ctx)
	f.changed.Store(int64(f.tables.Len()))
	f.worked += f.tables.Len()
	return err
}

// readAll brings tables and index up to date with a store that may have changed everywhere.
func (f *Feed) readAll(ctx context.Context) error {
	err := f.loadTables(ctx)
	f.RebuildIndex()
	return err
}

func (f *Feed) follow(ctx context.Context) {
	f.configuration.Follow(ctx) // what was decided before the last stop may not have been followed
	f.markIndex(0)
	quiet := time.NewTimer(quietTime)
	defer quiet.Stop()
	for {
		select {
		case <-ctx.Done():
			return
		case <-f.ending:
			return
		case <-f.configuration.Changed():
			f.report(ctx, f.rederive(ctx))
			quiet.Reset(quietTime)
		case <-f.index.Anew():
			f.RebuildIndex()
			quiet.Reset(quietTime)
		case <-quiet.C:
			f.giveBack()
			kept, marked := f.keep(enoughInQuiet), f.markIndex(0)
			if !kept || !marked {
				quiet.Reset(quietTime)
				continue
			}
			f.done.Go(func() { f.prove(ctx) })
		case set, open := <-f.subscription.C():
			if !open {
				return
			}
			f.accept(ctx, set)
			f.keep(enoughAtWork)
			f.markIndex(indexAhead)
			quiet.Reset(quietTime)
		}
	}
}

// muchWork is how many changed records leave so much garbage that it is worth giving back.
const muchWork = 1000

// giveBack returns memory that was used for a while to the operating system, which the runtime does only in the course of minutes.
func (f *Feed) giveBack() {
	if f.worked > muchWork {
		debug.FreeOSMemory()
		f.worked = 0
	}
}

func (f *Feed) accept(ctx context.Context, set store.ChangeSet) {
	err := f.take(ctx, set)
	f.worked += len(set.Records)
	f.taken.Store(max(f.taken.Load(), set.Revision))
	if err != nil {
		f.missed.Store(true)
	}
	f.report(ctx, err)
}

// CatchUp waits until lists and index show all that the store holds now, or either ends.
func (f *Feed) CatchUp(ctx context.Context) {
	for wanted := f.store.Revision(); f.taken.Load() < wanted; {
		select {
		case <-ctx.Done():
			return
		case <-f.life.Done():
			return
		case <-time.After(time.Millisecond):
		}
	}
}

// milestone is a position of the store that the lists and the index are on their way to. The zero value is none.
type milestone struct {
	position store.Position
	revision uint64
}

// reached gives a position that lists and index stand at or beyond: where the store stands now, or else where it stood at an earlier call. It is false while
// they are on their way.
func (m *milestone) reached(f *Feed) (store.Position, bool) {
	taken := f.taken.Load()
	position, revision := f.store.Position()
	if taken < revision && m.revision > 0 {
		position, revision = m.position, m.revision
	}
	if f.missed.Load() || taken < revision {
		*m = milestone{position, revision}
		return store.Position{}, false
	}
	*m = milestone{}
	return position, true
}

func (f *Feed) report(ctx context.Context, err error) {
	if err != nil && ctx.Err() == nil {
		f.log.Error("a change is not shown yet; it will be after the next start", "error", err)
	}
}

// rederive makes the rows anew: phases and due times follow from the configuration in force.
func (f *Feed) rederive(ctx context.Context) error {
	redefined, err := f.tables.Redefine(ctx, f.desk.Kinds())
	if err != nil {
		return err
	}
	if redefined {
		f.changed.Store(int64(f.tables.Len()))
		f.RebuildIndex() // other fields are searched
	} else if err := f.loadTables(ctx); err != nil {
		return err
	}
	f.changes.Send(api.ChangeEvent{IDs: []string{}, Kinds: []string{broadcast.AllKinds}, Sync: true, Config: true})
	return nil
}

func (f *Feed) take(ctx context.Context, set store.ChangeSet) error {
	event := api.ChangeEvent{IDs: []string{}, Kinds: []string{}, Sync: true}
	if len(set.Moved) > 0 || set.Everything {
		if err := f.parked.refresh(ctx); err != nil {
			return err
		}
	}
	if set.Everything {
		if err := f.readAll(ctx); err != nil {
			return err
		}
		event.Kinds, event.Config = []string{broadcast.AllKinds}, true
		f.configuration.Follow(ctx)
		f.changes.Send(event)
		return nil
	}
	if err := f.refresh(set.Records, &event); err != nil {
		return err
	}
	if slices.Contains(set.Records, desk.RepositoryID) {
		event.Config = true
		f.configuration.Follow(ctx)
	}
	f.changes.Send(event)
	return nil
}

func (f *Feed) refresh(ids []record.ID, event *api.ChangeEvent) error {
	states, gone, err := f.views(ids)
	if err != nil {
		return err
	}
	f.changed.Add(int64(len(ids)))
	merged := f.modules.related(f.tables, states)
	if told := append(slices.Clip(ids), merged...); len(told) <= broadcast.MaxIDs {
		for _, id := range told {
			event.IDs = append(event.IDs, id.String())
		}
	}
	kinds := map[string]bool{}
	for _, kind := range f.tables.Forget(gone...) { // their creation was refused, or given up
		kinds[kind] = true
	}
	for _, state := range states {
		f.tender.Add(state)
		kinds[state.Kind] = true
	}
	event.Kinds = append(event.Kinds, slices.Sorted(maps.Keys(kinds))...)
	f.putDocuments(states, gone)
	f.tables.Refresh(states...)
	if err := f.refreshMerged(merged); err != nil {
		return err
	}
	promised, err := f.refreshPromised(states)
	if promised {
		event.IDs, event.Kinds = []string{}, []string{broadcast.AllKinds}
	}
	return err
}

// views reads records, and names those that are no more.
func (f *Feed) views(ids []record.ID) (states []*record.State, gone []record.ID, err error) {
	states = make([]*record.State, 0, len(ids))
	for _, id := range ids {
		state, err := f.store.View(id)
		if err != nil {
			return nil, nil, err
		}
		if state == nil {
			gone = append(gone, id)
		} else {
			states = append(states, state)
		}
	}
	return states, gone, nil
}

// refreshPromised brings the rows of open tickets up to date whose service is among the records: it says which service level they have, and so when they are
// due. It tells whether there were any.
func (f *Feed) refreshPromised(changed []*record.State) (bool, error) {
	any := false
	for _, source := range changed {
		for batch := range slices.Chunk(f.modules.dependents(f.tables, source), renewBatch) {
			promised, _, err := f.views(batch)
			if err != nil {
				return any, err
			}
			for _, state := range promised {
				f.tender.Add(state)
			}
			f.tables.Refresh(promised...)
			f.changed.Add(int64(len(promised)))
			any = true
		}
	}
	return any, nil
}

// refreshMerged brings the rows of such tickets up to date.
func (f *Feed) refreshMerged(ids []record.ID) error {
	states, _, err := f.views(ids)
	f.tables.Refresh(states...)
	f.changed.Add(int64(len(states)))
	return err
}

// Revision returns the revision of the store that the lists and the index have reached.
func (f *Feed) Revision() uint64 { return f.taken.Load() }
