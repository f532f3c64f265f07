package connector

import (
	"context"
	"time"

	"holdfast/backend/core/clock"
	"holdfast/backend/desk"
	"holdfast/backend/engine/record"
	"holdfast/backend/itsm/integration/connection"
	"holdfast/backend/remote"
)

// dueDeliveries returns the job's deliveries that are due, oldest first, except those with uncommitted edits, which may already have been
// sent. Editing the connection makes all waiting ones due.
func (j *job) dueDeliveries(records *desk.RecordCache) (due []*record.State) {
	seen := j.desk.Records()
	for _, delivery := range records.Find(connection.KindDelivery, connection.WaitingDeliveriesFilter(j.connection.ID)) {
		isDue := !delivery.Time(connection.FieldNextAttempt).After(j.Services.Now()) ||
			delivery.Changed.At.Time().Before(j.configuredAt.Time())
		// A result that this node recorded just before it was killed may not be committed yet.
		if view := seen.Get(delivery.ID); isDue && view != nil && view.Pending == 0 && view.Changed == delivery.Changed &&
			delivery.Text(connection.FieldDeliveryStatus) == connection.Waiting {
			due = append(due, delivery)
		}
	}
	return due
}

// recordAttempt saves the status and the server's response on deliveries, and counts the attempt. next is when to retry those that are
// still waiting.
func (j *job) recordAttempt(ctx context.Context, deliveries []*record.State, status string, response any, next time.Time) error {
	var updates []desk.Creation
	for _, delivery := range deliveries {
		fields := map[string]record.Value{
			connection.FieldDeliveryStatus: record.Text(status), connection.FieldLastResponse: j.sanitiseResponse(response),
			connection.FieldNextAttempt: nil,
			connection.FieldAttempts:    record.Integer(delivery.Integer(connection.FieldAttempts) + 1),
		}
		if status == connection.Waiting {
			fields[connection.FieldNextAttempt] = record.Instant(clock.At(next))
		}
		updates = append(updates, desk.Creation{ID: delivery.ID, Fields: fields})
	}
	return j.upsert(ctx, updates...)
}

// scheduleRetry records a rejection and schedules the next attempt. It reports whether the deliveries have failed permanently instead.
func (j *job) scheduleRetry(ctx context.Context, deliveries []*record.State, rejection *remote.Rejection) (failed bool, err error) {
	wait, again := connection.Backoff(deliveries[0].Integer(connection.FieldAttempts) + 1)
	if rejection.Permanent || !again {
		return true, j.recordAttempt(ctx, deliveries, connection.Failed, rejection, time.Time{})
	}
	return false, j.recordAttempt(ctx, deliveries, connection.Waiting, rejection, j.Services.Now().Add(max(wait, rejection.RetryAfter)))
}
