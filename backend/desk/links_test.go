package desk_test

import (
	"testing"

	"holdfast/backend/core/fault"
	"holdfast/backend/desk"
	"holdfast/backend/engine/link"
	"holdfast/backend/engine/record"
	"holdfast/backend/itsm/desktest"
)

func TestALinkIsSeenFromBothSidesAndRemovedFromEither(t *testing.T) {
	h := desktest.New(t)
	incident, problem := h.NewIncident(), h.NewProblem()
	if _, err := h.Link(t.Context(), desktest.Technician, incident.ID, link.CausedBy, problem.ID); err != nil {
		t.Fatal(err)
	}
	h.Expect(record.Applied, "")
	edits := len(h.Outcomes)
	if _, err := h.Link(t.Context(), desktest.Technician, problem.ID, link.Causes, incident.ID); err != nil || len(h.Outcomes) != edits {
		t.Errorf("the same said from the other side is another edit: %v", err)
	}
	for _, c := range []struct {
		of   record.ID
		want desk.Linked
	}{{incident.ID, desk.Linked{As: link.CausedBy, To: problem.ID}}, {problem.ID, desk.Linked{As: link.Causes, To: incident.ID}}} {
		links, err := h.Links(h.States[c.of])
		if err != nil || len(links) != 1 || links[0] != c.want {
			t.Errorf("links %v, %v; want %v", links, err, c.want)
		}
	}
	if _, err := h.Unlink(t.Context(), desktest.Technician, problem.ID, link.Causes, incident.ID); err != nil {
		t.Fatal(err)
	}
	if links, err := h.Links(h.States[incident.ID]); err != nil || len(links) != 0 {
		t.Errorf("it is there still: %v, %v", links, err)
	}
	if _, err := h.Link(t.Context(), desktest.Technician, incident.ID, link.CausedBy, incident.ID); !fault.Is(err, fault.Invalid) {
		t.Errorf("linked with itself: %v", err)
	}
}
