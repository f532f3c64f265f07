package service

import (
	"cmp"
	"context"
	"strings"
	"time"

	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/desk"
	"holdfast/backend/engine/record"
	"holdfast/backend/itsm/finance"
	"holdfast/backend/service/metrics"
	"holdfast/backend/site"
)

// AccountingMonths lists the months with their status.
type AccountingMonths struct {
	Currency string            `json:"currency"`
	Months   []AccountingMonth `json:"months" doc:"the newest first, back to the first closed month, and at least 13"`
	Obstacle string            `json:"obstacle,omitempty" doc:"why the reader cannot close a month on this device"`
}

// AccountingMonth is one month of the books. Amounts are in cents.
type AccountingMonth struct {
	Month     string       `json:"month" doc:"such as 2026-10"`
	Status    string       `json:"status" enum:"open,closed,earlier" doc:"earlier: before the first closed month"`
	Total     int64        `json:"total" doc:"the cost up to today, including adjustments"`
	Adjusted  int64        `json:"adjusted" doc:"the part of the total that is adjustments"`
	CanClose  bool         `json:"canClose"`
	CanReopen bool         `json:"canReopen"`
	Events    []MonthEvent `json:"events" doc:"when it was closed and reopened, the oldest first"`
	Currency  string       `json:"currency,omitempty" doc:"of the amounts, if the month was closed in another one than that of the list"`
}

// MonthEvent is a close or a reopening.
type MonthEvent struct {
	Month    string    `json:"month"`
	Reopened bool      `json:"reopened"`
	At       time.Time `json:"at"`
	By       *site.Ref `json:"by,omitempty"`
	Reason   string    `json:"reason,omitempty"`
	Pending  bool      `json:"pending" doc:"it has not been committed yet"`
}

// ListMonths returns the months with their totals, their events and what the reader can do with them.
func ListMonths(ctx context.Context, r *site.ReadContext, _ *site.LocaleParams, localizer site.Localizer) (AccountingMonths, error) {
	list := AccountingMonths{Currency: r.Currencies().Base}
	mayReopen := checkPermissions(r, MayClose, MayReopen) == nil
	err := withBooks(ctx, r, localizer.Location, func(b *Books, _ *metrics.Facts) {
		obstacle, current := b.checkReadyToClose(), finance.MonthOf(b.today())
		if obstacle != nil {
			list.Obstacle = localizer.Text(fault.MessageOf(obstacle))
		}
		for month := current; month >= min(current-12, cmp.Or(b.Closed.First, current)); month-- {
			view := b.monthView(month)
			view.CanClose = obstacle == nil && b.checkIsNext(month) == nil
			view.CanReopen = mayReopen && month == b.journal.LastClose().Month
			list.Months = append(list.Months, view)
		}
	})
	return list, err
}

// monthView returns the status, the totals and the events of a month.
func (b *Books) monthView(month finance.Month) AccountingMonth {
	currency := b.Closed.CurrencyOf(month)
	_, sum := b.in(currency).serviceCosts(b.untilToday(month.Period()))
	view := AccountingMonth{Month: month.String(), Status: "open", Total: sum.Total, Adjusted: sum.Adjusted, Events: []MonthEvent{}}
	if currency != b.Currency {
		view.Currency = currency
	}
	if b.journal.IsClosed(month) {
		view.Status = "closed"
	} else if month < b.Closed.First {
		view.Status = "earlier"
	}
	for _, event := range b.journal.Events {
		if event.Month == month {
			view.Events = append(view.Events, eventView(b.r, event))
		}
	}
	return view
}

// eventView returns an event with its author, time and reason.
func eventView(r *site.ReadContext, event finance.Event) MonthEvent {
	view := MonthEvent{Month: event.Month.String(), Reopened: event.Reopens}
	if state := EventRecord(r.Desk.Records(), finance.EventID(event.Sequence)); state != nil {
		view.At, view.By = state.Created.When().Time().UTC(), r.Ref(state.Created.Author)
		view.Reason, view.Pending = state.Text(finance.FieldReason), state.Pending > 0
	}
	return view
}

// CloseMonth closes a month with the amounts that this device computes now.
func CloseMonth(ctx context.Context, r *site.ReadContext, monthText string, total *int64) (MonthEvent, error) {
	month, err := parseMonth(monthText)
	if err == nil { // wait for the lists, so that what was saved just before the close is part of it
		err = r.WithCompleteIndex(ctx, func() error { return nil })
	}
	if err != nil {
		return MonthEvent{}, err
	}
	var event finance.Event
	var statements []record.Draft
	cacheErr := withBooks(ctx, r, r.Zone(), func(b *Books, cached *metrics.Facts) {
		event, statements, err = b.PrepareClose(month, total, cached)
	})
	if err = cmp.Or(cacheErr, err); err == nil {
		_, err = saveEvent(ctx, r, event, "", statements)
	}
	return eventView(r, event), err
}

// ReopenMonth reopens the last closed month. Its statements stay in the store, but no longer count.
func ReopenMonth(ctx context.Context, r *site.ReadContext, monthText, reason string) (MonthEvent, error) {
	const op = "finance.reopenMonth"
	month, err := parseMonth(monthText)
	journal, reason := Journal(r.Cache), strings.TrimSpace(reason)
	switch {
	case err != nil:
		return MonthEvent{}, err
	case month != journal.LastClose().Month:
		return MonthEvent{}, fault.New(fault.Conflict, op, i18n.T(
			"finance.notLastClosed", "Only the last closed month can be reopened, and that is not {{.month}}.", "month",
			MonthLabel(month),
		))
	case reason == "":
		return MonthEvent{}, fault.New(fault.Invalid, op, desk.ReopenReasonMessage)
	}
	event, err := nextEvent(r, journal, month)
	if event.Reopens = true; err == nil {
		_, err = saveEvent(ctx, r, event, reason, nil)
	}
	return eventView(r, event), err
}
