//holdfast:serial

package module_test

import (
	"testing"
	"time"

	"holdfast/app/api"
	"holdfast/app/apptest"
)

const yearEndBlackout = "label: Year end\nblackout: true\ntimes: [{from: 2026-12-18, to: 2027-01-03}]\n"

func rescheduleBody(day string) apptest.Fields {
	return apptest.Fields{"changes": []any{
		apptest.Fields{"op": "set", "field": "start", "value": day + "T10:00:00Z"},
		apptest.Fields{"op": "set", "field": "end", "value": day + "T11:00:00Z"},
	}}
}

func TestAScheduledChangeCannotBeMovedIntoABlackout(t *testing.T) {
	p := apptest.New(t, apptest.FrozenAt(time.Date(2026, 10, 20, 10, 0, 0, 0, time.UTC)))
	p.AllowSelfApproval(t)
	p.PublishFile(t, "changes/periods/year-end.yaml", yearEndBlackout)
	p.PublishFile(t, "changes/periods/servers.yaml",
		"label: Servers\nblackout: true\nclasses: [server]\ntimes: [{from: 2026-11-02, to: 2026-11-03}]\n")
	p.Publish(t)
	service := p.Create(t, "service", apptest.Fields{"title": "Files"})
	normal, emergency := createChange(t, p, "normal", service, nil), createChange(t, p, "emergency", service, nil)
	p.Transition(t, normal, "assess", "authorize", "scheduled")
	p.Transition(t, emergency, "authorize", "scheduled")
	p.WaitCommitted(t)

	path := "/records/" + normal + "/changes"
	p.AssertRefused(t, path, rescheduleBody("2026-12-22"), "Year end")
	p.AssertRefused(t, path, apptest.EditBody(apptest.Fields{"op": "set", "field": "end", "value": "2026-12-19T00:00:00Z"}), "Year end")
	bulk := rescheduleBody("2026-12-22")
	bulk["list"] = apptest.Fields{"kind": []string{"change"}, "view": "all"}
	apptest.AssertContains(t, p.Request(t, "POST", "/records/changes", bulk).Body.String(), "Year end", `"changed":1`)

	apptest.Post[any](t, p, path, rescheduleBody("2026-11-02"))
	server := p.Create(t, "asset", apptest.Fields{"name": "srv-1", "class": "server"})
	p.AssertRefused(t, path, apptest.EditBody(apptest.Fields{"op": "add", "field": "assets", "value": server}), "Servers")
}

func TestLaterBlackoutAppliesToOfflineMovesApprovalsAndScheduledChanges(t *testing.T) {
	ana, ben, _ := apptest.NewOffice(t)
	ana.AllowSelfApproval(t)
	service := ana.Create(t, "service", apptest.Fields{"title": "Files"})
	inside := apptest.Fields{"start": "2026-12-22T10:00:00Z", "end": "2026-12-22T11:00:00Z"}
	moved, overtaken := createChange(t, ana, "normal", service, nil), createChange(t, ana, "normal", service, inside)
	ana.Transition(t, moved, "assess", "authorize", "scheduled")
	ana.Transition(t, overtaken, "assess", "authorize", "scheduled")
	ana.WaitCommitted(t)
	ben.WaitForStatus(t, overtaken, "scheduled")
	awaiting := createChange(t, ben, "normal", service, inside)
	ben.Transition(t, awaiting, "assess", "authorize")
	ben.WaitCommitted(t)
	ben.GoOffline(t)
	apptest.Post[any](t, ben, "/records/"+moved+"/changes", rescheduleBody("2026-12-23"))

	ana.PublishFile(t, "changes/periods/year-end.yaml", yearEndBlackout)
	ana.Publish(t)
	ben.GoOnline(t)
	ben.WaitCommitted(t)
	if parked := apptest.Get[api.RecordDetail](t, ben, "/records/"+moved).Parked; len(parked) != 1 {
		t.Fatalf("the offline move was not held back: %+v", parked)
	}
	ana.AssertRefused(t, "/records/"+awaiting+"/vote", apptest.Fields{"approve": true}, "Year end")

	ana.RunJobs(t)
	ana.WaitForStatus(t, overtaken, "new")
	ana.WaitForStatus(t, moved, "scheduled")
	apptest.AssertContains(t, ana.Body(t, "/records/"+overtaken), "falls within the change freeze “Year end”")
}
