package module_test

import (
	"testing"

	"holdfast/app/apptest"
	"holdfast/backend/site"
)

func TestAFixResolvesTheChosenIncidentsAndTellsTheOtherAssignees(t *testing.T) {
	p := apptest.New(t)
	service, tom := p.CreateLiveService(t, "Remote access"), p.Create(
		t, "person", apptest.Fields{"title": "Tom", "roles": []string{"technician"}},
	)
	var incidents [3]string
	for i := range incidents {
		incidents[i] = p.CreateIncident(t, apptest.Fields{"service": service, "assignee": tom})
	}
	problem := apptest.Post[site.RecordView](t, p, "/problems/behind", apptest.Fields{"incidents": incidents}).ID
	step := func(id, to string, with apptest.Fields) {
		p.Edit(t, id, apptest.Fields{"op": "transition", "to": to, "with": with})
	}
	step(incidents[0], "on_hold", apptest.Fields{"hold_reason": "Waits for the firmware"})
	step(problem, "assess", apptest.Fields{"description": "Drops", "owner": p.Actor().Person, "service": service})
	p.Transition(t, problem, "analysis")
	step(problem, "fixing", apptest.Fields{"cause": "A timer", "fix": "New firmware"})
	p.Settle(t)
	p.Edit(t, problem, apptest.Fields{
		"op": "transition", "to": "resolved", "includes": incidents[1:2],
		"with": apptest.Fields{"resolution_code": "fix_applied", "resolution_text": "Fixed"},
	})
	p.Settle(t)
	for i, id := range incidents {
		state := p.Record(t, id)
		if isResolved := state.Text("status") == "resolved"; isResolved != (i == 1) || isResolved == (len(state.Refs("mentioned")) == 1) {
			t.Errorf("incident %d is %s, and mentions %v", i, state.Text("status"), state.Refs("mentioned"))
		}
	}
}
