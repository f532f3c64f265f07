package service

import (
	"context"
	"slices"
	"time"

	"holdfast/backend/engine/record"
	"holdfast/backend/itsm/asset/stocktake"
	"holdfast/backend/site"
)

// ListedStocktake summarises all rounds of one stock-take.
type ListedStocktake struct {
	ID    string    `json:"id" doc:"the id of one of its rounds, preferably an open one"`
	Place string    `json:"place"`
	Begun time.Time `json:"begun"`
	Open  bool      `json:"open"`
}

// StocktakeList lists the stock-takes, newest first.
type StocktakeList struct {
	Stocktakes []ListedStocktake `json:"stocktakes"`
}

// ListStocktakes groups all rounds into stock-takes and returns them newest first. A stock-take is open while any of its rounds is.
func ListStocktakes(_ context.Context, r *site.ReadContext) (StocktakeList, error) {
	var rounds []stocktake.RoundInfo
	table := r.Tables.For(stocktake.Round)
	for _, id := range table.Matching(nil) {
		if row, there := table.Row(id); there {
			rounds = append(rounds, stocktake.RoundInfo{ID: id, Place: row.Title, Begun: row.Created.Time()})
		}
	}
	slices.SortFunc(rounds, func(a, b stocktake.RoundInfo) int { return a.Begun.Compare(b.Begun) })
	list := StocktakeList{Stocktakes: []ListedStocktake{}}
	listed := map[record.ID]bool{}
	for _, first := range rounds {
		if listed[first.ID] {
			continue
		}
		entry := ListedStocktake{ID: first.ID.String(), Place: first.Place, Begun: first.Begun}
		for _, round := range stocktake.RelatedRounds(first.ID, rounds) {
			listed[round.ID] = true
			if r.RecordSummary(round.ID).Status != stocktake.Finished {
				entry.ID, entry.Open = round.ID.String(), true
			}
		}
		list.Stocktakes = append(list.Stocktakes, entry)
	}
	slices.Reverse(list.Stocktakes)
	return list, nil
}
