package connector

import (
	"context"
	"time"

	"holdfast/backend/core/clock"
	"holdfast/backend/desk"
	"holdfast/backend/engine/record"
	"holdfast/backend/itsm/connection"
	"holdfast/backend/remote"
)

// DueDeliveries returns the worker's deliveries that are due, oldest first, except those with uncommitted edits, which may already have
// been sent. Editing the connection makes all waiting ones due.
func (w *Worker) DueDeliveries(records *desk.RecordCache) (due []*record.State) {
	seen := w.runner.Desk.Records()
	for _, delivery := range records.Find(connection.KindDelivery, connection.WaitingDeliveriesFilter(w.Connection.ID)) {
		isDue := !delivery.Time(connection.FieldNextAttempt).After(w.runner.Now()) ||
			delivery.Changed.At.Time().Before(w.ConfiguredAt.Time())
		// A result that this node recorded just before it was killed may not be committed yet.
		if view := seen.Get(delivery.ID); isDue && view != nil && view.Pending == 0 && view.Changed == delivery.Changed &&
			delivery.Text(connection.FieldDeliveryStatus) == connection.Waiting {
			due = append(due, delivery)
		}
	}
	return due
}

// RecordAttempt saves the status and the server's response on deliveries, and counts the attempt. next is when to retry those that are
// still waiting.
func (w *Worker) RecordAttempt(ctx context.Context, deliveries []*record.State, status string, response any, next time.Time) error {
	var updates []desk.Creation
	for _, delivery := range deliveries {
		fields := map[string]record.Value{
			connection.FieldDeliveryStatus: record.Text(status), connection.FieldLastResponse: w.SanitiseResponse(response),
			connection.FieldNextAttempt: nil,
			connection.FieldAttempts:    record.Integer(delivery.Integer(connection.FieldAttempts) + 1),
		}
		if status == connection.Waiting {
			fields[connection.FieldNextAttempt] = record.Instant(clock.At(next))
		}
		updates = append(updates, desk.Creation{ID: delivery.ID, Fields: fields})
	}
	return w.runner.Upsert(ctx, updates...)
}

// ScheduleRetry records a rejection and schedules the next attempt. It reports whether the deliveries have failed permanently instead.
func (w *Worker) ScheduleRetry(ctx context.Context, deliveries []*record.State, rejection *remote.Rejection) (failed bool, err error) {
	wait, again := connection.Backoff(deliveries[0].Integer(connection.FieldAttempts) + 1)
	if rejection.Permanent || !again {
		return true, w.RecordAttempt(ctx, deliveries, connection.Failed, rejection, time.Time{})
	}
	return false, w.RecordAttempt(ctx, deliveries, connection.Waiting, rejection, w.runner.Now().Add(max(wait, rejection.RetryAfter)))
}
