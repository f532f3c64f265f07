package module_test

import (
	"slices"
	"testing"
	"time"

	"holdfast/app/apptest"
	ticketservice "holdfast/backend/itsm/ticket/service"
)

func jobTitles(jobs []ticketservice.DispatchJob) (titles []string) {
	for _, job := range jobs {
		titles = append(titles, job.Title)
	}
	slices.Sort(titles)
	return titles
}

func TestTheDispatchBoardShowsADayInTheSitesZone(t *testing.T) {
	p := apptest.New(t, apptest.FrozenAt(time.Date(2031, 10, 26, 8, 0, 0, 0, time.UTC))) // a day of 25 hours in Paris
	p.Set(t, p.Tables().For("site").Matching(nil)[0].String(), "zone", "Europe/Paris")
	me, team := p.Actor().Person.String(), p.CreateTeam(t, "Field", p)
	p.Create(t, "person", apptest.Fields{"title": "Eva", "roles": []string{"requester"}})
	p.Create(t, "person", apptest.Fields{"title": "Zed", "roles": []string{"technician"}, "absences": []string{"2031-10-27/2031-10-29"}})
	plan := func(title, start string) string {
		return p.CreateIncident(t, apptest.Fields{"title": title, "assignee": me, "visit_start": start})
	}
	plan("First hour", "2031-10-25T22:00:00Z")
	held := plan("Last hour", "2031-10-26T22:00:00Z")
	plan("Tomorrow", "2031-10-26T23:00:00Z")
	plan("Missed", "2031-10-25T21:00:00Z")
	p.Resolve(t, plan("Done", "2031-10-26T06:00:00Z"), p.CreateLiveService(t, "Printing"))
	p.Create(t, "task", apptest.Fields{"title": "Cabling", "assignee": me, "start": "2031-10-24T08:00:00Z", "end": "2031-10-27T08:00:00Z"})
	p.CreateIncident(t, apptest.Fields{"title": "No technician", "team": team, "visit_start": "2031-10-26T10:00:00Z"})
	p.Settle(t)
	apptest.Post[any](
		t, p, "/records/"+held+"/changes", apptest.TransitionBody("on_hold", apptest.Fields{"hold_reason": "Until the visit"}),
	)
	p.Settle(t)

	check := func(query string, rows int, unplanned ...string) {
		t.Helper()
		board := apptest.Get[ticketservice.DispatchBoard](t, p, "/dispatch"+query)
		if len(board.Rows) != rows || !slices.Equal(jobTitles(board.Unplanned), unplanned) {
			t.Fatalf("%s: %d rows, and unplanned are %v", query, len(board.Rows), jobTitles(board.Unplanned))
		}
		if got := jobTitles(board.Rows[0].Jobs); !slices.Equal(got, []string{"Cabling", "Done", "First hour", "Last hour"}) {
			t.Errorf("%s: planned are %v", query, got)
		}
	}
	check("", 2, "Missed", "No technician")
	check("?day=2031-10-26&team="+team, 1, "No technician")
	check("?q=MISS", 2, "Missed")
	past := apptest.Get[ticketservice.DispatchBoard](t, p, "/dispatch?day=2031-10-25")
	if got := jobTitles(past.Unplanned); !slices.Equal(got, []string{"No technician"}) {
		t.Errorf("on the day of the missed visit, unplanned are %v", got)
	}

	for day, want := range map[string]string{"2031-10-26": "", "2031-10-27": "2031-10-29", "2031-10-30": ""} {
		if got := apptest.Get[ticketservice.DispatchBoard](t, p, "/dispatch?day="+day).Rows[1].AbsentUntil; got != want {
			t.Errorf("on %s, Zed is absent until %q, want %q", day, got, want)
		}
	}

	var today []string
	for _, job := range apptest.Get[ticketservice.DayOfJobs](t, p, "/jobs").Today {
		today = append(today, job.Title)
	}
	if !slices.Equal(today, []string{"Cabling", "Missed", "First hour", "Last hour"}) {
		t.Errorf("the technician's day has %v", today)
	}
}
