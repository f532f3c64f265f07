package projection

import (
	"context"
	"maps"
	"slices"
	"sync"

	"holdfast/backend/engine/record"
	"holdfast/backend/engine/store"
	"holdfast/backend/site/parked"
)

// parkedCounts holds the number of parked actions of each record, for the lists.
type parkedCounts struct {
	store *store.Store
	mu    sync.RWMutex
	count map[record.ID]int
}

// of returns the number of parked actions of a record.
func (c *parkedCounts) of(id record.ID) int {
	c.mu.RLock()
	defer c.mu.RUnlock()
	return c.count[id]
}

// recordIDs returns the records that have parked edits.
func (c *parkedCounts) recordIDs() []record.ID {
	c.mu.RLock()
	defer c.mu.RUnlock()
	return slices.Collect(maps.Keys(c.count))
}

// recount counts all parked actions again. There are few, because each waits for a person.
func (c *parkedCounts) recount(ctx context.Context) error {
	edits, err := parked.All(ctx, c.store)
	if err != nil {
		return err
	}
	count := map[record.ID]int{}
	for _, action := range parked.Group(edits) {
		for _, id := range action.Records() {
			count[id]++
		}
	}
	c.mu.Lock()
	defer c.mu.Unlock()
	c.count = count
	return nil
}

// ParkedEdits returns the number of parked actions of a record, as its row shows it.
func (f *Feed) ParkedEdits(id record.ID) int { return f.parked.of(id) }
