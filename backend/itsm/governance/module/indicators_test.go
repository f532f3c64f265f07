package module_test

import (
	"fmt"
	"path/filepath"
	"testing"
	"time"

	"holdfast/app/api"
	"holdfast/app/apptest"
	"holdfast/backend/itsm/governance"
	governanceapi "holdfast/backend/itsm/governance/httpapi"
)

// audited is a site with one control, which goes by an indicator.
type audited struct {
	*testing.T
	p       *apptest.App
	control string
}

func (a audited) make(kind string, fields apptest.Fields, states ...string) string {
	a.Helper()
	return a.p.Create(a.T, kind, fields, states...)
}

func (a audited) imports(kind, table string) {
	a.p.ImportTable(a.T, kind, table, api.ImportCorrections{})
}

func (a audited) day(days int) string { return a.p.Clock.Day(days) }

func (a audited) after(days int) { a.p.Clock.AdvanceDays(days) }

func (a audited) me() any { return a.p.Actor().Person }

// shows holds the indicator against a light, and what it says against some words.
func (a audited) shows(light governance.Light, words ...string) {
	a.Helper()
	a.p.WaitCommitted(a.T)
	proof := apptest.Get[governanceapi.ControlView](a.T, a.p, "/controls/"+a.control+"?zone=UTC").Proofs[0]
	if proof.Light != light {
		a.Errorf("it is not %s: %+v", light, proof)
	}
	apptest.AssertContains(a.T, fmt.Sprint(proof), words...)
}

func (a audited) holds() {
	a.Helper()
	a.shows(governance.Green)
}

func (a audited) fails(words ...string) {
	a.Helper()
	a.shows(governance.Red, words...)
}

func (a audited) incident(title string) string {
	return a.make("incident", apptest.Fields{"title": title, "caller_name": "Eva", "channel": "email", "impact": "2", "urgency": "2"})
}

func (a audited) liveService(title string) string {
	return a.p.CreateLiveService(a.T, title)
}

func (a audited) granted() string {
	a.make("access_right", apptest.Fields{"title": "Enter"})
	a.imports("access", "Person,Right,Status\nEva Lund,Enter,Granted\n")
	a.p.AwaitLists(a.Context())
	return a.p.Tables().For("access").Having(nil)[0].String()
}

// closedChange brings in a standard change that ended two days ago.
func (a audited) closedChange(code string) {
	a.imports("change", "Number,Title,Type,Status,Opened,Closed,Close code\nCHG-"+code+",Routine,Standard,Closed,"+a.day(-3)+","+a.day(-2)+","+code+"\n")
}

func (a audited) rated(service string, mark, times int) {
	for range times {
		id := a.incident("Jams")
		a.p.Resolve(a.T, id, service)
		apptest.Post[any](a.T, a.p, "/tickets/"+id+"/survey", apptest.Fields{"mark": mark})
	}
}

func (a audited) brokenPromise() {
	service := a.make("service", apptest.Fields{"title": "Billing"})
	a.p.Resolve(a.T, a.incident("Quick"), service)
	a.holds()
	slow := a.incident("Slow")
	a.after(20)
	a.p.Resolve(a.T, slow, service)
}

// stories turn each indicator from green to red, most of them at the very day on which its claim stops being true.
var stories = map[string]func(audited){
	"changes_approved": func(a audited) {
		a.closedChange("Successful")
		a.holds()
		a.imports("change", "Number,Title,Type,Status,Opened,Closed\nCHG2,Unasked,Normal,Closed,"+a.day(-3)+","+a.day(-2)+"\n")
		a.fails("true of 1 of 2", "Unasked")
		a.after(89)
		a.shows(governance.Unlit)
	},
	"backups_restored": func(a audited) {
		a.fails("no node has made one")
		_, noKey := a.p.Services().Sync.RecoveryKey(a.Context(), false)
		if _, err := a.p.Services().Sync.Backup(a.Context(), filepath.Join(a.TempDir(), "monday.age")); err != nil {
			a.Fatal(noKey, err)
		}
		a.after(6)
		a.holds()
		a.after(2)
		a.fails()
	},
	"access_reviewed": func(a audited) {
		a.granted()
		a.after(364)
		a.holds()
		a.after(3)
		a.fails("Enter · Eva Lund")
	},
	"access_removed": func(a audited) {
		access := a.granted()
		a.p.Transition(a.T, access, "revoking")
		a.after(1)
		a.holds()
		a.after(2)
		a.fails("Enter · Eva Lund")
		apptest.Post[any](a.T, a.p, "/records/"+access+"/changes", apptest.TransitionBody("revoked", apptest.Fields{"revoke_proof": "Out of the group"}))
		a.holds()
	},
	"duties_apart": func(a audited) {
		a.granted()
		a.make("access_right", apptest.Fields{"title": "Release", "excludes": a.p.Tables().For("access_right").Having(nil)})
		a.holds()
		a.imports("access", "Person,Right,Status\nEva Lund,Release,Granted\n")
		a.fails("true of 0 of 2")
	},
	"assets_patched": func(a audited) {
		a.make("asset", apptest.Fields{"name": "LT-1", "class": "laptop", "patched_on": a.day(-30), "user": a.me()}, "in_use")
		a.holds()
		a.after(1)
		a.fails("LT-1")
	},
	"assets_placed": func(a audited) {
		a.make("asset", apptest.Fields{"name": "LT-1", "class": "laptop", "user": a.me()}, "in_use")
		a.holds()
		a.imports("asset", "Asset tag,Name,Class,Status\nA-2,LT-2,Laptop,In use\n")
		a.fails("true of 1 of 2", "LT-2")
	},
	"licences_covered": func(a audited) {
		licence := a.make("licence", apptest.Fields{"title": "CAD", "program": "CAD", "seats": 1, "metric": "person", "users": []any{a.me()}})
		a.holds()
		a.p.Edit(a.T, licence, apptest.Fields{"op": "add", "field": "users", "value": a.make("person", apptest.Fields{"title": "Eva"})})
		a.fails("CAD")
	},
	"services_valued": func(a audited) {
		a.p.Set(a.T, a.liveService("Billing"), "business_value", "high")
		a.holds()
		a.liveService("Fax")
		a.fails("true of 1 of 2", "Fax")
	},
	"services_owned": func(a audited) {
		a.make("service", apptest.Fields{"title": "Billing", "owner": a.me()})
		a.holds()
		a.make("service", apptest.Fields{"title": "Fax"})
		a.fails("true of 1 of 2", "Fax")
	},
	"budgets_kept": func(a audited) {
		service := a.make("service", apptest.Fields{"title": "Billing"})
		a.make("budget", apptest.Fields{"title": "Year", "service": service, "amount": 100000, "valid_from": a.day(-180)})
		a.make("expense", apptest.Fields{"title": "Toner", "amount": 40000, "paid_on": a.day(-90), "service": service})
		a.holds()
		a.make("expense", apptest.Fields{"title": "Paper", "amount": 60001, "paid_on": a.day(-60), "service": service})
		a.fails("Year")
	},
	"reviews_held": func(a audited) {
		a.make("service_review", apptest.Fields{"title": "Spring", "owner": a.me(), "review_on": a.day(0), "customer": a.make("customer", apptest.Fields{"title": "Ward"})})
		a.holds()
		a.after(1)
		a.fails("Spring")
	},
	"suppliers_reliable": func(a audited) {
		a.make("supplier", apptest.Fields{"title": "Slowpost"})
		a.make("asset", apptest.Fields{"name": "LT-1", "class": "laptop", "supplier": "Slowpost", "expected_on": a.day(0)}, "ordered")
		a.shows(governance.Unlit, "no data for 1")
		a.make("asset", apptest.Fields{"name": "LT-2", "class": "laptop", "supplier": "Slowpost", "expected_on": a.day(0)}, "ordered", "in_stock")
		a.holds()
		a.after(1)
		a.fails("Slowpost")
	},
	"targets_reached": func(a audited) {
		a.make("service_target", apptest.Fields{"title": "In time", "figure": "sla", "figure_period": "90d", "target": "95 %"})
		a.brokenPromise()
		a.fails("In time")
	},
	"levels_kept": func(a audited) {
		a.brokenPromise()
		a.fails("33.3 %") // the slow one missed its answer too
	},
	"services_available": func(a audited) {
		service := a.liveService("Billing")
		a.after(100)
		a.holds()
		a.make("outage", apptest.Fields{"title": "Down", "services": []string{service}, "extent": "down", "start": a.day(-9), "end": a.day(-8)})
		a.fails("98.8")
	},
	"callers_satisfied": func(a audited) {
		service := a.make("service", apptest.Fields{"title": "Billing"})
		a.rated(service, 5, 10)
		a.holds()
		a.rated(service, 1, 3)
		a.fails("76.9 %")
	},
	"changes_succeed": func(a audited) {
		a.closedChange("Successful")
		a.holds()
		a.closedChange("Unsuccessful")
		a.fails("50.0 %")
	},
	"incidents_moving": func(a audited) {
		a.incident("Slow")
		a.after(29)
		a.holds()
		a.after(1)
		a.fails("Slow")
	},
	"problems_moving": func(a audited) {
		problem := a.make("problem", apptest.Fields{"title": "Drops"})
		a.after(30)
		a.holds()
		a.after(1)
		a.fails("Drops")
		a.p.Comment(a.T, problem, "notes", "Looked at the switch")
		a.holds()
	},
	"articles_reviewed": func(a audited) {
		a.p.Set(a.T, a.make("article", apptest.Fields{"title": "VPN", "body": "Start it anew"}, "published"), "review_on", a.day(0))
		a.holds()
		a.after(1)
		a.fails("VPN")
	},
	"plans_exercised": func(a audited) {
		role := a.make("plan_role", apptest.Fields{"title": "Servers", "held_by": a.me()})
		plan := a.make("plan", apptest.Fields{"title": "Power", "owner": a.me(), "lead_role": role})
		step := a.make("plan_step", apptest.Fields{"of_plan": plan, "title": "Boot", "step_minutes": 30})
		a.p.Transition(a.T, plan, "in_force")
		a.fails("Power")
		event := apptest.Post[api.RecordView](a.T, a.p, "/plans/"+plan+"/start", apptest.Fields{"occasion": "exercise"}).ID
		apptest.Post[any](a.T, a.p, "/continuity/events/"+event+"/ticks", apptest.Fields{"step": step, "what": "done"})
		a.p.Transition(a.T, event, "validated")
		a.holds()
		a.after(370)
		a.fails("Power")
	},
	"risks_decided": func(a audited) {
		a.make("risk", apptest.Fields{"title": "Flood"})
		a.after(30)
		a.holds()
		a.after(1)
		a.fails("Flood")
	},
	"risks_reviewed": func(a audited) {
		a.make("risk", apptest.Fields{"title": "Flood", "review_on": a.day(0)})
		a.holds()
		a.after(1)
		a.fails("Flood")
	},
	"controls_tested": func(a audited) {
		control := a.make("control", apptest.Fields{"title": "Restore"})
		a.make("evidence", apptest.Fields{"title": "Log", "of_control": control, "test_result": "passed", "tested_on": a.day(-1), "valid_until": a.day(0)})
		a.holds()
		a.after(1)
		a.fails("Restore")
	},
	"policies_read": func(a audited) {
		policy := a.make("policy", apptest.Fields{"title": "Passwords", "policy_text": "Twelve letters", "must_read": []any{a.me()}})
		a.fails("Passwords")
		apptest.Post[any](a.T, a.p, "/policies/"+policy+"/versions", nil)
		a.fails("Passwords")
		version := apptest.Get[governanceapi.PolicyView](a.T, a.p, "/policies/"+policy).Versions[0].ID
		apptest.Post[any](a.T, a.p, "/policies/"+policy+"/readings", apptest.Fields{"version": version})
		a.holds()
	},
	"obligations_served": func(a audited) {
		a.make("obligation", apptest.Fields{"title": "NIS2", "controls": []string{a.control}})
		a.make("obligation", apptest.Fields{"title": "GDPR", "policies": []string{a.make("policy", apptest.Fields{"title": "Privacy"})}})
		a.holds()
		a.make("obligation", apptest.Fields{"title": "DORA"})
		a.fails("true of 2 of 3", "DORA")
	},
	"findings_closed": func(a audited) {
		audit := a.make("audit", apptest.Fields{"title": "Year", "audited_from": a.day(-9), "audited_until": a.day(0)})
		finding := a.make("finding", apptest.Fields{"title": "No second copy", "of_audit": audit, "due_on": a.day(0)})
		a.holds()
		a.after(1)
		a.fails("No second copy")
		apptest.Post[any](a.T, a.p, "/records/"+finding+"/changes", apptest.TransitionBody("closed", apptest.Fields{"remedy": "A second tape"}))
		a.holds()
	},
	"breaches_reported": func(a audited) {
		a.make("data_breach", apptest.Fields{"title": "Lost stick", "aware_at": a.p.Clock.Now()})
		a.after(3)
		a.holds()
		a.p.Clock.Advance(time.Minute)
		a.fails("Lost stick")
	},
}

func TestEveryIndicatorTurnsFromGreenToRed(t *testing.T) {
	t.Parallel()
	for _, key := range governance.IndicatorKeys() {
		t.Run(key, func(t *testing.T) {
			if stories[key] == nil {
				t.Fatal("no story turns it")
			}
			p := apptest.New(t, apptest.FrozenAt(time.Date(2026, 10, 20, 10, 0, 0, 0, time.UTC)))
			stories[key](audited{t, p, p.Create(t, "control", apptest.Fields{"title": "Watched", "indicator": key})})
		})
	}
}
