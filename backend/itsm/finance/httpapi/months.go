package httpapi

import (
	"cmp"
	"context"
	"net/http"
	"strings"

	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/engine/record"
	"holdfast/backend/itsm/finance"
	financeservice "holdfast/backend/itsm/finance/service"
	"holdfast/backend/service/metrics"
	"holdfast/backend/site"
	"holdfast/backend/web"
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

// registerMonths adds the routes that list, close and reopen months.
func (s routes) registerMonths(router *web.Router) {
	web.Handle(
		router, http.MethodGet, "/finance/months", "list-months", "List the open and closed months with their costs, in cents",
		web.WithReadContext(s.Server, web.Localized(financeservice.ListMonths)),
	)
	web.Handle(
		router, http.MethodPost, "/finance/months/{month}/close", "close-month",
		"Close a month, so that later corrections are booked as adjustments", web.WithReadContext(s.Server, closeMonth),
	)
	web.Handle(
		router, http.MethodPost, "/finance/months/{month}/reopen", "reopen-month", "Reopen the last closed month",
		web.WithReadContext(s.Server, reopenMonth),
	)
}

// closeMonth closes a month with the amounts that this device computes now.
func closeMonth(ctx context.Context, r *site.ReadContext, in *closeInput) (financeservice.MonthEvent, error) {
	month, err := financeservice.ParseMonth(in.Month)
	if err == nil { // wait for the lists, so that what was saved just before the close is part of it
		err = r.WithCompleteIndex(ctx, func() error { return nil })
	}
	if err != nil {
		return financeservice.MonthEvent{}, err
	}
	var event finance.Event
	var statements []record.Draft
	cacheErr := financeservice.WithBooks(ctx, r, r.Zone(), func(b *financeservice.Books, cached *metrics.Facts) {
		event, statements, err = b.PrepareClose(month, in.Body.Total, cached)
	})
	if err = cmp.Or(cacheErr, err); err == nil {
		_, err = financeservice.SaveEvent(ctx, r, event, "", statements)
	}
	return financeservice.EventView(r, event), err
}

// reopenMonth reopens the last closed month. Its statements stay in the store, but no longer count.
func reopenMonth(ctx context.Context, r *site.ReadContext, in *reopenInput) (financeservice.MonthEvent, error) {
	const op = "finance.reopenMonth"
	month, err := financeservice.ParseMonth(in.Month)
	journal, reason := financeservice.Journal(r.Cache), strings.TrimSpace(in.Body.Reason)
	switch {
	case err != nil:
		return financeservice.MonthEvent{}, err
	case month != journal.LastClose().Month:
		return financeservice.MonthEvent{}, fault.New(fault.Conflict, op, i18n.T(
			"finance.notLastClosed", "Only the last closed month can be reopened, and that is not {{.month}}.", "month",
			financeservice.MonthLabel(month),
		))
	case reason == "":
		return financeservice.MonthEvent{}, fault.New(
			fault.Invalid, op, i18n.T("finance.reasonRequired", "Enter the reason for reopening the month."),
		)
	}
	event, err := financeservice.NextEvent(r, journal, month)
	if event.Reopens = true; err == nil {
		_, err = financeservice.SaveEvent(ctx, r, event, reason, nil)
	}
	return financeservice.EventView(r, event), err
}
