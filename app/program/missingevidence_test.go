package program

import (
	"fmt"
	"slices"
	"testing"
	"time"

	"holdfast/backend/itsm/governance"
	governanceapi "holdfast/backend/itsm/governance/httpapi"
)

func auditedSite(t *testing.T) audited {
	t.Helper()
	p, now := foundedOn(t, time.Date(2026, 10, 20, 10, 0, 0, 0, time.UTC))
	return audited{T: t, p: p, now: now}
}

func (a audited) testedControl(fields facts) string {
	id := a.make("control", fields)
	a.make("evidence", facts{"title": "Test", "of_control": id, "test_result": "passed", "tested_on": a.day(-1)})
	return id
}

func (a audited) lightOf(control string) governance.Light {
	return shownBy[governanceapi.ControlView](a.T, a.p, "/controls/"+control+"?zone=UTC").Light
}

func TestRecordsWithoutDataDoNotPassAnIndicator(t *testing.T) {
	t.Parallel()
	a := auditedSite(t)
	a.make("asset", facts{"name": "LT-1", "class": "laptop", "patched_on": a.day(-1), "user": a.me()}, "in_use")
	table := "Asset tag,Name,Class,Status\nS-1,Monitor,Screen,In use\n"
	for i := range 9 {
		table += fmt.Sprintf("A-%d,PC-%d,Laptop,In use\n", i, i)
	}
	a.imports("asset", table)
	a.granted()
	a.make("licence", facts{"title": "CAD", "program": "CAD", "seats": 1})
	a.make("budget", facts{"title": "Year", "service": a.make("service", facts{"title": "Fax"}), "amount": 100, "valid_from": a.day(-9)})
	a.make("supplier", facts{"title": "Slowpost"})
	a.make("service_target", facts{"title": "In time", "figure": "sla", "target": "95 %"})
	a.make("risk", facts{"title": "Flood"})
	a.make("control", facts{"title": "Never tested"})
	audit := a.make("audit", facts{"title": "Year", "audited_from": a.day(-9), "audited_until": a.day(0)})
	a.make("finding", facts{"title": "No second copy", "of_audit": audit})
	asked[any](t, a.p, "POST", "/policies/"+a.make("policy", facts{"title": "Passwords", "policy_text": "Twelve letters"})+"/versions", nil)
	for _, key := range []string{
		"duties_apart", "licences_covered", "budgets_kept", "suppliers_reliable", "targets_reached", "risks_reviewed", "controls_tested",
		"findings_closed", "policies_read",
	} {
		a.control = a.make("control", facts{"title": key, "indicator": key})
		a.shows(governance.Unlit, "true of 0 of 1, no data for 1")
	}
	a.control = a.testedControl(facts{"title": "Patching", "indicator": "assets_patched"})
	a.shows(governance.Unlit, "true of 1 of 10, no data for 9", "PC-3")
	if light := a.lightOf(a.control); light != governance.Unlit {
		t.Errorf("a passed test makes the control %s", light)
	}
	changeOn(t, a.p, audit, facts{"op": "add", "field": "controls", "value": a.control})
	agreed(t, a.p)
	saysAll(t, ask(t, a.p, "GET", "/audits/"+audit+"/pack", nil).Body.String(), "true of 1 of 10, no data for 9 (not enough evidence)")
}

func TestHavingNoFindingsCountsOnlyAfterAnAudit(t *testing.T) {
	t.Parallel()
	a := auditedSite(t)
	byIndicator := a.testedControl(facts{"title": "Reviewed", "indicator": "findings_closed"})
	byList := a.make("control", facts{"title": "Nothing open", "empty_list": "finding phase:open"})
	saysAll(t, fmt.Sprint(a.lightOf(byIndicator), " ", a.lightOf(byList)), "none none")
	a.make("audit", facts{"title": "Year", "audited_from": a.day(-9), "audited_until": a.day(0), "owner": a.me(), "sample_seed": "7"},
		"under_way", "closed")
	saysAll(t, fmt.Sprint(a.lightOf(byIndicator), " ", a.lightOf(byList)), "green green")
}

func TestACountOfZeroPassesOnlyWhereThereAreTickets(t *testing.T) {
	t.Parallel()
	a := auditedSite(t)
	control := a.make("control", facts{"title": "Few reopened", "figure": "reopened", "figure_period": "30d", "target": "5"})
	saysAll(t, fmt.Sprint(a.lightOf(control)), "none")
	a.make("incident", facts{"title": "VPN drops", "caller": a.me(), "channel": "phone"})
	a.now.pass(time.Minute)
	saysAll(t, fmt.Sprint(a.lightOf(control)), "green")
}

func TestTheWorstEvidenceWins(t *testing.T) {
	t.Parallel()
	a := auditedSite(t)
	a.make("asset", facts{"name": "LT-1", "class": "laptop", "patched_on": a.day(-90), "user": a.me()}, "in_use")
	a.testedControl(facts{"title": "Patch policy", "serves": []string{"A.8.8"}})
	entries := shownBy[governanceapi.FrameworkCoverage](t, a.p, "/coverage/iso27001").Entries
	entry := entries[slices.IndexFunc(entries, func(one governanceapi.CoveredEntry) bool { return one.Number == "A.8.8" })]
	if entry.Light != governance.Red || entry.Controls[0].Light != governance.Green {
		t.Errorf("a green control and red live evidence give %+v", entry)
	}
	restore := a.make("control", facts{"title": "Restore"})
	for _, result := range []string{"failed", "passed"} {
		a.make("evidence", facts{"title": "Test", "of_control": restore, "test_result": result, "tested_on": a.day(0)})
		a.now.pass(time.Minute)
	}
	if light := a.lightOf(restore); light != governance.Red {
		t.Errorf("a failed and a passed test of one day give %s", light)
	}
}
