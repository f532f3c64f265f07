package recordtests_test

import (
	"slices"
	"testing"

	"github.com/google/uuid"

	"holdfast/app/api"
	"holdfast/app/apptest"
	"holdfast/backend/site"
)

func TestALaterReplyWaitsWithItsDecisionUntilItIsAppliedOrUndone(t *testing.T) {
	for undone, want := range map[string]struct {
		status  string
		replies []string
	}{
		"nothing":           {"resolved", []string{"Before", "After"}},
		"the reply offline": {"resolved", []string{"Before"}},
		"the reply":         {"resolved", []string{"Before"}},
		"the decision":      {"on_hold", []string{"Before"}},
	} {
		t.Run(undone, func(t *testing.T) {
			ana, ben, id, service := goApart(t, nil)
			ben.Comment(t, id, "replies", "Before")
			body := apptest.TransitionBody("resolved", apptest.Fields{
				"service": service, "resolution_code": "solved", "resolution_text": "Fixed",
			})
			body["records"] = []string{id}
			resolved, reply := apptest.Post[site.BulkEditResult](t, ben, "/records/changes", body), uuid.NewString()
			ben.Edit(t, id, apptest.Fields{"op": "append", "field": "replies", "item": reply, "value": apptest.Fields{"text": "After"}})
			undoReply := "/tickets/" + id + "/messages/" + reply + "/undo"
			if undone == "the reply offline" {
				apptest.Post[any](t, ben, undoReply, nil)
			}
			ana.CommitEdit(t, id, apptest.Fields{"op": "transition", "to": "on_hold", "with": apptest.Fields{"hold_reason": "Stop"}})
			ben.GoOnline(t)
			ben.WaitCommitted(t)
			cards := apptest.Get[api.RecordDetail](t, ben, "/records/"+id).Parked
			if sent := ben.CommittedRecord(t, id).Fields["replies"].Items; len(cards) != 1 || len(sent) != 1 {
				t.Fatalf("there are %d cards and %d replies, want one of each", len(cards), len(sent))
			}
			if undone == "the reply" {
				apptest.Post[any](t, ben, undoReply, nil)
			}
			if undone == "the decision" {
				apptest.Post[any](t, ben, "/records/changes/undo", apptest.Fields{"edits": resolved.Edits})
			} else {
				apptest.Post[any](t, ben, "/sync/retry", apptest.Fields{"edit": cards[0].Edit})
			}
			reuniteWithoutConflict(t, ana, ben)
			ben.RequireStatus(t, id, want.status)
			var replies []string
			for _, item := range ben.CommittedRecord(t, id).Fields["replies"].Items {
				replies = append(replies, item.Value.AsNamed()["text"].AsText())
			}
			if !slices.Equal(replies, want.replies) {
				t.Errorf("the replies are %q, want %q", replies, want.replies)
			}
		})
	}
}
