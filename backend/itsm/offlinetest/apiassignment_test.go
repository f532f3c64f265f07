package offlinetest

import (
	"fmt"
	"slices"
	"testing"

	"holdfast/app/apptest"
)

// Cem's work assigns a ticket to him automatically and ends in a decision, while Ben only assigns it.
func TestAnAssignmentMeetsADecisionWithoutAConflict(t *testing.T) {
	s := newSite(t)
	values := map[string]object{
		"in_progress": {}, "on_hold": {"hold_reason": "Waiting"}, "cancelled": {"cancel_reason": "Duplicate"},
		"resolved": {"service": s.service, "resolution_code": "solved", "resolution_text": "Restarted"},
	}
	assignments := map[string]func(t *testing.T, id string){
		"takes": func(t *testing.T, id string) {
			apptest.Post[any](t, s.devices[ben], "/tickets/"+id+"/take", object{"expectedAssignee": nil})
		},
		"sets": func(t *testing.T, id string) {
			s.devices[ben].Edit(t, id, object{"op": "set", "field": "assignee", "value": s.people[ben]})
		},
	}
	paths := [][]string{{"resolved"}, {"in_progress", "resolved"}, {"in_progress", "on_hold"}, {"in_progress", "cancelled"}}
	for _, path := range paths {
		for verb, assign := range assignments {
			for _, order := range [][]int{{ben, cem}, {cem, ben}} {
				t.Run(fmt.Sprint(path, verb, names[order[0]]), func(t *testing.T) {
					id := s.leader.CreateIncident(t, nil)
					s.sync(t)
					for _, person := range order {
						s.devices[person].GoOffline(t)
					}
					assign(t, id)
					apptest.Post[any](t, s.devices[ben], "/tickets/"+id+"/start", nil)
					for _, to := range path {
						changes := []object{{"op": "transition", "to": to, "with": values[to]}}
						apptest.Post[any](t, s.devices[cem], "/records/"+id+"/changes", object{"changes": changes, "assignOnStart": true})
					}
					for _, person := range order {
						s.devices[person].GoOnline(t)
						s.devices[person].WaitCommitted(t)
					}
					s.sync(t)
					all, shown := apptest.Get[review](t, s.leader, "/conflicts"), show(t, s.leader, id)
					if slices.ContainsFunc(append(all.Parked, all.Conflicts...), func(c card) bool { return c.Record.ID == id }) {
						t.Errorf("there is a conflict: %v", all)
					}
					if !shown.has(object{"status": path[len(path)-1], "assignee": s.people[ben]}) {
						t.Errorf("it is %s and assigned to %s", shown.text("status"), shown.text("assignee"))
					}
				})
			}
		}
	}
}

func TestAResolutionThatAColleagueAppliesAssignsTheTicket(t *testing.T) {
	s := newSite(t)
	for _, assignee := range []int{ben, ana} {
		x := &trial{site: s, t: t}
		x.prepare()
		s.devices[ben].GoOffline(t)
		x.resolve(step{by: ben})
		x.hold(step{by: ana})
		s.leader.WaitCommitted(t)
		x.reconnect(ben)
		c := x.onlyCardOf(ana, ben)
		if assignee == ana { // she takes it only if its author has left
			s.leader.Set(t, s.people[ben], "active", false)
		}
		refusal := x.press(s.leader, c, "apply")
		s.leader.WaitCommitted(t)
		if shown := show(t, s.leader, x.ticket); !shown.has(object{"status": "resolved", "assignee": s.people[assignee]}) {
			t.Errorf("it is %s and not assigned to %s %s", shown.text("status"), names[assignee], refusal)
		}
	}
}
