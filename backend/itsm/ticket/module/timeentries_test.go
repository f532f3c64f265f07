package module_test

import (
	"testing"

	"holdfast/app/apptest"
	governanceservice "holdfast/backend/itsm/governance/service"
	ticketservice "holdfast/backend/itsm/ticket/service"
)

func TestLoggedTimeCountsLikeVisitTime(t *testing.T) {
	p := apptest.New(t, apptest.Frozen())
	me, job := p.Actor().Person.String(), p.ReportIncident(t).String()
	entry := func(minutes int) apptest.Fields {
		return apptest.Fields{
			"title": "Printer", "visit_for": job, "technician": me, "left_at": "2025-05-05", "logged_minutes": minutes,
			"work_done": "Awkward customer",
		}
	}
	p.Create(t, "visit", apptest.Fields{
		"title": "Printer", "visit_for": job, "technician": me, "arrived_at": "2025-05-04T10:00:00Z", "left_at": "2025-05-04T10:30:00Z",
	})
	before := apptest.Get[ticketservice.JobVisits](t, p, "/records/"+job+"/visits")
	corrected, deleted := p.Create(t, "visit", entry(15)), p.Create(t, "visit", entry(5))
	p.Set(t, corrected, "logged_minutes", 90)
	technician := p.Create(t, "person", apptest.Fields{"title": "Tom", "roles": []string{"technician"}})
	p.Settle(t)
	p.As(technician).Edit(t, deleted, apptest.Fields{"op": "archive"})
	for _, minutes := range []int{-5, 24*60 + 1} {
		refusal := p.Request(t, "POST", "/records/visit", apptest.Fields{"fields": entry(minutes)})
		apptest.AssertContains(t, refusal.Body.String(), "24 hours")
	}
	p.Settle(t)

	got := apptest.Get[ticketservice.JobVisits](t, p, "/records/"+job+"/visits")
	if got.Total != 120 || len(got.Entries) != 1 || got.Entries[0].Day != "2025-05-05" || !got.Entries[0].Mine {
		t.Errorf("%d minutes in total, with the entries %+v", got.Total, got.Entries)
	}
	if got.Statement != before.Statement || len(got.Visits) != 1 || got.Job.Visit.ID != before.Job.Visit.ID {
		t.Error("a time entry is taken for a visit on site")
	}
	if minutes := p.Record(t, corrected).Integer("work_minutes"); minutes != 90 {
		t.Errorf("the timesheet has %d minutes", minutes)
	}
	apptest.AssertContains(t, p.ReportText(t, "cost?from=2025-01-01&to=2026-01-01"), "2 h of work")
	for _, path := range []string{"/paper", "/visits/report"} {
		text := p.PDFText(t, "/records/"+job+path, "time")
		apptest.AssertContainsVerbatim(t, text, "Total time spent: 2 h")
		apptest.AssertOmits(t, text, "Awkward")
	}
}

func TestTimeOnOtherKindsIsReportedRestrictedAndErased(t *testing.T) {
	p := apptest.New(t)
	hr := p.CreateTeam(t, "HR", p)
	outsider := p.InBrowser(p.Create(t, "person", apptest.Fields{"title": "Tom", "roles": []string{"service-owner"}}))
	incident := p.CreateIncident(t, apptest.Fields{"restricted_to": hr})
	var jobs []string
	for kind, fields := range map[string]apptest.Fields{
		"problem":        {"title": "Leak", "restricted_to": hr},
		"change":         {"title": "Upgrade", "type": "normal", "restricted_to": hr},
		"task":           {"title": "Test", "task_for": incident},
		"major_incident": {"title": "Down", "of_incident": incident},
	} {
		job := p.Create(t, kind, fields)
		p.Create(t, "visit", apptest.Fields{
			"title": "Work", "visit_for": job, "left_at": "2025-05-05", "logged_minutes": 25, "work_done": "Called Quillfeather",
		})
		jobs = append(jobs, job)
	}
	p.Settle(t)
	const report = "count?kind=visit&by=entry_type"
	apptest.AssertContains(t, p.ReportText(t, report), "Time entry 4")
	apptest.AssertOmits(t, outsider.ReportText(t, report), "Time entry")

	var targets []governanceservice.ErasureTarget
	for _, place := range apptest.Get[governanceservice.PersonalData](t, p, "/personal-data?also=Quillfeather").Places {
		targets = append(targets, governanceservice.ErasureTarget{Record: place.Record.ID, Field: place.Field})
	}
	apptest.Post[any](t, p, "/removals", apptest.Fields{"places": targets, "why": "Requested"})
	p.Settle(t)
	for _, job := range jobs {
		apptest.AssertOmits(t, p.Body(t, "/records/"+job+"/visits"), "Quillfeather")
		apptest.AssertContainsVerbatim(t, p.PDFText(t, "/records/"+job+"/paper", "time"), "Total time spent: 25 min")
	}
}
