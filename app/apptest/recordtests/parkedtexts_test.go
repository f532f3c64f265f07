package recordtests_test

import (
	"strings"
	"testing"

	"github.com/google/uuid"

	"holdfast/app/apptest"
	"holdfast/app/device/datafolder/foldertest"
	"holdfast/backend/core/waittest"
	"holdfast/backend/desk/erasure"
	"holdfast/backend/engine/attachment"
	"holdfast/backend/engine/entryfile"
	"holdfast/backend/engine/record"
	"holdfast/backend/site"
	"holdfast/backend/site/conflict"
)

// resolveWithReplyAndFiles resolves with a reply that lists one file and brings another. It returns the reply's id.
func resolveWithReplyAndFiles(t *testing.T, on *apptest.App, id, service, text string) record.ID {
	on.AttachItem(t, id, "report.txt", "text/plain", []byte("A report"))
	state, reply := on.Record(t, id), uuid.New()
	file := attachment.Of(state)[0]
	entry := record.Named(map[string]record.Value{"text": record.Text(text), entryfile.ItemFiles: entryfile.List([]record.ID{file.ID})})
	on.Mutate(
		t, state.ID, state.SetMutation("service", record.Ref(uuid.MustParse(service))),
		record.Mutation{Op: record.OpAppend, Field: "replies", Item: reply, Value: entry},
		record.Mutation{Op: record.OpAppend, Field: attachment.Field, Item: uuid.New(), Value: file.Value()},
		apptest.StatusMutation(
			"new", "resolved",
			record.Pair{Field: "resolution_code", Value: record.Text("solved")},
			record.Pair{Field: "resolution_text", Value: record.Text(text)},
		),
	)
	return reply
}

func eraseAndCommit(t *testing.T, on *apptest.App, id, field string, item record.ID) {
	t.Helper()
	erasing := erasure.Request{Field: field, Item: item, Why: "A password"}
	if _, err := erasure.Erase(t.Context(), on.Desk(), on.Actor(), uuid.MustParse(id), erasing); err != nil {
		t.Fatal(err)
	}
	on.WaitCommitted(t)
}

func TestTheNotesOfAParkedEditAreErasedWithTheirOriginals(t *testing.T) {
	ana, ben, id, service := goApart(t, nil)
	reply := resolveWithReplyAndFiles(t, ben, id, service, "Use "+foldertest.Marker)
	ana.Comment(t, id, "notes", "Resolution: typed by hand")
	ana.CommitEdit(t, id, apptest.Fields{"op": "transition", "to": "on_hold", "with": apptest.Fields{"hold_reason": "Do not touch"}})
	ben.GoOnline(t)
	ben.WaitCommitted(t)
	parked := apptest.Get[conflict.ConflictReview](t, ben, "/conflicts").Parked
	apptest.Post[site.Ref](t, ben, "/sync/retry", apptest.Fields{"edit": parked[0].Edit})
	reuniteWithoutConflict(t, ana, ben)
	if files := entryfile.Of(ana.Record(t, id)).Files(reply); len(files) != 2 {
		t.Errorf("the applied reply has the files %+v", files)
	}
	eraseAndCommit(t, ana, id, "resolution_text", record.ID{})
	eraseAndCommit(t, ana, id, "replies", reply)
	ana.Settle(t)
	ben.CatchUpWith(t, ana)
	for _, device := range []*apptest.App{ana, ben} {
		foldertest.AwaitErased(t, device.DataFolder(), foldertest.Marker)
		shown := device.Body(t, "/tickets/"+id) + device.Body(t, "/records/"+id+"/history")
		apptest.AssertOmits(t, shown, foldertest.Marker)
		apptest.AssertContains(t, shown, "Resolution: typed by hand")
	}
}

func TestAReplyIsWithheldWhenARestrictionParksItsResolution(t *testing.T) {
	ana, ben, id, service := goApart(t, nil)
	resolveWithReplyAndFiles(t, ben, id, service, "It is solved")
	ana.Set(t, id, "restricted_to", ana.CreateTeam(t, "Personnel", ana))
	ana.Settle(t)
	ben.GoOnline(t)
	ben.WaitCommitted(t)
	waittest.True(t, "the edits to be delivered", func() bool {
		ana.Settle(t)
		return len(attachment.Of(ana.CommittedRecord(t, id))) == 2
	})
	state := ana.CommittedRecord(t, id)
	if replies, files := state.Fields["replies"].Items, entryfile.Of(state).WithoutNotes(); len(replies)+len(files) > 0 {
		t.Errorf("the requester sees %+v and %+v", replies, files)
	}
	apptest.AssertContains(t, ana.Body(t, "/tickets/"+id), `"text":"It is solved"`)
}

// parkResolution returns an incident that Ben resolved offline with a reply, while Ana put it on hold.
func parkResolution(t *testing.T, reply, resolution string) (ana, ben *apptest.App, id string) {
	ana, ben, id, service := goApart(t, nil)
	with := apptest.Fields{"service": service, "resolution_code": "solved", "resolution_text": resolution}
	ben.Edit(
		t, id, apptest.Fields{"op": "append", "field": "replies", "value": apptest.Fields{"text": reply}},
		apptest.Fields{"op": "transition", "to": "resolved", "with": with},
	)
	ana.CommitEdit(t, id, apptest.Fields{"op": "transition", "to": "on_hold", "with": apptest.Fields{"hold_reason": "Do not touch"}})
	reconnect(t, ana, ben)
	return ana, ben, id
}

func awaitMarkerErased(t *testing.T, ana, ben *apptest.App, id string) {
	t.Helper()
	waittest.True(t, "every copy to be erased", func() bool {
		ana.Settle(t)
		ben.CatchUpWith(t, ana)
		shown := ben.Body(t, "/tickets/"+id) + ben.Body(t, "/records/"+id+"/history") + ben.Body(t, "/conflicts")
		return !strings.Contains(shown, foldertest.Marker)
	})
	foldertest.AwaitErased(t, ana.DataFolder(), foldertest.Marker)
}

func TestAReplyThatIsAlsoTheResolutionIsKeptInOneNote(t *testing.T) {
	const text = "Use " + foldertest.Marker
	for name, reply := range map[string]string{"equal": text, "signed": text + "\n\nRegards, Ben"} {
		t.Run(name, func(t *testing.T) {
			ana, ben, id := parkResolution(t, reply, text)
			notes := ana.Record(t, id).Fields["notes"].Items
			if len(notes) != 1 {
				t.Fatalf("there are %d notes", len(notes))
			}
			eraseAndCommit(t, ana, id, "notes", notes[0].ID)
			awaitMarkerErased(t, ana, ben, id)
		})
	}
	t.Run("erased with the resolution", func(t *testing.T) {
		ana, ben, id := parkResolution(t, text, text)
		card := onlyCard(t, ben)
		withoutReply := map[string]string{card.Options.Replies[0].Item: ""}
		settleAll(t, ben, "settled", conflict.SettlementRequest{Choice: "apply", Edit: card.Edit, Replies: withoutReply})
		reuniteWithoutConflict(t, ana, ben)
		eraseAndCommit(t, ana, id, "resolution_text", record.ID{})
		awaitMarkerErased(t, ana, ben, id)
	})
}

func TestARetryThatIsParkedAgainAddsNoNoteAndIsErasedWithTheFirst(t *testing.T) {
	ana, ben, id := parkResolution(t, "It works again", "Use "+foldertest.Marker)
	ben.GoOffline(t)
	settleAll(t, ben, "settled", conflict.SettlementRequest{Choice: "apply", Edit: onlyCard(t, ben).Edit})
	ana.CommitEdit(t, id, apptest.Fields{"op": "transition", "to": "cancelled", "with": apptest.Fields{"cancel_reason": "Duplicate"}})
	reconnect(t, ana, ben)
	notes := ana.Record(t, id).Fields["notes"].Items
	if len(notes) != 2 || !onlyCard(t, ben).Kept {
		t.Errorf("the notes are %q, and the card is %+v", notesOf(ana.Record(t, id)), onlyCard(t, ben))
	}
	eraseAndCommit(t, ana, id, "notes", ana.Record(t, id).NoteHolding("Use "+foldertest.Marker))
	awaitMarkerErased(t, ana, ben, id)
	apptest.AssertContains(t, ben.Body(t, "/tickets/"+id), "It works again")
}

func TestAParkedReplyAndItsFileAreOneCard(t *testing.T) {
	for _, choice := range []string{"keep", "apply", "edit"} {
		t.Run(choice, func(t *testing.T) {
			ana, ben, id, service := goApart(t, nil)
			reply := resolveWithReplyAndFiles(t, ben, id, service, "It is solved")
			reconnectWithoutRoles(t, ana, ben)
			card := onlyCard(t, ana)
			if !card.Options.Apply || len(card.Files) == 0 || len(card.Options.Replies) != 1 {
				t.Fatalf("the card has the files %+v and offers %+v", card.Files, card.Options)
			}
			request, resolution := conflict.SettlementRequest{Choice: choice, Edit: card.Edit}, "It is solved"
			if choice == "edit" {
				resolution = "Replaced"
				request.Choice, request.Values = "apply", apptest.Fields{"resolution_text": resolution}
				request.Replies = map[string]string{reply.String(): "We replaced it"}
			}
			settleAll(t, ana, "settled", request)
			reuniteWithoutConflict(t, ana, ben)
			state := ana.Record(t, id)
			isApplied := state.Text("resolution_text") == resolution && len(entryfile.Of(state).Files(reply)) == 2
			if isApplied == (choice == "keep") {
				t.Errorf("the ticket is %s", ana.Body(t, "/tickets/"+id))
			}
		})
	}
}
