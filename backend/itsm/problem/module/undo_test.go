package module_test

import (
	"testing"

	"holdfast/app/apptest"
	"holdfast/backend/engine/trait"
	"holdfast/backend/site"
)

func TestUndoingAResolutionRestoresTheIncidentsToo(t *testing.T) {
	p := apptest.New(t)
	service := p.CreateLiveService(t, "Remote access")
	incident := p.CreateIncident(t, apptest.Fields{"service": service})
	problem := apptest.Post[site.RecordView](t, p, "/problems/behind", apptest.Fields{"incidents": []string{incident}}).ID
	step := func(id, to string, with apptest.Fields) {
		t.Helper()
		p.Edit(t, id, apptest.Fields{"op": "transition", "to": to, "with": with})
	}
	step(incident, "on_hold", apptest.Fields{"hold_reason": "Waits for the firmware"})
	step(problem, "assess", apptest.Fields{"description": "Drops", "owner": p.Actor().Person, "service": service})
	p.Transition(t, problem, "analysis")
	step(problem, "fixing", apptest.Fields{"cause": "A timer", "fix": "New firmware"})
	resolution := apptest.Fields{"resolution_code": "fix_applied", "resolution_text": "Fixed"}
	resolve := func() {
		t.Helper()
		p.Settle(t)
		step(problem, "resolved", resolution)
		p.RequireStatus(t, incident, "resolved")
	}
	path := "/records/" + problem + "/changes"
	undo := apptest.Fields{"action": "undo", "changes": []apptest.Fields{{"op": "transition", "from": "resolved", "to": "fixing"}}}
	for _, isCommitted := range []bool{true, false} {
		if resolve(); isCommitted {
			p.Settle(t)
		}
		apptest.Post[site.RecordView](t, p, path, undo)
		p.Settle(t)
		p.RequireStatus(t, problem, "fixing")
		p.RequireStatus(t, incident, "on_hold")
		state := p.CommittedRecord(t, incident)
		replies := state.Fields["replies"].Items
		if state.Text("hold_reason") != "Waits for the firmware" || state.Text("resolution_text") != "" {
			t.Errorf("the hold reason is %q, and the resolution %q", state.Text("hold_reason"), state.Text("resolution_text"))
		}
		if len(replies) == 0 || len(trait.Retracted(replies)) != len(replies) {
			t.Errorf("of %d replies, these are retracted: %v", len(replies), trait.Retracted(replies))
		}
	}

	redo := apptest.Fields{"op": "transition", "from": "fixing", "to": "resolved", "with": resolution}
	apptest.Post[site.RecordView](t, p, path, apptest.Fields{"action": "undo", "changes": []apptest.Fields{redo}})
	p.Settle(t)
	p.RequireStatus(t, incident, "resolved")
	p.Transition(t, incident, "closed")
	p.Settle(t)
	p.AssertRefused(t, path, undo, p.Record(t, incident).Text("number")+": It has been edited since")
	p.RequireStatus(t, problem, "resolved")
}
