package service

import (
	"bytes"
	"cmp"
	"context"
	"slices"

	"holdfast/backend/core/clock"
	"holdfast/backend/desk"
	"holdfast/backend/engine/query"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/search"
	"holdfast/backend/engine/trait"
	"holdfast/backend/itsm/routing"
	"holdfast/backend/itsm/ticket"
)

// maxTextLength is the number of characters of a ticket's title and description for which the frontend requests suggestions.
const maxTextLength = 1000

// ReplayResult is the accuracy of the suggestions for the newest tickets.
type ReplayResult struct {
	Replayed int
	Fields   map[string]*routing.Accuracy
}

// replay is one measurement. It moves through the tickets in the order of their creation.
type replay struct {
	records   *desk.RecordCache
	tickets   *query.Table
	index     earlierTickets
	baselines map[string]*routing.Baseline
	described map[record.ID]routing.Neighbour
	available map[string]bool // by the facet key of a service or team
}

// earlierTickets is the search index without the later tickets, which then do not count towards how rare a word is either.
type earlierTickets struct {
	all   Searcher
	later map[record.ID]bool
}

// Search returns the best hits among the earlier tickets.
func (e earlierTickets) Search(ctx context.Context, q search.Request) ([]search.Hit, error) {
	q.Hides = func(id record.ID) bool { return e.later[id] }
	return e.all.Search(ctx, q)
}

// Replay computes the suggestions for up to count of the newest tickets, each from only the tickets that were created before it, and
// compares them with its present values. The baseline comes from the lists, so only those tickets and their neighbours are read.
func Replay(ctx context.Context, records *desk.RecordCache, tickets *query.Table, index Searcher, count int) (ReplayResult, error) {
	all, err := oldestFirst(tickets)
	if err != nil {
		return ReplayResult{}, err
	}
	newest := all[max(len(all)-count, 0):]
	r := replay{
		records: records, tickets: tickets, index: earlierTickets{index, map[record.ID]bool{}},
		baselines: map[string]*routing.Baseline{}, described: map[record.ID]routing.Neighbour{}, available: map[string]bool{},
	}
	result := ReplayResult{Replayed: len(newest), Fields: map[string]*routing.Accuracy{}}
	for _, field := range suggestedFields() {
		result.Fields[field], r.baselines[field] = &routing.Accuracy{}, &routing.Baseline{}
	}
	for _, each := range all {
		if each.created >= newest[0].created {
			r.index.later[each.id] = true
		}
	}
	learned := 0
	for _, current := range newest {
		for ; all[learned].created < current.created; learned++ {
			r.learn(all[learned].id)
		}
		neighbours, err := Neighbours(ctx, r.index, r.textOf(current.id), current.id, r.describe)
		if err != nil {
			return ReplayResult{}, err
		}
		for field, accuracy := range result.Fields {
			accuracy.Count(r.describe(current.id).Values[field], r.baselines[field].Guess, routing.Suggest(neighbours, field))
		}
	}
	return result, records.Err()
}

// datedTicket is a ticket with the time of its creation. For an imported ticket, that is the time in the source tool.
type datedTicket struct {
	id      record.ID
	created clock.Stamp
}

// oldestFirst returns the incidents and requests in the order of their creation.
func oldestFirst(tickets *query.Table) ([]datedTicket, error) {
	ids, err := tickets.Select(query.Request{Filters: map[string][]string{query.FacetKind: {ticket.Incident, ticket.Request}}})
	all := make([]datedTicket, 0, len(ids))
	for _, id := range ids {
		if row, listed := tickets.Row(id); listed {
			all = append(all, datedTicket{id, row.Created})
		}
	}
	slices.SortFunc(all, func(a, b datedTicket) int {
		return cmp.Or(cmp.Compare(a.created, b.created), bytes.Compare(a.id[:], b.id[:]))
	})
	return all, err
}

// learn makes a ticket known to the search and to the baselines.
func (r *replay) learn(id record.ID) {
	delete(r.index.later, id)
	row, listed := r.tickets.Row(id)
	if !listed {
		return
	}
	for field, baseline := range r.baselines {
		for _, key := range r.tickets.Values(&row, field) {
			if key != query.None && (field == ticket.FieldCategory || r.isAvailable(key)) {
				baseline.Learn(key)
			}
		}
	}
}

// isAvailable reports whether the service or team with a facet key could be suggested. Guessing any other would weaken the baseline.
func (r *replay) isAvailable(key string) bool {
	available, known := r.available[key]
	if !known {
		var id record.ID
		available = id.UnmarshalText([]byte(key)) == nil && canBeSuggested(r.records.Get(id))
		r.available[key] = available
	}
	return available
}

// describe caches Describe, because many tickets have the same neighbours.
func (r *replay) describe(id record.ID) routing.Neighbour {
	if _, known := r.described[id]; !known {
		r.described[id] = Describe(r.records, id)
	}
	return r.described[id]
}

// textOf returns a ticket's title and the start of its description.
func (r *replay) textOf(id record.ID) string {
	state := cmp.Or(r.records.Get(id), &record.State{})
	text := []rune(state.Text(trait.FieldTitle) + "\n" + state.Text(trait.FieldDescription))
	return string(text[:min(len(text), maxTextLength)])
}
