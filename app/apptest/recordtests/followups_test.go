package recordtests_test

import (
	"testing"
	"time"

	"holdfast/app/apptest"
	"holdfast/backend/core/clock"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/site/conflict"
)

func TestAVisitThatWasPlannedAndMovedOfflineEndsAtItsLastTime(t *testing.T) {
	for name, anasHour := range map[string]int{"another plan": 8, "the same plan": 9} {
		t.Run(name, func(t *testing.T) {
			ana, ben, id, _ := goApart(t, nil)
			plan := func(by *apptest.App, hour int) {
				seen, start := by.Record(t, id), time.Date(2030, 1, 7, hour, 0, 0, 0, time.UTC)
				by.Mutate(t, seen.ID, seen.SetMutation("visit_start", record.Instant(clock.At(start))),
					seen.SetMutation("visit_end", record.Instant(clock.At(start.Add(time.Hour)))))
			}
			plan(ana, anasHour)
			ana.WaitCommitted(t)
			ana.Clock.Advance(time.Second)
			plan(ben, 9)
			plan(ben, 18)
			if reconnect(t, ana, ben); anasHour != 9 {
				settleAll(t, ben, "settled", conflict.SettlementRequest{Choice: "apply", Edit: onlyCard(t, ben).Edit})
			}
			reuniteWithoutConflict(t, ana, ben)
			if start := ana.Record(t, id).Time("visit_start").UTC(); start.Hour() != 18 {
				t.Errorf("the visit starts at %v", start)
			}
		})
	}
}

func TestADecisionThatWasUndoneOfflineLeavesTheOtherOne(t *testing.T) {
	for _, anasReason := range []string{"Do not touch", "Waiting for a part"} {
		t.Run(anasReason, func(t *testing.T) {
			ana, ben, id, _ := goApart(t, nil)
			for by, reason := range map[*apptest.App]string{ana: anasReason, ben: "Waiting for a part"} {
				by.Edit(t, id, apptest.Fields{"op": "append", "field": "replies", "value": apptest.Fields{"text": reason}},
					apptest.Fields{"op": "transition", "to": "on_hold", "with": apptest.Fields{"hold_reason": reason}})
			}
			held := ben.Record(t, id)
			rows, _ := ben.Desk().History(held.ID)
			undo, _, err := ben.Desk().UndoIntent(held.ID, held.Origin("status").Edit, rows, ben.Services().IsReadOnly)
			if err == nil {
				_, err = ben.Desk().Edit(t.Context(), ben.Actor(), undo)
			}
			if err != nil {
				t.Fatal(err)
			}
			reuniteWithoutConflict(t, ana, ben)
			state := ben.Record(t, id)
			notes := state.Fields["notes"].Items
			if len(trait.Retracted(notes)) != len(notes) {
				t.Errorf("the notes of the undone decision are not retracted: %s", ben.Body(t, "/tickets/"+id))
			}
			rows, _ = ben.Desk().History(held.ID)
			for _, row := range rows {
				if row.Action == record.ActionUndo && row.Field != "notes" {
					t.Errorf("the history says that the undo changed %s", row.Field)
				}
			}
			if state.Text("status") != "on_hold" || state.Text("hold_reason") != anasReason || len(state.Fields["replies"].Items) != 1 {
				t.Errorf("the ticket is %s", ben.Body(t, "/tickets/"+id))
			}
		})
	}
}
