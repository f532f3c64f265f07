package module_test

import (
	"fmt"
	"path/filepath"
	"testing"
	"time"

	"holdfast/app/apptest"
	"holdfast/backend/core/testtier"
	"holdfast/backend/exchange/imports"
	"holdfast/backend/itsm/governance"
	governanceservice "holdfast/backend/itsm/governance/service"
	"holdfast/backend/site"
)

// indicatorSite is a site with one control that is evaluated by an indicator.
type indicatorSite struct {
	*testing.T
	p       *apptest.App
	control string
}

func (s indicatorSite) create(kind string, fields apptest.Fields, states ...string) string {
	s.Helper()
	return s.p.Create(s.T, kind, fields, states...)
}

func (s indicatorSite) importTable(kind, table string) {
	s.p.ImportTable(s.T, kind, table, imports.ImportCorrections{})
}

func (s indicatorSite) day(days int) string { return s.p.Clock.Day(days) }

func (s indicatorSite) advanceDays(days int) { s.p.Clock.AdvanceDays(days) }

func (s indicatorSite) me() any { return s.p.Actor().Person }

// assertLight checks the indicator's traffic light and that its explanation contains the given words.
func (s indicatorSite) assertLight(light governance.Light, words ...string) {
	s.Helper()
	s.p.WaitCommitted(s.T)
	proof := apptest.Get[governanceservice.ControlView](s.T, s.p, "/controls/"+s.control+"?zone=UTC").Proofs[0]
	if proof.Light != light {
		s.Errorf("it is not %s: %+v", light, proof)
	}
	apptest.AssertContains(s.T, fmt.Sprint(proof), words...)
}

func (s indicatorSite) assertGreen() {
	s.Helper()
	s.assertLight(governance.Green)
}

func (s indicatorSite) assertRed(words ...string) {
	s.Helper()
	s.assertLight(governance.Red, words...)
}

func (s indicatorSite) createIncident(title string) string {
	return s.create("incident", apptest.Fields{"title": title, "caller_name": "Eva", "channel": "email", "impact": "2", "urgency": "2"})
}

func (s indicatorSite) createLiveService(title string) string {
	return s.p.CreateLiveService(s.T, title)
}

func (s indicatorSite) grantAccess() string {
	s.create("access_right", apptest.Fields{"title": "Enter"})
	s.importTable("access", "Person,Right,Status\nEva Lund,Enter,Granted\n")
	s.p.AwaitLists(s.Context())
	return s.p.Tables().For("access").Matching(nil)[0].String()
}

// importClosedChange imports a standard change that was closed two days ago with the given closure code.
func (s indicatorSite) importClosedChange(code string) {
	s.importTable(
		"change",
		"Number,Title,Type,Status,Opened,Closed,Close code\nCHG-"+code+",Routine,Standard,Closed,"+s.day(-3)+","+s.day(-2)+","+code+"\n",
	)
}

func (s indicatorSite) rateTickets(service string, rating, times int) {
	for range times {
		id := s.createIncident("Jams")
		s.p.Resolve(s.T, id, service)
		apptest.Post[any](s.T, s.p, "/tickets/"+id+"/survey", apptest.Fields{"mark": rating})
	}
}

func (s indicatorSite) breachOneSLA() {
	service := s.create("service", apptest.Fields{"title": "Billing"})
	s.p.Resolve(s.T, s.createIncident("Quick"), service)
	s.assertGreen()
	slow := s.createIncident("Slow")
	s.advanceDays(20)
	s.p.Resolve(s.T, slow, service)
}

// indicatorScenarios turn each indicator from green to red, most of them on the exact day on which its claim stops being true.
var indicatorScenarios = map[string]func(indicatorSite){
	"changes_approved": func(a indicatorSite) {
		a.importClosedChange("Successful")
		a.assertGreen()
		a.importTable("change", "Number,Title,Type,Status,Opened,Closed\nCHG2,Unasked,Normal,Closed,"+a.day(-3)+","+a.day(-2)+"\n")
		a.assertRed("1 of 2 passed", "Unasked")
		a.advanceDays(89)
		a.assertLight(governance.Unrated)
	},
	"backups_restored": func(a indicatorSite) {
		a.assertRed("no node has made a backup")
		_, noKey := a.p.Parts().Cluster.RecoveryKey(a.Context(), false)
		if _, err := a.p.Parts().Cluster.Backup(a.Context(), filepath.Join(a.TempDir(), "monday.age")); err != nil {
			a.Fatal(noKey, err)
		}
		a.advanceDays(6)
		a.assertGreen()
		a.advanceDays(2)
		a.assertRed()
	},
	"access_reviewed": func(a indicatorSite) {
		a.grantAccess()
		a.advanceDays(364)
		a.assertGreen()
		a.advanceDays(3)
		a.assertRed("Enter · Eva Lund")
	},
	"access_removed": func(a indicatorSite) {
		access := a.grantAccess()
		a.p.Transition(a.T, access, "revoking")
		a.advanceDays(1)
		a.assertGreen()
		a.advanceDays(2)
		a.assertRed("Enter · Eva Lund")
		apptest.Post[any](
			a.T, a.p, "/records/"+access+"/changes", apptest.TransitionBody("revoked", apptest.Fields{"revoke_proof": "Out of the group"}),
		)
		a.assertGreen()
	},
	"duties_apart": func(a indicatorSite) {
		a.grantAccess()
		a.create("access_right", apptest.Fields{"title": "Release", "excludes": a.p.Tables().For("access_right").Matching(nil)})
		a.assertGreen()
		a.importTable("access", "Person,Right,Status\nEva Lund,Release,Granted\n")
		a.assertRed("0 of 2 passed")
	},
	"assets_patched": func(a indicatorSite) {
		a.create("asset", apptest.Fields{"name": "LT-1", "class": "laptop", "patched_on": a.day(-30), "user": a.me()}, "in_use")
		a.assertGreen()
		a.advanceDays(1)
		a.assertRed("LT-1")
	},
	"assets_placed": func(a indicatorSite) {
		a.create("asset", apptest.Fields{"name": "LT-1", "class": "laptop", "user": a.me()}, "in_use")
		a.assertGreen()
		a.importTable("asset", "Asset tag,Name,Class,Status\nA-2,LT-2,Laptop,In use\n")
		a.assertRed("1 of 2 passed", "LT-2")
	},
	"licences_covered": func(a indicatorSite) {
		licence := a.create("licence", apptest.Fields{
			"title": "CAD", "program": "CAD", "seats": 1, "metric": "person", "users": []any{a.me()},
		})
		a.assertGreen()
		a.p.Edit(a.T, licence, apptest.Fields{"op": "add", "field": "users", "value": a.create("person", apptest.Fields{"title": "Eva"})})
		a.assertRed("CAD")
	},
	"services_valued": func(a indicatorSite) {
		a.p.Set(a.T, a.createLiveService("Billing"), "business_value", "high")
		a.assertGreen()
		a.createLiveService("Fax")
		a.assertRed("1 of 2 passed", "Fax")
	},
	"services_owned": func(a indicatorSite) {
		a.create("service", apptest.Fields{"title": "Billing", "owner": a.me()})
		a.assertGreen()
		a.create("service", apptest.Fields{"title": "Fax"})
		a.assertRed("1 of 2 passed", "Fax")
	},
	"budgets_kept": func(a indicatorSite) {
		service := a.create("service", apptest.Fields{"title": "Billing"})
		a.create("budget", apptest.Fields{"title": "Year", "service": service, "amount": 100000, "valid_from": a.day(-180)})
		a.create("expense", apptest.Fields{"title": "Toner", "amount": 40000, "paid_on": a.day(-90), "service": service})
		a.assertGreen()
		a.create("expense", apptest.Fields{"title": "Paper", "amount": 60001, "paid_on": a.day(-60), "service": service})
		a.assertRed("Year")
	},
	"reviews_held": func(a indicatorSite) {
		a.create("service_review", apptest.Fields{
			"title": "Spring", "owner": a.me(), "review_on": a.day(0), "customer": a.create("customer", apptest.Fields{"title": "Ward"}),
		})
		a.assertGreen()
		a.advanceDays(1)
		a.assertRed("Spring")
	},
	"suppliers_reliable": func(a indicatorSite) {
		a.create("supplier", apptest.Fields{"title": "Slowpost"})
		a.create("asset", apptest.Fields{"name": "LT-1", "class": "laptop", "supplier": "Slowpost", "expected_on": a.day(0)}, "ordered")
		a.assertLight(governance.Unrated, "no data for 1")
		a.create(
			"asset", apptest.Fields{"name": "LT-2", "class": "laptop", "supplier": "Slowpost", "expected_on": a.day(0)}, "ordered",
			"in_stock",
		)
		a.assertGreen()
		a.advanceDays(1)
		a.assertRed("Slowpost")
	},
	"targets_reached": func(a indicatorSite) {
		a.create("service_target", apptest.Fields{"title": "In time", "figure": "sla", "figure_period": "90d", "target": "95 %"})
		a.breachOneSLA()
		a.assertRed("In time")
	},
	"levels_kept": func(a indicatorSite) {
		a.breachOneSLA()
		a.assertRed("33.3 %") // the slow ticket breached its first response target too
	},
	"services_available": func(a indicatorSite) {
		service := a.createLiveService("Billing")
		a.advanceDays(100)
		a.assertGreen()
		a.create("outage", apptest.Fields{
			"title": "Down", "services": []string{service}, "extent": "down", "start": a.day(-9), "end": a.day(-8),
		})
		a.assertRed("98.8")
	},
	"callers_satisfied": func(a indicatorSite) {
		service := a.create("service", apptest.Fields{"title": "Billing"})
		a.rateTickets(service, 5, 10)
		a.assertGreen()
		a.rateTickets(service, 1, 3)
		a.assertRed("76.9 %")
	},
	"changes_succeed": func(a indicatorSite) {
		a.importClosedChange("Successful")
		a.assertGreen()
		a.importClosedChange("Unsuccessful")
		a.assertRed("50.0 %")
	},
	"incidents_moving": func(a indicatorSite) {
		a.createIncident("Slow")
		a.advanceDays(29)
		a.assertGreen()
		a.advanceDays(1)
		a.assertRed("Slow")
	},
	"problems_moving": func(a indicatorSite) {
		problem := a.create("problem", apptest.Fields{"title": "Drops"})
		a.advanceDays(30)
		a.assertGreen()
		a.advanceDays(1)
		a.assertRed("Drops")
		a.p.Comment(a.T, problem, "notes", "Looked at the switch")
		a.assertGreen()
	},
	"articles_reviewed": func(a indicatorSite) {
		article := a.create("article", apptest.Fields{"title": "VPN", "body": "Start it anew"}, "published")
		a.p.Set(a.T, article, "review_on", a.day(1))
		a.assertGreen()
		apptest.AssertContains(a.T, a.p.Body(a.T, "/articles/"+article), `"reviewDue":false`)
		a.advanceDays(1)
		a.assertRed("VPN")
		apptest.AssertContains(a.T, a.p.Body(a.T, "/articles/"+article), `"reviewDue":true`)
	},
	"plans_exercised": func(a indicatorSite) {
		role := a.create("plan_role", apptest.Fields{"title": "Servers", "held_by": a.me()})
		plan := a.create("plan", apptest.Fields{"title": "Power", "owner": a.me(), "lead_role": role})
		step := a.create("plan_step", apptest.Fields{"of_plan": plan, "title": "Boot", "step_minutes": 30})
		a.p.Transition(a.T, plan, "in_force")
		a.assertRed("Power")
		event := apptest.Post[site.RecordView](a.T, a.p, "/plans/"+plan+"/start", apptest.Fields{"occasion": "exercise"}).ID
		apptest.Post[any](a.T, a.p, "/continuity/events/"+event+"/ticks", apptest.Fields{"step": step, "what": "done"})
		a.p.Transition(a.T, event, "validated")
		a.assertGreen()
		a.advanceDays(370)
		a.assertRed("Power")
	},
	"risks_decided": func(a indicatorSite) {
		a.create("risk", apptest.Fields{"title": "Flood"})
		a.advanceDays(30)
		a.assertGreen()
		a.advanceDays(1)
		a.assertRed("Flood")
	},
	"risks_reviewed": func(a indicatorSite) {
		a.create("risk", apptest.Fields{"title": "Flood", "review_on": a.day(0)})
		a.assertGreen()
		a.advanceDays(1)
		a.assertRed("Flood")
	},
	"controls_tested": func(a indicatorSite) {
		control := a.create("control", apptest.Fields{"title": "Restore"})
		a.create("evidence", apptest.Fields{
			"title": "Log", "of_control": control, "test_result": "passed", "tested_on": a.day(-1), "valid_until": a.day(0),
		})
		a.assertGreen()
		a.advanceDays(1)
		a.assertRed("Restore")
	},
	"policies_read": func(a indicatorSite) {
		policy := a.create("policy", apptest.Fields{"title": "Passwords", "policy_text": "Twelve letters", "must_read": []any{a.me()}})
		a.assertRed("Passwords")
		apptest.Post[any](a.T, a.p, "/policies/"+policy+"/versions", nil)
		a.assertRed("Passwords")
		version := apptest.Get[governanceservice.PolicyView](a.T, a.p, "/policies/"+policy).Versions[0].ID
		apptest.Post[any](a.T, a.p, "/policies/"+policy+"/readings", apptest.Fields{"version": version})
		a.assertGreen()
	},
	"obligations_served": func(a indicatorSite) {
		a.create("obligation", apptest.Fields{"title": "NIS2", "controls": []string{a.control}})
		a.create("obligation", apptest.Fields{
			"title": "GDPR", "policies": []string{a.create("policy", apptest.Fields{"title": "Privacy"})},
		})
		a.assertGreen()
		a.create("obligation", apptest.Fields{"title": "DORA"})
		a.assertRed("2 of 3 passed", "DORA")
	},
	"findings_closed": func(a indicatorSite) {
		audit := a.create("audit", apptest.Fields{"title": "Year", "audited_from": a.day(-9), "audited_until": a.day(0)})
		finding := a.create("finding", apptest.Fields{"title": "No second copy", "of_audit": audit, "due_on": a.day(0)})
		a.assertGreen()
		a.advanceDays(1)
		a.assertRed("No second copy")
		apptest.Post[any](
			a.T, a.p, "/records/"+finding+"/changes", apptest.TransitionBody("closed", apptest.Fields{"remedy": "A second tape"}),
		)
		a.assertGreen()
	},
	"breaches_reported": func(a indicatorSite) {
		a.create("data_breach", apptest.Fields{"title": "Lost stick", "aware_at": a.p.Clock.Now()})
		a.advanceDays(3)
		a.assertGreen()
		a.p.Clock.Advance(time.Minute)
		a.assertRed("Lost stick")
	},
}

func TestEveryIndicatorTurnsFromGreenToRed(t *testing.T) {
	testtier.Slow(t)
	t.Parallel()
	for _, key := range governance.IndicatorKeys() {
		t.Run(key, func(t *testing.T) {
			if indicatorScenarios[key] == nil {
				t.Fatal("no story turns it")
			}
			p := apptest.New(t, apptest.FrozenAt(time.Date(2026, 10, 20, 10, 0, 0, 0, time.UTC)))
			indicatorScenarios[key](indicatorSite{t, p, p.Create(t, "control", apptest.Fields{"title": "Watched", "indicator": key})})
		})
	}
}
