package service

import (
	"context"
	"slices"
	"time"

	"holdfast/backend/itsm/asset/stocktake"
	"holdfast/backend/site"
)

// ListedStocktake summarises all rounds of one stock-take.
type ListedStocktake struct {
	Site  string    `json:"site" doc:"the code of its site"`
	ID    string    `json:"id" doc:"the id of one of its rounds, preferably an open one"`
	Place string    `json:"place"`
	Begun time.Time `json:"begun"`
	Open  bool      `json:"open"`
}

// StocktakeList lists the stock-takes, newest first.
type StocktakeList struct {
	Stocktakes []ListedStocktake `json:"stocktakes"`
}

// ListStocktakes groups all rounds into stock-takes and returns them newest first.
func ListStocktakes(_ context.Context, r *site.ReadContext) (StocktakeList, error) {
	var rounds []stocktake.RoundInfo
	for _, state := range r.Cache.Find(stocktake.Round, nil) {
		rounds = append(rounds, stocktake.RoundInfoOf(state))
	}
	list := StocktakeList{Stocktakes: []ListedStocktake{}}
	for _, group := range slices.Backward(stocktake.Group(rounds)) {
		entry := ListedStocktake{ID: group[0].ID.String(), Site: group[0].Site, Place: group[0].Place, Begun: group[0].Begun.Time()}
		isComplete := stocktake.IsComplete(group)
		for _, round := range group {
			if !round.IsFinished && !isComplete {
				entry.ID, entry.Open = round.ID.String(), true
			}
		}
		list.Stocktakes = append(list.Stocktakes, entry)
	}
	return list, nil
}
