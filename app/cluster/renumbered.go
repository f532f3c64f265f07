package cluster

import (
	"context"
	"fmt"
	"slices"
	"strings"
	"sync"
	"time"

	"holdfast/app/api"
	"holdfast/backend/desk"
	"holdfast/backend/engine/record"
)

// checkRenumbered is the name of the check that renumberedChecks gives.
const checkRenumbered = "records_renumbered"

// renumberings caches when recoveries renumbered records, because finding out reads their histories.
type renumberings struct {
	mu       sync.Mutex
	revision uint64      // of the former numbers that times was computed from
	times    []time.Time // the latest one of each record
}

// renumberedChecks says for a week that a recovery has renumbered records. It relies on the records alone, so every device that holds them
// says it.
func (s *Replica) renumberedChecks(ctx context.Context) []api.Check {
	count := s.renumberedCount(ctx)
	if count == 0 {
		return nil
	}
	return []api.Check{{
		Name: checkRenumbered, Count: count,
		Sentence: fmt.Sprintf("Tickets or other records were renumbered after a recovery (%d in total). A former number may now belong to another "+
			"ticket as well; search finds both. The Sync screen lists the old and new numbers.", count),
	}}
}

// renumberedCount counts the records that recoveries renumbered in the last week.
func (s *Replica) renumberedCount(ctx context.Context) (count int) {
	cache := &s.renumbered
	if s.Book.Generation() == 0 {
		return 0
	}
	cache.mu.Lock()
	defer cache.mu.Unlock()
	if revision := s.Tables.FormerNumbersRevision(); revision != cache.revision {
		times, err := s.renumberingTimes(ctx)
		s.try(ctx, "the renumbered records could not be read", err)
		if err == nil {
			cache.revision, cache.times = revision, times
		}
	}
	now := s.wall()
	for _, at := range cache.times {
		if now.Sub(at).Abs() <= putBackTold {
			count++
		}
	}
	return count
}

// renumberingTimes gives when a recovery last renumbered each record. Imports and moves between sites leave former numbers too, and do not
// count.
func (s *Replica) renumberingTimes(ctx context.Context) ([]time.Time, error) {
	var times []time.Time
	for _, one := range s.Tables.Renumbered() {
		site := one.Row.Space.Site()
		if site != "" && !slices.ContainsFunc(one.Former, func(number string) bool { return strings.Contains(number, "-"+site+"-") }) {
			continue // this spares reading the history of every imported ticket
		}
		history, err := s.Store.History(ctx, one.Row.ID)
		if err != nil {
			return nil, err
		}
		for _, change := range slices.Backward(history) {
			if change.Action == desk.ActionRecover && change.Field == record.FieldFormerNumbers {
				times = append(times, change.At.Time())
				break
			}
		}
	}
	return times, nil
}
