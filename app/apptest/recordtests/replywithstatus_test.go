package recordtests_test

import (
	"testing"

	"github.com/google/uuid"

	"holdfast/app/apptest"
	"holdfast/backend/site"
	"holdfast/backend/site/conflict"
)

// replyWithStatus sends a reply as "Send and set status" does, and returns its item id.
func replyWithStatus(t *testing.T, by *apptest.App, id, to string, with apptest.Fields) string {
	item := uuid.NewString()
	apptest.Post[site.RecordView](t, by, "/tickets/"+id+"/emails", apptest.Fields{
		"item": item, "text": "It works again.", "to": []site.Recipient{{Address: "eva@example.org"}}, "assignOnStart": true,
		"changes": []apptest.Fields{{"op": "transition", "to": to, "with": with}},
	})
	return item
}

func TestAWaitingReplyIsEditedOrLeftOut(t *testing.T) {
	for text, count := range map[string]int{"Please try again.": 1, " ": 0} {
		ana, ben, id, _ := goApart(t, nil)
		item := replyWithStatus(t, ben, id, "on_hold", apptest.Fields{"hold_reason": "Waiting for Eva"})
		ana.CommitEdit(t, id, apptest.Fields{"op": "transition", "to": "on_hold", "with": apptest.Fields{"hold_reason": "Do not touch"}})
		reconnect(t, ana, ben)
		card := onlyCard(t, ben)
		if len(card.Options.Replies) != 1 || len(ana.Record(t, id).Fields["replies"].Items) != 0 {
			t.Fatalf("the reply does not wait: %+v", card.Options)
		}
		apptest.AssertContains(t, card.Reason.Sentence.String(), "You put it on hold", "Ana put it on hold", "“Do not touch”")
		settleAll(t, ben, "refused", conflict.SettlementRequest{Choice: "apply", Edit: card.Edit, Replies: map[string]string{id: text}})
		settleAll(t, ben, "settled", conflict.SettlementRequest{
			Choice: "apply", Edit: card.Edit, Replies: map[string]string{item: text}, Values: apptest.Fields{"hold_reason": "Part ordered"},
		})
		reuniteWithoutConflict(t, ana, ben)
		replies := ana.Record(t, id).Fields["replies"].Items
		if len(replies) != count || count > 0 && replies[0].Value.AsNamed()["text"].AsText() != text {
			t.Errorf("the replies for %q are %+v", text, replies)
		}
		apptest.AssertContains(t, ana.Body(t, "/conflicts/settled"), `"applied":true`, `"proposed":["Part ordered"]`)
	}
}

func TestAReplyIsUndoneWithItsStatusUnlessThatIsFinal(t *testing.T) {
	for _, c := range []struct {
		to, want string
		isSynced bool
	}{{"resolved", "new", true}, {"resolved", "new", false}, {"cancelled", "cancelled", true}} {
		to, want := c.to, c.want
		ana, ben, id, service := goApart(t, nil)
		with := apptest.Fields{"cancel_reason": "Duplicate"}
		if to == "resolved" {
			with = apptest.Fields{"service": service, "resolution_code": "solved", "resolution_text": "Restarted"}
		}
		item := replyWithStatus(t, ben, id, to, with)
		if c.isSynced {
			reconnect(t, ana, ben)
		}
		if isAssigned := ben.Record(t, id).Ref("assignee") == ben.Actor().Person; isAssigned != (to == "resolved") {
			t.Errorf("%s: assigned to the sender is %t", to, isAssigned)
		}
		apptest.Post[apptest.Fields](t, ben, "/tickets/"+id+"/messages/"+item+"/undo", nil)
		reuniteWithoutConflict(t, ana, ben)
		if state := ana.Record(t, id); state.Text("status") != want || len(state.Shown("assignee")) > 0 {
			t.Errorf("%s: the undo leaves it %s and assigned to %s", to, state.Text("status"), state.Ref("assignee"))
		}
		apptest.AssertContains(t, ana.Body(t, "/tickets/"+id), `"takenBack":true`)
	}
}
