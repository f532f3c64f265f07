package recordtests_test

import (
	"testing"

	"holdfast/app/apptest"
	"holdfast/backend/core/waittest"
	"holdfast/backend/engine/record"
)

// awaitNumber waits until a record has the number on each of the devices.
func awaitNumber(t *testing.T, id record.ID, want string, devices ...*apptest.App) {
	t.Helper()
	for _, device := range devices {
		waittest.For(t, "the number "+want, func() (string, bool) {
			state, err := device.Store().Committed(id)
			if err != nil || state == nil {
				return "no record", false
			}
			return state.Text(record.FieldNumber), state.Text(record.FieldNumber) == want
		})
	}
}

func TestNumbersIssuedAfterTheBackupStayWithTheirTickets(t *testing.T) {
	for name, isWitnessFirst := range map[string]bool{"the laptop with the tickets is first": true, "the other laptop is first": false} {
		t.Run(name, func(t *testing.T) {
			o := newBackedUpOffice(t)
			newTicket(t, o.ben, "In the backup", record.ID{})
			o.backUp(t)
			o.cem.GoOffline(t)
			provisional := newTicket(t, o.cem, "Provisional", record.ID{})
			issued := map[string]record.ID{}
			issue := func(author *apptest.App, team record.ID) {
				id := newTicket(t, author, "After the backup", team)
				author.WaitCommitted(t)
				issued[awaitSettled(t, o.node, id, team).Text(record.FieldNumber)] = id
			}
			issue(o.node, record.ID{})
			late := o.node.AddDesktop(t, "Dora")
			issue(late, record.ID{})
			late.GoOffline(t)
			issue(o.ben, o.hr)
			o.ben.CatchUpWith(t, o.node)

			o.restore(t)
			first, second := o.cem, o.ben
			if isWitnessFirst {
				first, second = second, first
			}
			o.reconnect(t, first)
			first.WaitCommitted(t)
			o.reconnect(t, second)
			number := awaitSettled(t, o.node, provisional, record.ID{}).Text(record.FieldNumber)
			if _, isTaken := issued[number]; isTaken {
				t.Fatalf("the provisional ticket took %s, which was already issued", number)
			}
			for number, id := range issued {
				awaitNumber(t, id, number, o.node, o.ben, o.cem)
			}
			o.node.WaitForText(t, "/sync/renumbered", `"records":[]`)
			o.checkNothingToReview(t)
		})
	}
}
