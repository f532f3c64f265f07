package cluster

import (
	"context"
	"slices"
	"strings"
	"sync"
	"time"

	"holdfast/backend/core/i18n"
	"holdfast/backend/desk/membership"
	"holdfast/backend/engine/record"
	"holdfast/backend/site"
)

// checkRenumbered names the notice that a recovery has renumbered records.
const checkRenumbered = "records_renumbered"

// renumberings caches when recoveries renumbered records, because finding out reads their histories.
type renumberings struct {
	mu       sync.Mutex
	revision uint64      // of the former numbers that times was computed from
	times    []time.Time // the latest one of each record
}

// renumberedChecks returns a notice for one week after a recovery has renumbered records. It relies on the records alone, so every
// device that holds them shows it.
func (r *Replica) renumberedChecks(ctx context.Context) []site.Check {
	count := r.renumberedCount(ctx)
	if count == 0 {
		return nil
	}
	return []site.Check{{
		Name: checkRenumbered, Count: count,
		Sentence: i18n.T(
			"cluster.renumbered",
			"Tickets or other records were renumbered after a recovery ({{.total}} in total). A former number may now belong to another ticket as well; search finds both. The Sync screen lists the old and new numbers.",
			"total", count,
		),
	}}
}

// renumberedCount counts the records that recoveries renumbered in the last week. It refreshes the cached renumbering times if the former
// numbers have changed.
func (r *Replica) renumberedCount(ctx context.Context) (count int) {
	cache := &r.renumbered
	if r.Generations.Generation() == 0 {
		return 0
	}
	cache.mu.Lock()
	defer cache.mu.Unlock()
	if revision := r.Tables.FormerNumbersRevision(); revision != cache.revision {
		times, err := r.renumberingTimes(ctx)
		r.warnOnError(ctx, "the renumbered records could not be read", err)
		if err == nil {
			cache.revision, cache.times = revision, times
		}
	}
	now := r.wall()
	for _, at := range cache.times {
		if now.Sub(at).Abs() <= restoreNoticePeriod {
			count++
		}
	}
	return count
}

// renumberingTimes returns when a recovery last renumbered each record. Imports and moves between sites also leave former numbers, but
// do not count.
func (r *Replica) renumberingTimes(ctx context.Context) ([]time.Time, error) {
	var times []time.Time
	for _, item := range r.Tables.Renumbered() {
		site := item.Row.Space.Site()
		if site != "" && !slices.ContainsFunc(item.Former, func(number string) bool { return strings.Contains(number, "-"+site+"-") }) {
			continue // this spares reading the history of every imported ticket
		}
		history, err := r.Store.History(ctx, item.Row.ID)
		if err != nil {
			return nil, err
		}
		for _, change := range slices.Backward(history) {
			if change.Action == membership.ActionRecover && change.Field == record.FieldFormerNumbers {
				times = append(times, change.At.Time())
				break
			}
		}
	}
	return times, nil
}
