package metriccache

import (
	"context"

	"holdfast/backend/engine/visibility"
	"holdfast/backend/service/metrics"
)

// Source provides metric facts, either all of them or those that one reader may count.
type Source interface {
	// WithFacts brings the facts up to date and calls use with them. use must not modify or retain them, and must not call WithFacts.
	WithFacts(ctx context.Context, use func(*metrics.Facts)) error
	// Progress returns how many records the running update has read, and how many it expects. total is 0 if none is running.
	Progress() (done, total int)
	// ForReader returns the facts of the records that filter does not hide.
	ForReader(filter *visibility.Filter) Source
}

// readersFacts is a Source without the facts of other teams' restricted records.
type readersFacts struct {
	*Cache
	filter *visibility.Filter
}

// ForReader returns the facts without those of the restricted records that filter hides. Only facts are cached, never results, so nothing
// that one reader computed reaches another.
func (c *Cache) ForReader(filter *visibility.Filter) Source { return readersFacts{c, filter} }

// WithFacts brings the facts up to date and calls use with those that the reader may see, which are a copy if any are hidden.
func (r readersFacts) WithFacts(ctx context.Context, use func(*metrics.Facts)) error {
	return r.withFacts(ctx, func() {
		var hidden []int32
		for id, team := range r.Restricted {
			if r.filter.HidesTeam(team) {
				hidden = append(hidden, r.indexes[id])
			}
		}
		if len(hidden) == 0 {
			use(&r.Facts)
			return
		}
		use(r.Facts.Without(hidden))
	})
}
