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

	"holdfast/backend/core/wakeup"
	"holdfast/backend/desk"
	"holdfast/backend/engine/query"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/search"
	"holdfast/backend/engine/store"
	"holdfast/backend/scheduler"
	"holdfast/backend/site"
	"holdfast/backend/site/broadcast"
	"holdfast/backend/site/filesearch"
)

// Feed keeps the lists and the search index current with the store, and tells the interface what changed.
type Feed struct {
	store         *store.Store
	tables        *query.Tables
	index         *search.Index
	files         *filesearch.Index
	desk          *desk.Desk
	changes       *broadcast.Hub
	log           *slog.Logger
	version       string // of the program
	configuration Configuration
	modules       Modules
	parked        *parkedCounts
	pending       *scheduler.Queue
	overdue       *scheduler.CheckCache
	snapshot      *snapshotFile

	subscription        *store.Subscription
	revision            progress          // the store revision that the lists and the index have reached
	received            progress          // the same, apart from the change sets in queue
	queue               []store.ChangeSet // of imports, oldest first
	failed              atomic.Bool       // a change could not be applied
	changedSinceRelease int               // records changed since memory was last released
	indexState          indexState
	rowsCommit          atomic.Pointer[string] // names the configuration under which all rows were computed
	redactions          int                    // the store's count when the last change was applied
	unsavedRows         atomic.Int64           // rows that may differ from the snapshot
	savedPending        atomic.Int64           // pending-work entries in the snapshot
	savedChecks         atomic.Int64           // overdue checks in the snapshot
	snapshotMu          sync.Mutex             // held while the snapshot is written
	snapshotID          string                 // of the snapshot on disk; guarded by snapshotMu
	newlyChangedRows    atomic.Int64           // rows that may differ from both the snapshot and its changes
	snapshotWanted      chan struct{}
	changesWanted       chan struct{}
	verificationWanted  chan struct{}
	rebuilds            sync.WaitGroup
	ctx                 context.Context // bounds all background work
	cancel              context.CancelFunc
	following           context.Context // ends to stop following after the current change
	stopFollowing       context.CancelFunc
	background          sync.WaitGroup
}

// Start loads the lists. It then brings the index up to date and follows the store in the background until Close. It subscribes first, so
// no change in between is missed.
func (f *Feed) Start(ctx context.Context, index *search.Index) error {
	f.index = index
	f.files = filesearch.New(filesearch.Config{Store: f.store, Desk: f.desk, Records: index, Changed: f.repeatSearches})
	f.subscription = f.store.Subscribe(16)
	f.revision.advance(f.store.Revision())
	f.received.advance(f.revision.Load())
	f.redactions = f.store.Redactions()
	f.ctx, f.cancel = context.WithCancel(context.Background())
	f.following, f.stopFollowing = context.WithCancel(f.ctx)
	if err := f.load(ctx); err != nil {
		f.subscription.Close()
		f.stopAndWait()
		return err
	}
	f.loadIndex()
	f.files.Start(f.tables)
	f.background.Go(func() { f.follow(f.ctx) })
	f.startUpkeep()
	return nil
}

// stopAndWait cancels all background work and waits for it.
func (f *Feed) stopAndWait() {
	f.cancel()
	f.rebuilds.Wait()
	f.background.Wait()
	f.files.Close()
}

// closeTimeout limits how long Close waits for the index, which saves the next start from rebuilding it.
const closeTimeout = 2 * time.Second

// Close stops following the store and waits for the background work. Before that it applies the outstanding changes as far as
// closeTimeout allows, saves a snapshot if worthwhile, and records the index's position.
func (f *Feed) Close() {
	ctx, cancel := context.WithTimeout(context.Background(), closeTimeout)
	defer cancel()
	defer f.stopAndWait()
	context.AfterFunc(ctx, f.cancel)
	f.stopFollowing()
	f.background.Wait()
	for !f.failed.Load() && f.revision.Load() < f.store.Revision() && ctx.Err() == nil {
		select {
		case set, open := <-f.subscription.C():
			if !open {
				return
			}
			f.receive(ctx, set)
		case <-f.queueReady():
			f.applyQueued(ctx)
		case <-ctx.Done():
		}
	}
	f.subscription.Close()
	if f.isSnapshotOutdated(thresholdAtClose) {
		f.background.Go(func() { f.SaveSnapshot() })
	}
	f.index.Load()
	f.rebuilds.Wait()
	f.markIndex(0)
	f.FlushIndex(ctx)
}

// load counts the parked edits, and fills the lists from the snapshot or else from all records.
func (f *Feed) load(ctx context.Context) error {
	f.rowsCommit.Store(new(f.configuration.Commit()))
	if err := f.parked.recount(ctx); err != nil {
		return err
	}
	if restored, err := f.restoreSnapshot(ctx); restored || err != nil {
		f.changedSinceRelease += f.tables.Len() // Reading the snapshot and the index leaves garbage too.
		return err
	}
	return f.loadTables(ctx)
}

// loadTables reads all records into the lists, and counts every row as changed and not yet saved in the list snapshot.
func (f *Feed) loadTables(ctx context.Context) error {
	_, err := f.tables.Load(ctx)
	f.outdateSnapshot()
	f.changedSinceRelease += f.tables.Len()
	return err
}

// reloadAll reads all records into the lists again and starts rebuilding the index, after the store may have changed everywhere.
func (f *Feed) reloadAll(ctx context.Context) error {
	err := f.loadTables(ctx)
	f.files.NoticeAll()
	f.RebuildIndex()
	return err
}

// idleTime is how long the store must be unchanged for the feed to count as idle.
const idleTime = 15 * time.Second

// follow applies changes of the store and of the configuration until the feed ends, and does housekeeping while nothing changes.
func (f *Feed) follow(ctx context.Context) {
	f.configuration.Follow(ctx) // a publication committed just before the last stop may not have been applied
	idle := time.NewTimer(idleTime)
	defer idle.Stop()
	for {
		select {
		case <-f.following.Done():
			return
		case <-f.configuration.Changed():
			f.logFailure(ctx, f.applyConfiguration(ctx))
			idle.Reset(idleTime)
		case <-f.index.Resets():
			f.RebuildIndex()
			idle.Reset(idleTime)
		case <-idle.C:
			f.releaseMemory()
			wakeup.Signal(f.snapshotWanted) // the scheduler may have done work that changed no record
			wakeup.Signal(f.verificationWanted)
			if !f.markIndex(0) {
				idle.Reset(idleTime)
			}
		case set, open := <-f.subscription.C():
			if !open {
				return
			}
			f.receive(ctx, set)
			f.markIndex(maxUnmarkedDocuments)
			idle.Reset(idleTime)
		case <-f.queueReady():
			f.applyQueued(ctx)
			f.markIndex(maxUnmarkedDocuments)
			idle.Reset(idleTime)
		}
	}
}

// releaseMemoryAfter is the number of changed records after which releasing memory is worthwhile.
const releaseMemoryAfter = 1000

// releaseMemory returns freed memory to the operating system after heavy work. The runtime would take minutes to do so.
func (f *Feed) releaseMemory() {
	if f.changedSinceRelease > releaseMemoryAfter {
		debug.FreeOSMemory()
		f.changedSinceRelease = 0
	}
}

// handleChanges applies a change set and advances the feed's revision. On an error it marks the feed as failed and logs the error.
func (f *Feed) handleChanges(ctx context.Context, set store.ChangeSet) {
	err := f.applyChanges(ctx, set)
	f.changedSinceRelease += len(set.Records)
	if count := f.store.Redactions(); count != f.redactions {
		f.redactions = count
		f.saveAfterErasure()
	}
	if err != nil {
		f.failed.Store(true)
	}
	f.revision.advance(set.Revision)
	f.logFailure(ctx, err)
}

// CatchUp waits until the lists and the index show everything that the store holds now, or until ctx or the feed ends.
func (f *Feed) CatchUp(ctx context.Context) { f.awaitRevision(ctx, f.store.Revision()) }

// awaitRevision waits until the lists and the index have reached a revision of the store. It returns false if ctx or the feed ends first.
func (f *Feed) awaitRevision(ctx context.Context, wanted uint64) bool {
	return f.revision.await(ctx, f.ctx, wanted)
}

// logFailure logs that a change could not be applied to the lists, unless err is nil or ctx has ended.
func (f *Feed) logFailure(ctx context.Context, err error) {
	if err != nil && ctx.Err() == nil {
		f.log.Error("an edit is not shown yet; it will appear after the next start", "error", err)
	}
}

// applyConfiguration recomputes all rows, because phases and due times depend on the configuration in force, and tells the interface to
// reload. If the kinds' fields changed, it also rebuilds the search index.
func (f *Feed) applyConfiguration(ctx context.Context) error {
	commit := f.configuration.Commit()
	redefined, err := f.tables.Redefine(ctx, f.desk.Kinds())
	if err != nil {
		return err
	}
	if redefined {
		f.RebuildIndex() // the searchable fields have changed
	} else if err := f.loadTables(ctx); err != nil {
		return err
	}
	f.outdateSnapshot()
	f.rowsCommit.Store(&commit)
	wakeup.Signal(f.snapshotWanted)
	f.changes.Send(site.ChangeEvent{IDs: []string{}, Kinds: []string{broadcast.AllKinds}, Sync: true, Config: true})
	return nil
}

// applyChanges updates the lists and the index for a change set, applies a newly published configuration, and sends the change event.
func (f *Feed) applyChanges(ctx context.Context, set store.ChangeSet) error {
	event := site.ChangeEvent{IDs: []string{}, Kinds: []string{}, Sync: true}
	if len(set.Moved) > 0 || set.Everything {
		if err := f.parked.recount(ctx); err != nil {
			return err
		}
	}
	if set.Everything {
		if err := f.reloadAll(ctx); err != nil {
			return err
		}
		event.Kinds, event.Config = []string{broadcast.AllKinds}, true
		f.configuration.Follow(ctx)
		f.changes.Send(event)
		return nil
	}
	if err := f.refreshRecords(set.Records, &event); err != nil {
		return err
	}
	if slices.Contains(set.Records, desk.RepositoryID) {
		event.Config = true
		f.configuration.Follow(ctx)
	}
	f.changes.Send(event)
	return nil
}

// refreshRecords updates the rows and search documents of the changed records, queues them for pending work, and refreshes the rows
// that depend on them. It adds their ids and kinds to event.
func (f *Feed) refreshRecords(ids []record.ID, event *site.ChangeEvent) error {
	states, gone, err := f.indexRecords(ids)
	if err != nil {
		return err
	}
	f.noteUnsaved(len(ids))
	related := f.modules.related(f.tables, states)
	if affected := append(slices.Clip(ids), related...); len(affected) <= broadcast.MaxIDs {
		for _, id := range affected {
			event.IDs = append(event.IDs, id.String())
		}
	}
	kinds := map[string]bool{}
	for _, kind := range f.tables.Remove(gone...) { // their creation was refused or withdrawn
		kinds[kind] = true
	}
	f.pending.Add(states...)
	for _, state := range states {
		kinds[state.Kind] = true
	}
	event.Kinds = append(event.Kinds, slices.Sorted(maps.Keys(kinds))...)
	f.tables.Refresh(states...)
	for _, id := range ids { // also those without a record: the leader may be waiting for a notice that is parked on one
		if f.parked.of(id) > 0 {
			f.pending.AddParked(id)
		}
	}
	if err := f.refreshRows(related); err != nil {
		return err
	}
	dependents, err := f.refreshDependents(states)
	if dependents {
		event.IDs, event.Kinds = []string{}, []string{broadcast.AllKinds}
	}
	return err
}

// readRecords reads records, and returns separately the ids of those that no longer exist.
func (f *Feed) readRecords(ids []record.ID) (states []*record.State, gone []record.ID, err error) {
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

// refreshDependents updates the list rows that the areas derive from the changed records, and queues those rows' records for pending work.
// It reports whether there were any.
func (f *Feed) refreshDependents(changed []*record.State) (bool, error) {
	found := false
	for _, source := range changed {
		for batch := range slices.Chunk(f.modules.dependents(f.tables, source), refreshBatchSize) {
			dependents, _, err := f.readRecords(batch)
			if err != nil {
				return found, err
			}
			f.pending.Add(dependents...)
			f.tables.Refresh(dependents...)
			f.noteUnsaved(len(dependents))
			found = true
		}
	}
	return found, nil
}

// refreshRows rereads records that have not changed themselves, updates their list rows, and adds them to the count of unsaved rows.
func (f *Feed) refreshRows(ids []record.ID) error {
	states, _, err := f.readRecords(ids)
	f.tables.Refresh(states...)
	f.noteUnsaved(len(states))
	return err
}

// Revision returns the revision of the store that the lists and the index have reached.
func (f *Feed) Revision() uint64 { return f.revision.Load() }

// Files returns the index of the contents of attachments. It is nil before Start.
func (f *Feed) Files() *filesearch.Index { return f.files }
