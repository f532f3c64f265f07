package desk_test

import (
	"testing"
	"time"

	"holdfast/backend/core/clock"
	"holdfast/backend/core/fault"
	"holdfast/backend/desk"
	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/record"
	ticketservice "holdfast/backend/itsm/ticket/service"
	"holdfast/backend/itsm/ticket/visit"
	"holdfast/backend/service/task"
)

// sentToBerlin moves a record, lets the leader do all that follows, and gives it as it is there.
func (b *bench) sentToBerlin(id record.ID) record.ID {
	b.t.Helper()
	b.force("a", ana, identity.DeviceRecord(b.deviceID("b")), "edit", record.Mutation{Op: record.OpAdd, Field: identity.FieldSites, Value: record.Text("BER")})
	b.move("b", ben, id)
	b.expect(record.Applied, "")
	b.onward(id)
	here := b.landed(id).ID
	for _, one := range b.having(task.Task, nil) {
		b.led(here) // the leader may look at it before its tasks are there
		b.onward(one)
	}
	return here
}

func TestAMovedRequestGoesOnWithItsTasks(t *testing.T) {
	b := phones(t)
	id := b.phone(map[string]string{"name": "Mia", "contract": "yes"})
	must(t, b.vote("a", ana, id, true, ""))
	b.led(id)
	b.as("b", func() { b.finish(id, "Order the phone", task.Done) })
	b.led(id)
	status, work := b.status(id), b.work(id)

	here := b.sentToBerlin(id)
	b.led(here)
	b.hasWork(here, status, work)
	if open, err := b.OpenTasks(id); err != nil || open > 0 {
		t.Errorf("%d tasks are still open at the old site: %v", open, err)
	}
	b.as("b", func() { b.finish(here, "Order the card", task.Done) })
	b.led(here)
	b.hasWork(here, status, "Order the phone: done, Order the card: done, Set it up for Mia: open, Stick the label on: open")
}

func TestWorkThatWasNotedWithoutKnowingOfAMoveFollows(t *testing.T) {
	b := twoSites(t)
	id := b.incident().ID
	here := b.sentToBerlin(id)
	arrived := clock.At(time.Date(2026, 3, 9, 9, 0, 0, 0, time.UTC))
	for kind, fields := range map[string]map[string]record.Value{
		task.Task: {"title": record.Text("Bring toner"), task.FieldFor: record.Ref(id)},
		visit.Visit: {
			"title": record.Text("Visit"), visit.FieldFor: record.Ref(id), visit.FieldDone: record.Text("Cleaned the drum"),
			visit.FieldArrived: record.Instant(arrived), visit.FieldLeft: record.Instant(arrived.Add(45 * time.Minute)),
		},
	} {
		made, err := b.Create(t.Context(), admin, desk.Creation{Kind: kind, Fields: fields})
		must(t, err)
		if _, err := ticketservice.MoveTicket(t.Context(), b.Desk, admin, made.ID, "BER"); !fault.Is(err, fault.Invalid) {
			t.Errorf("a %s is moved by itself: %v", kind, err)
		}
		b.onward(made.ID)
	}
	if got := b.work(here); got != "Bring toner: open" {
		t.Errorf("the tasks there are %q", got)
	}
	notes := b.committed[here].Fields["notes"].Items
	if len(notes) != 1 || notes[0].Value.AsNamed()["text"].AsText() != "Visit from LYO: 0 min on the way, 45 min of work.\n\nCleaned the drum" {
		t.Errorf("the notes there are %+v", notes)
	}
}
