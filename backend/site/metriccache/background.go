package metriccache

import (
	"context"
	"time"
)

const (
	// quietPeriod is how long the store must stay unchanged before the facts are updated. That keeps the work away from the start of the
	// program and from bursts of edits.
	quietPeriod = 2 * time.Second
	// maxBusyPeriods is the number of periods after which they are updated even though the store keeps changing.
	maxBusyPeriods = 30
)

// Run keeps the facts up to date until ctx ends. Failures are logged, and repeated after the next edit.
func (c *Cache) Run(ctx context.Context) {
	tick := time.NewTicker(quietPeriod)
	defer tick.Stop()
	seen, behind, busy := c.Store.Revision(), true, 0
	for {
		select {
		case <-ctx.Done():
			return
		case <-tick.C:
		}
		if revision := c.Store.Revision(); revision != seen {
			if seen, behind, busy = revision, true, busy+1; busy < maxBusyPeriods {
				continue
			}
		}
		if c.discarded.Swap(false) || behind {
			if err := c.Update(ctx); err != nil && ctx.Err() == nil {
				c.Log.Warn("the data for reports could not be prepared", "error", err)
			}
			behind, busy = false, 0
		}
	}
}

// Update brings the facts up to date, and saves them if many have changed.
func (c *Cache) Update(ctx context.Context) error { return c.catchUp(ctx, c.Rules()) }

// startProgress begins to count the records of an update. total is 0 when the update has ended.
func (c *Cache) startProgress(total int) {
	c.toRead.Store(int64(total))
	c.read.Store(0)
}

// Progress returns how many records the running update has read, and how many it expects. total is 0 if none is running.
func (c *Cache) Progress() (done, total int) {
	total = int(c.toRead.Load())
	return min(int(c.read.Load()), total), total
}
