package api

import (
	"context"

	"holdfast/backend/core/fault"
	"holdfast/backend/site"
	"holdfast/backend/web"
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

type settleConflictsInput struct {
	Body struct {
		Items []site.SettlementRequest `json:"items" minItems:"1" maxItems:"2000"`
	}
}

// settleConflicts settles the items one after another, so that each is checked against the result of those before it.
func (s *routes) settleConflicts(ctx context.Context, in *settleConflictsInput) (*web.Body[SettlementResults], error) {
	v, err := s.Services(ctx, site.OpSettle)
	if err != nil {
		return nil, err
	}
	var all SettlementResults
	err = site.WithSettler(ctx, v, func(s site.Settler) error {
		for _, item := range in.Body.Items {
			result := SettlementResult{Result: "settled"}
			if wasOpen, err := s.Settle(ctx, &item, len(in.Body.Items) == 1); err != nil {
				result = SettlementResult{"refused", &site.ReasonView{Code: string(fault.CodeOf(err)), Sentence: fault.MessageOf(err)}}
			} else if !wasOpen {
				result.Result = "not_open"
			}
			all.Results = append(all.Results, result)
		}
		return nil
	})
	return web.Respond(all, err)
}
