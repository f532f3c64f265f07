package httpapi

import (
	"context"

	financeservice "holdfast/backend/itsm/finance/service"
	"holdfast/backend/site"
)

// CloseMonthRequest confirms a preview.
type CloseMonthRequest struct {
	Total *int64 `json:"total,omitempty" doc:"the previewed total in cents; if it is given and has changed, the month is not closed"`
}

// ReopenMonthRequest explains a reopening.
type ReopenMonthRequest struct {
	Reason string `json:"reason" maxLength:"500"`
}

type closeInput struct {
	Month string `path:"month" doc:"such as 2026-10"`
	Body  CloseMonthRequest
}

type reopenInput struct {
	Month string `path:"month" doc:"such as 2026-10"`
	Body  ReopenMonthRequest
}

func closeMonth(ctx context.Context, r *site.ReadContext, in *closeInput) (financeservice.MonthEvent, error) {
	return financeservice.CloseMonth(ctx, r, in.Month, in.Body.Total)
}

func reopenMonth(ctx context.Context, r *site.ReadContext, in *reopenInput) (financeservice.MonthEvent, error) {
	return financeservice.ReopenMonth(ctx, r, in.Month, in.Body.Reason)
}
