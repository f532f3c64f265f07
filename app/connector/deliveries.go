package connector

import (
	"context"
	"time"

	"holdfast/app/remote"
	"holdfast/backend/core/clock"
	"holdfast/backend/desk"
	"holdfast/backend/engine/record"
	"holdfast/backend/itsm/integration/connection"
)

// waiting gives the job's deliveries whose time has come, oldest first. Changing the connection tries all at once.
func (j *job) waiting(shelf *desk.Shelf) (due []*record.State) {
	seen := j.desk.Shelf()
	for _, one := range shelf.All(connection.KindDelivery, connection.WaitingAt(j.of.ID)) {
		timely := !one.Time(connection.FieldNextTry).After(j.Services.Now()) || one.Changed.At.Time().Before(j.changed.Time())
		// What this node noted just before it was killed may not be agreed yet.
		if view := seen.One(one.ID); timely && view != nil && view.Pending == 0 && view.Changed == one.Changed && one.Text(connection.FieldStanding) == connection.Waiting {
			due = append(due, one)
		}
	}
	return due
}

// settle notes what became of deliveries.
func (j *job) settle(ctx context.Context, deliveries []*record.State, standing string, answer any, next time.Time) error {
	var notes []desk.Creation
	for _, one := range deliveries {
		fields := map[string]record.Value{
			connection.FieldStanding: record.Text(standing), connection.FieldAnswer: j.answer(answer), connection.FieldNextTry: nil,
			connection.FieldTries: record.Integer(one.Integer(connection.FieldTries) + 1),
		}
		if standing == connection.Waiting {
			fields[connection.FieldNextTry] = record.Instant(clock.At(next))
		}
		notes = append(notes, desk.Creation{ID: one.ID, Fields: fields})
	}
	return j.keep(ctx, notes...)
}

// putOff notes a refusal, and reports whether it was the last try.
func (j *job) putOff(ctx context.Context, deliveries []*record.State, refusal *remote.Refusal) (failed bool, err error) {
	wait, again := connection.Backoff(deliveries[0].Integer(connection.FieldTries) + 1)
	if refusal.Final || !again {
		return true, j.settle(ctx, deliveries, connection.Failed, refusal, time.Time{})
	}
	return false, j.settle(ctx, deliveries, connection.Waiting, refusal, j.Services.Now().Add(max(wait, refusal.After)))
}

// graceTime lets a delivery end that is under way when the node stops. Cut off, it would go out again.
const graceTime = 3 * time.Second

func withGrace(ctx context.Context) (context.Context, context.CancelFunc) {
	lasting, end := context.WithCancel(context.WithoutCancel(ctx))
	release := context.AfterFunc(ctx, func() { time.AfterFunc(graceTime, end) })
	return lasting, func() {
		release()
		end()
	}
}
