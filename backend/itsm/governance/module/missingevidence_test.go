package module_test

import (
	"fmt"
	"slices"
	"testing"
	"time"

	"holdfast/app/apptest"
	"holdfast/backend/itsm/governance"
	governanceservice "holdfast/backend/itsm/governance/service"
)

func newIndicatorSite(t *testing.T) indicatorSite {
	t.Helper()
	p := apptest.New(t, apptest.FrozenAt(time.Date(2026, 10, 20, 10, 0, 0, 0, time.UTC)))
	return indicatorSite{T: t, p: p}
}

func (s indicatorSite) createTestedControl(fields apptest.Fields) string {
	id := s.create("control", fields)
	s.create("evidence", apptest.Fields{"title": "Test", "of_control": id, "test_result": "passed", "tested_on": s.day(-1)})
	return id
}

func (s indicatorSite) lightOf(control string) governance.Light {
	return apptest.Get[governanceservice.ControlView](s.T, s.p, "/controls/"+control+"?zone=UTC").Light
}

func TestRecordsWithoutDataDoNotPassAnIndicator(t *testing.T) {
	a := newIndicatorSite(t)
	a.create("asset", apptest.Fields{"name": "LT-1", "class": "laptop", "patched_on": a.day(-1), "user": a.me()}, "in_use")
	table := "Asset tag,Name,Class,Status\nS-1,Monitor,Screen,In use\n"
	for i := range 9 {
		table += fmt.Sprintf("A-%d,PC-%d,Laptop,In use\n", i, i)
	}
	a.importTable("asset", table)
	a.grantAccess()
	a.create("licence", apptest.Fields{"title": "CAD", "program": "CAD", "seats": 1})
	a.create("budget", apptest.Fields{
		"title": "Year", "service": a.create("service", apptest.Fields{"title": "Fax"}), "amount": 100, "valid_from": a.day(-9),
	})
	a.create("supplier", apptest.Fields{"title": "Slowpost"})
	a.create("service_target", apptest.Fields{"title": "In time", "figure": "sla", "target": "95 %"})
	a.create("risk", apptest.Fields{"title": "Flood"})
	a.create("control", apptest.Fields{"title": "Never tested"})
	audit := a.create("audit", apptest.Fields{"title": "Year", "audited_from": a.day(-9), "audited_until": a.day(0)})
	a.create("finding", apptest.Fields{"title": "No second copy", "of_audit": audit})
	apptest.Post[any](
		t, a.p, "/policies/"+a.create("policy", apptest.Fields{"title": "Passwords", "policy_text": "Twelve letters"})+"/versions", nil,
	)
	for _, key := range []string{
		"duties_apart", "licences_covered", "budgets_kept", "suppliers_reliable", "targets_reached", "risks_reviewed", "controls_tested",
		"findings_closed", "policies_read",
	} {
		a.control = a.create("control", apptest.Fields{"title": key, "indicator": key})
		a.assertLight(governance.Unrated, "no data for 1 record")
	}
	a.control = a.createTestedControl(apptest.Fields{"title": "Patching", "indicator": "assets_patched"})
	a.assertLight(governance.Unrated, "1 of 10 passed, no data for 9", "PC-3")
	if light := a.lightOf(a.control); light != governance.Unrated {
		t.Errorf("a passed test makes the control %s", light)
	}
	a.p.Edit(t, audit, apptest.Fields{"op": "add", "field": "controls", "value": a.control})
	a.p.WaitCommitted(t)
	apptest.AssertContains(t, a.p.Body(t, "/audits/"+audit+"/pack"), "1 of 10 passed, no data for 9 (not enough evidence)")
}

func TestHavingNoFindingsCountsOnlyAfterAnAudit(t *testing.T) {
	a := newIndicatorSite(t)
	byIndicator := a.createTestedControl(apptest.Fields{"title": "Reviewed", "indicator": "findings_closed"})
	byList := a.create("control", apptest.Fields{"title": "Nothing open", "empty_list": "finding phase:open"})
	apptest.AssertContains(t, fmt.Sprint(a.lightOf(byIndicator), " ", a.lightOf(byList)), "none none")
	a.create("audit",
		apptest.Fields{"title": "Year", "audited_from": a.day(-9), "audited_until": a.day(0), "owner": a.me(), "sample_seed": "7"},
		"under_way", "closed")
	apptest.AssertContains(t, fmt.Sprint(a.lightOf(byIndicator), " ", a.lightOf(byList)), "green green")
}

func TestACountOfZeroPassesOnlyWhereThereAreTickets(t *testing.T) {
	a := newIndicatorSite(t)
	control := a.create("control", apptest.Fields{"title": "Few reopened", "figure": "reopened", "figure_period": "30d", "target": "5"})
	apptest.AssertContains(t, fmt.Sprint(a.lightOf(control)), "none")
	a.create("incident", apptest.Fields{"title": "VPN drops", "caller": a.me(), "channel": "phone"})
	a.p.Clock.Advance(time.Minute)
	apptest.AssertContains(t, fmt.Sprint(a.lightOf(control)), "green")
}

func TestTheWorstEvidenceWins(t *testing.T) {
	a := newIndicatorSite(t)
	a.create("asset", apptest.Fields{"name": "LT-1", "class": "laptop", "patched_on": a.day(-90), "user": a.me()}, "in_use")
	a.createTestedControl(apptest.Fields{"title": "Patch policy", "serves": []string{"A.8.8"}})
	entries := apptest.Get[governanceservice.FrameworkCoverage](t, a.p, "/coverage/iso27001").Entries
	entry := entries[slices.IndexFunc(entries, func(one governanceservice.RequirementCoverage) bool { return one.Number == "A.8.8" })]
	if entry.Light != governance.Red || entry.Controls[0].Light != governance.Green {
		t.Errorf("a green control and red live evidence give %+v", entry)
	}
	restore := a.create("control", apptest.Fields{"title": "Restore"})
	for _, result := range []string{"failed", "passed"} {
		a.create("evidence", apptest.Fields{"title": "Test", "of_control": restore, "test_result": result, "tested_on": a.day(0)})
		a.p.Clock.Advance(time.Minute)
	}
	if light := a.lightOf(restore); light != governance.Red {
		t.Errorf("a failed and a passed test of one day give %s", light)
	}
}
