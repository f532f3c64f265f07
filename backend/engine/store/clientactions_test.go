package store

import (
	"testing"
	"time"

	"github.com/google/uuid"

	"holdfast/backend/engine/record"
)

func TestClientActionsShareAnIncarnationWhileTheirTimesAscend(t *testing.T) {
	s, id, author := newStoreOf(t, newSigner("A")), newID(), newID()
	save := func(draft record.Draft) record.EditID {
		ids, err := s.Append(t.Context(), draft)
		must(t, err)
		return ids[0]
	}
	actionAt := func(second int64) record.Draft {
		draft := draftOf(id, false, "From a phone")
		draft.Author, draft.Client = author, &record.ClientAction{ID: newID(), Author: author, At: time.Unix(second, 0)}
		draft.Time = draft.Client.Stamp()
		return draft
	}
	own := save(draftOf(id, true, "Created"))
	commitAll(t, s)
	first, second, older := save(actionAt(20)), save(actionAt(30)), save(actionAt(10))
	if first.Incarnation == own.Incarnation || second.Incarnation != first.Incarnation || older.Sequence != 1 {
		t.Errorf("after %v came %v, %v and %v", own, first, second, older)
	}
	if next := save(draftOf(id, false, "Own")); next.Incarnation != own.Incarnation {
		t.Errorf("the device's own edits continue with %v", next)
	}
	if _, err := s.Append(t.Context(), actionAt(40), draftOf(id, false, string(make([]byte, 2<<20)))); err == nil {
		t.Fatal("an oversized edit was saved")
	}
	if next := save(actionAt(50)); next.Sequence != 1 {
		t.Errorf("%v follows an edit that was not saved", next)
	}
	commitAll(t, s)
	wantNoFindings(t, s)
}

// An outbox may be sent again after an upgrade, so every release must derive the same values.
func TestTheMarksOfAClientActionAreStable(t *testing.T) {
	action := record.ClientAction{ID: uuid.MustParse("01a2925f-77a5-7360-9235-86bd58989c22"), At: time.UnixMilli(1)}
	if stamp, number := action.Stamp(), action.DedicatedIncarnation(7); stamp != 0x12366 || number != 0xc1a10ffb385c9807 {
		t.Errorf("the stamp is %#x and the incarnation %#x", stamp, number)
	}
}
