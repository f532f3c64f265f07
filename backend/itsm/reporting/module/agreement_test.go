package module_test

import (
	"fmt"
	"testing"

	"holdfast/app/apptest"
	"holdfast/backend/core/waittest"
	"holdfast/backend/engine/sitemove"
	reportingservice "holdfast/backend/itsm/reporting/service"
)

func TestListsAndReportsAgreeOnMovedAndMergedTickets(t *testing.T) {
	p := apptest.New(t)
	p.Create(t, "site", apptest.Fields{"title": "Berlin", "code": "BER"})
	moved := p.ReportIncident(t).String()
	p.Merge(t, p.ReportIncident(t), p.ReportIncident(t))
	p.Settle(t)
	apptest.Post[any](t, p, "/tickets/"+moved+"/move", apptest.Fields{"site": "BER"})
	waittest.True(t, "the move to be complete", func() bool { return p.Record(t, moved).Text(sitemove.FieldMovedAs) != "" })
	p.Settle(t)

	type list struct {
		Records []struct{ Status, StatusPhase string }
	}
	report := func(query string) string { return apptest.Get[reportingservice.Report](t, p, "/reports/"+query).Text }
	for filter, want := range map[string]string{
		"phase:open": "2", "status:open": "2", "status:new": "2", "status:merged": "1", "status:moved": "1",
	} {
		rows := apptest.Get[list](t, p, "/records?kind=incident&filter="+filter).Records
		if counted := report("count?where=" + filter); fmt.Sprint(len(rows)) != want || counted != want {
			t.Errorf("%s: the list has %d tickets and the report %s, want %s", filter, len(rows), counted, want)
		}
		if len(rows) > 0 && rows[0].Status != "new" {
			t.Errorf("%s: scripts get the status %q", filter, rows[0].Status)
		}
	}
	if count, created, open := report("count"), report("created"), report("created?where=status=new"); count != "3" || created != "3" ||
		open != "2" {
		t.Errorf("%s tickets are counted, %s were created, and %s of those are new", count, created, open)
	}
}
