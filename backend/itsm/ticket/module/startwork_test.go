package module_test

import (
	"testing"

	"holdfast/backend/desk"
	"holdfast/backend/engine/record"
	"holdfast/backend/itsm/desktest"
)

func TestStartingWorkMovesOnlyANewIncident(t *testing.T) {
	h := desktest.New(t)
	held := h.NewIncident().ID
	desktest.Must(t, h.TryTransition(held, "on_hold", desktest.TextPair("hold_reason", "Waiting for a part")))
	fields := desktest.TicketFields(map[string]record.Value{"service": record.Ref(h.NewService())})
	h.Device = "a"
	request := h.MustCreate(desktest.Admin, "request", fields)
	for id, want := range map[record.ID]string{h.NewIncident().ID: "in_progress", held: "on_hold", request: "new"} {
		_, err := h.Desk.Transitions().StartWork(t.Context(), desktest.Admin, id)
		if got := h.Status(id); err != nil || got != want {
			t.Errorf("the status is %s, want %s: %v", got, want, err)
		}
	}
}

func TestAnOfflineStartKeepsAColleaguesStatus(t *testing.T) {
	h := desktest.New(t)
	incident := h.NewIncident()
	start := desk.TransitionTo(incident, "in_progress")
	h.ForceTransition(incident.ID, "new", "on_hold", desktest.TextPair("hold_reason", "Waiting for a part"))
	h.Force("b", desktest.Ben, incident.ID, desk.ActionStartWork, start)
	h.Expect(record.Applied, "")
	if got := h.Status(incident.ID); got != "on_hold" {
		t.Errorf("the status is %s, want on_hold", got)
	}
}
