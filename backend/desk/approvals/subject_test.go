package approvals_test

import (
	"strings"
	"testing"

	"holdfast/backend/desk"
	"holdfast/backend/engine/record"
	"holdfast/backend/itsm/desktest"
)

func TestAnApprovalHoldsForWhatItsAuthorSaw(t *testing.T) {
	h := desktest.New(t)
	id := h.NewRequest("900")
	h.Tentative = map[record.ID]*record.State{id: h.States[id]} // Ana is offline from here on
	h.Reprice(id, "9,000")
	h.MustEdit(desktest.Admin, id, desktest.ApproveMutation())
	h.Expect(record.Parked, string(desk.SubjectChanged))
	if sentence := h.LastOutcome().Reason.Sentence; !strings.Contains(sentence, "Description") {
		t.Errorf("the reason does not say what changed: %s", sentence)
	}
	if h.Status(id) != "awaiting_approval" {
		t.Errorf("the request is %s", h.Status(id))
	}
	h.Tentative = nil // she has seen the new price
	h.MustEdit(desktest.Admin, id, desktest.ApproveMutation())
	h.Expect(record.Applied, "")
}

func TestAnEditAfterApprovalNeedsApprovalAgain(t *testing.T) {
	h := desktest.New(t)
	id := h.NewRequest("900")
	h.MustEdit(desktest.Admin, id, desktest.ApproveMutation())
	h.Force("b", desktest.Ben, id, "edit", record.Mutation{Op: record.OpAdd, Field: "tags", Value: record.Text("hardware")})
	if h.Status(id) != "approved" {
		t.Errorf("after a tag the request is %s", h.Status(id))
	}
	h.Reprice(id, "9,000")
	if h.Status(id) != "awaiting_approval" {
		t.Errorf("at another price the request is %s", h.Status(id))
	}
	h.MustEdit(desktest.Admin, id, desktest.ApproveMutation())
	h.Expect(record.Applied, "")
	state := h.States[id]
	h.MustEdit(desktest.Admin, id, record.Mutation{
		Op: record.OpSet, Field: "title", Value: record.Text("Two laptops"), Seen: state.SeenIn("title"),
	})
	if h.Status(id) != "approved" {
		t.Errorf("after a change of who approved it the request is %s", h.Status(id))
	}
}

// Older releases do not record which version the approver saw.
func TestAnApprovalFromAnOlderReleaseIsAccepted(t *testing.T) {
	h := desktest.New(t)
	id := h.NewRequest("900")
	h.Reprice(id, "9,000")
	h.Force("a", desktest.Ana, id, "edit", desktest.ApproveMutation())
	h.Expect(record.Applied, "")
}
