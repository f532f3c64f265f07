package service

import (
	"cmp"
	"slices"

	"holdfast/backend/core/clock"
	"holdfast/backend/engine/record"
)

// The number of tickets of each category in a new note. The limits are separate, so that a backlog cannot crowd out deadlines that can
// still be met.
const (
	maxHeld    = 30
	maxDue     = 30
	maxOverdue = 10
)

// AttentionItem is a ticket with the time at which it is due or its hold ends.
type AttentionItem struct {
	Ticket record.ID
	At     clock.Stamp
	Held   bool
}

// SelectForHandover picks a limited number of tickets for a shift handover note: the next to come off hold or fall due, then the most
// recently overdue. moreComing and moreOverdue count those that it left out. It sorts found in place.
func SelectForHandover(found []AttentionItem, now clock.Stamp) (chosen []AttentionItem, moreComing, moreOverdue int) {
	earliestFirst := func(a, b AttentionItem) int { return cmp.Compare(a.At, b.At) }
	slices.SortFunc(found, earliestFirst)
	var held, due, overdue []AttentionItem
	for _, item := range found {
		switch {
		case item.Held:
			held = append(held, item)
		case item.At > now:
			due = append(due, item)
		default:
			overdue = append(overdue, item)
		}
	}
	coming := slices.Concat(held[:min(len(held), maxHeld)], due[:min(len(due), maxDue)])
	slices.SortStableFunc(coming, earliestFirst)
	slices.Reverse(overdue)
	latest := overdue[:min(len(overdue), maxOverdue)]
	return slices.Concat(coming, latest), len(held) + len(due) - len(coming), len(overdue) - len(latest)
}
