package program

import (
	"testing"
	"time"

	"holdfast/app/api"
)

const yearEndBlackout = "label: Year end\nblackout: true\ntimes: [{from: 2026-12-18, to: 2027-01-03}]\n"

func movingTo(day string) facts {
	return facts{"changes": []any{
		facts{"op": "set", "field": "start", "value": day + "T10:00:00Z"}, facts{"op": "set", "field": "end", "value": day + "T11:00:00Z"},
	}}
}

func TestAScheduledChangeCannotBeMovedIntoABlackout(t *testing.T) {
	t.Parallel()
	p, _ := foundedOn(t, time.Date(2026, 10, 20, 10, 0, 0, 0, time.UTC))
	writeConfig(t, p, "changes/periods/year-end.yaml", yearEndBlackout)
	writeConfig(t, p, "changes/periods/servers.yaml",
		"label: Servers\nblackout: true\nclasses: [server]\ntimes: [{from: 2026-11-02, to: 2026-11-03}]\n")
	publish(t, p)
	service := made(t, p, "service", facts{"title": "Files"})
	normal, emergency := changeFor(t, p, "normal", service, nil), changeFor(t, p, "emergency", service, nil)
	takeSteps(t, p, normal, "assess", "authorize", "scheduled")
	takeSteps(t, p, emergency, "authorize", "scheduled")
	agreed(t, p)

	path := "/records/" + normal + "/changes"
	refusedWith(t, p, path, movingTo("2026-12-22"), "Year end")
	refusedWith(t, p, path, oneChange(facts{"op": "set", "field": "end", "value": "2026-12-19T00:00:00Z"}), "Year end")
	bulk := movingTo("2026-12-22")
	bulk["list"] = facts{"kind": []string{"change"}, "view": "all"}
	saysAll(t, ask(t, p, "POST", "/records/changes", bulk).Body.String(), "Year end", `"changed":1`)

	asked[any](t, p, "POST", path, movingTo("2026-11-02"))
	server := made(t, p, "asset", facts{"name": "srv-1", "class": "server"})
	refusedWith(t, p, path, oneChange(facts{"op": "add", "field": "assets", "value": server}), "Servers")
}

func TestABlackoutThatIsPublishedLaterHoldsForOfflineMovesApprovalsAndScheduledChanges(t *testing.T) {
	t.Parallel()
	ana, ben, _, _ := office(t)
	service := made(t, ana, "service", facts{"title": "Files"})
	inside := facts{"start": "2026-12-22T10:00:00Z", "end": "2026-12-22T11:00:00Z"}
	moved, overtaken := changeFor(t, ana, "normal", service, nil), changeFor(t, ana, "normal", service, inside)
	takeSteps(t, ana, moved, "assess", "authorize", "scheduled")
	takeSteps(t, ana, overtaken, "assess", "authorize", "scheduled")
	agreed(t, ana)
	untilIn(t, overtaken, "scheduled", ben)
	awaiting := changeFor(t, ben, "normal", service, inside)
	takeSteps(t, ben, awaiting, "assess", "authorize")
	agreed(t, ben)
	asked[api.SyncStatus](t, ben, "POST", "/sync/pause", nil)
	asked[any](t, ben, "POST", "/records/"+moved+"/changes", movingTo("2026-12-23"))

	writeConfig(t, ana, "changes/periods/year-end.yaml", yearEndBlackout)
	publish(t, ana)
	asked[api.SyncStatus](t, ben, "POST", "/sync/resume", nil)
	agreed(t, ben)
	if parked := shownBy[api.RecordDetail](t, ben, "/records/"+moved).Parked; len(parked) != 1 {
		t.Fatalf("the offline move was not held back: %+v", parked)
	}
	refusedWith(t, ana, "/records/"+awaiting+"/vote", facts{"approve": true}, "Year end")

	if err := ana.site.sharing.closeResolved(t.Context()); err != nil {
		t.Fatal(err)
	}
	untilIn(t, overtaken, "new", ana)
	untilIn(t, moved, "scheduled", ana)
	saysAll(t, ask(t, ana, "GET", "/records/"+overtaken, nil).Body.String(), "lies in the blackout “Year end”")
}
