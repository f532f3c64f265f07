package api

import (
	"context"

	"holdfast/backend/core/fault"
	"holdfast/backend/site"
)

// SettlementResult says what became of one SettlementRequest.
type SettlementResult struct {
	Result string           `json:"result" enum:"settled,not_open,refused" doc:"not_open: it was settled before, so nothing was changed"`
	Reason *site.ReasonView `json:"reason,omitempty"`
}

// SettlementResults holds a result for each requested item, in the same order.
type SettlementResults struct {
	Results []SettlementResult `json:"results"`
}

type SettleConflictsInputBody struct {
	Items []site.SettlementRequest `json:"items" minItems:"1" maxItems:"2000"`
}

// settleConflicts settles the items one after another, so that each is checked against the result of those before it.
func settleConflicts(ctx context.Context, r *site.ReadContext, in *SettleConflictsInputBody) (SettlementResults, error) {
	var all SettlementResults
	err := site.WithSettler(ctx, r.Services, func(s site.Settler) error {
		for _, item := range in.Items {
			result := SettlementResult{Result: "settled"}
			if wasOpen, err := s.Settle(ctx, &item, len(in.Items) == 1); err != nil {
				result = SettlementResult{"refused", &site.ReasonView{Code: string(fault.CodeOf(err)), Sentence: fault.MessageOf(err)}}
			} else if !wasOpen {
				result.Result = "not_open"
			}
			all.Results = append(all.Results, result)
		}
		return nil
	})
	return all, err
}
