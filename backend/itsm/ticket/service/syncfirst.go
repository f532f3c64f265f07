package service

import (
	"holdfast/backend/core/limit"
	"holdfast/backend/engine/query"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/workflow"
	"holdfast/backend/itsm/ticket"
)

const (
	// newestFirst and openFirst are how many tickets a new device syncs before the rest: the most recently changed ones, then open
	// ones.
	newestFirst, openFirst = 50, 600
	// maxSyncFirstPages limits how many list pages are searched for them, because the lists also hold other sites' tickets.
	maxSyncFirstPages = 20
)

// ticketsToSyncFirst returns the tickets of a space that a new device downloads first: the most recently edited ones, then the most
// recently edited open ones. A ticket may occur twice.
func ticketsToSyncFirst(tables *query.Tables, space record.Space) []record.ID {
	open := map[string][]string{query.FacetPhase: {string(workflow.Open)}}
	return append(recentlyChanged(tables, space, nil, newestFirst), recentlyChanged(tables, space, open, openFirst)...)
}

// recentlyChanged returns the ids of a space's tickets that match the filters, the most recently changed first, up to maxCount. It
// searches at most maxSyncFirstPages list pages.
func recentlyChanged(tables *query.Tables, space record.Space, filters map[string][]string, maxCount int) []record.ID {
	tickets := tables.For(ticket.Incident)
	var ids []record.ID
	for page := range maxSyncFirstPages {
		found, err := tickets.List(query.Request{
			Filters: filters, Order: query.OrderChanged, Descending: true, Offset: page * limit.PageRowsMax, Limit: limit.PageRowsMax,
		})
		if err != nil || len(found.Rows) == 0 {
			return ids // without them, people wait for the full sync
		}
		for i := range found.Rows {
			if found.Rows[i].Space == space && len(ids) < maxCount {
				ids = append(ids, found.Rows[i].ID)
			}
		}
		if len(ids) == maxCount {
			break
		}
	}
	return ids
}
