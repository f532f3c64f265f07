package module_test

import (
	"bytes"
	"fmt"
	"io"
	"net/url"
	"strconv"
	"testing"
	"time"

	"holdfast/app/apptest"
	"holdfast/backend/engine/audit"
	"holdfast/backend/itsm/governance"
	governanceservice "holdfast/backend/itsm/governance/service"
	reportingservice "holdfast/backend/itsm/reporting/service"
	"holdfast/sync/node/nodetest"
)

// Reference cases 25 and 26.
func TestResidualRiskFollowsControlsAndAlternatives(t *testing.T) {
	p := apptest.New(t, apptest.Frozen())
	backup := p.Create(t, "control", apptest.Fields{"title": "Backup", "lowers": "risk_impact", "lowers_steps": 2})
	patching := p.Create(t, "control", apptest.Fields{"title": "Patching", "lowers": "likelihood"})
	tested := func(control, result string, on, until int) {
		p.Create(t, "evidence", apptest.Fields{
			"title": "Test", "of_control": control, "test_result": result, "tested_on": p.Clock.Day(on), "valid_until": p.Clock.Day(until),
		})
	}
	tested(backup, "passed", -9, 0)
	tested(patching, "passed", -9, -1)
	risk := p.Create(t, "risk", apptest.Fields{
		"title": "Ransom", "likelihood": "4", "risk_impact": "5", "controls": []string{backup, patching}, "risk_loss": 4000000,
		"risk_rate": "0,3",
	})
	rated := func() governanceservice.RatedRisk {
		return apptest.Get[governanceservice.RatedRisk](t, p, "/risks/"+risk+"?zone=UTC")
	}
	apptest.AssertContains(t, fmt.Sprint(rated().Inherent, rated().Residual), "{4 5 20 critical} {4 3 12 high}")
	apptest.AssertContains(
		t, apptest.Get[governanceservice.ControlView](t, p, "/controls/"+patching+"?zone=UTC").LastHeld.Format(time.RFC3339),
		p.Clock.Day(-1),
	)
	apptest.AssertContains(
		t, fmt.Sprint(apptest.Get[reportingservice.Proposals](t, p, "/risks/proposals")), "Control not effective: Patching",
	)
	tested(patching, "passed", -1, 90)
	apptest.AssertContains(t, fmt.Sprint(rated().Residual), "9 moderate")
	tested(backup, "failed", 0, 90)
	apptest.AssertContains(t, fmt.Sprint(rated().Residual), "15 high")

	path, decision := "/records/"+risk+"/changes",
		apptest.Fields{"owner": p.Actor().Person, "review_on": p.Clock.Day(7), "decision_reason": "Too dear"}
	p.AssertRefused(t, path, apptest.TransitionBody("accepted", decision), "Add a treatment option first")
	p.Create(t, "risk_alternative", apptest.Fields{
		"title": "A", "of_risk": risk, "alternative_cost": 500000, "risk_rate": "0.1", "risk_impact": "2",
	})
	p.Create(t, "risk_alternative", apptest.Fields{"title": "B", "of_risk": risk, "alternative_cost": 200000, "risk_loss": 2500000})
	all := rated().Alternatives
	apptest.AssertContains(t, fmt.Sprint(*all[0].Yearly, *all[1].Yearly, *all[2].Yearly), "1200000 900000 950000")
	apptest.AssertContains(t, fmt.Sprint(all[0].Residual, all[1].Residual, all[2].Residual), "{3 5 15 high} {3 2 6 moderate} {3 5 15 high}")
	p.AssertRefused(t, path, apptest.TransitionBody("accepted", apptest.Fields{"decision_reason": "Too dear"}), "wner")
	p.AssertRefused(
		t, path,
		apptest.TransitionBody("accepted", apptest.Fields{
			"owner": decision["owner"], "review_on": p.Clock.Day(-2), "decision_reason": "Too dear",
		}),
		"review date has passed",
	)
	apptest.Post[any](t, p, path, apptest.TransitionBody("accepted", decision))
	p.WaitForText(t, "/due", "Ransom")
}

func TestLiveEvidenceRecordsWhenItLastPassed(t *testing.T) {
	p := apptest.New(t, apptest.Frozen())
	laptop := p.Create(t, "asset", apptest.Fields{
		"name": "LT-1", "class": "laptop", "patched_on": p.Clock.Day(-29), "user": p.Actor().Person,
	})
	p.Transition(t, laptop, "in_use")
	control := p.Create(t, "control", apptest.Fields{"title": "Patches", "indicator": "assets_patched", "serves": []string{"8.8, dss05"}})
	p.WaitForText(t, "/records/"+control, `"value":"passed"`)
	p.Clock.Advance(3 * 24 * time.Hour)
	p.WaitForText(t, "/records/"+control, `"value":"failed"`)
	p.Clock.Advance(5 * 24 * time.Hour)
	view := apptest.Get[governanceservice.ControlView](t, p, "/controls/"+control)
	apptest.AssertContains(
		t, fmt.Sprint(view, view.LastHeld.UTC()), " red ", "LT-1", p.Clock.Day(-5)[:10], "COBIT 2019 DSS05",
		"A.8.8: Management of technical",
	)
}

func TestCoverageAddsUpAndEveryIndicatorEvaluates(t *testing.T) {
	p := apptest.New(t, apptest.Frozen())
	for name, want := range map[string]string{"itil": "34 20 10 4", "cobit": "40 25 13 2", "iso27001": "93 17 76"} {
		coverage := apptest.Get[governanceservice.FrameworkCoverage](t, p, "/coverage/"+name)
		got := strconv.Itoa(len(coverage.Entries))
		for _, tier := range coverage.Tiers {
			got += " " + strconv.Itoa(tier.Count)
		}
		apptest.AssertContains(t, got, want)
		for _, entry := range coverage.Entries {
			if entry.Proof != nil && (entry.Proof.Label == entry.Indicator ||
				(entry.Light == "red") != (entry.Indicator == "backups_restored")) {
				t.Errorf("%s: %+v", entry.Number, entry.Proof)
			}
			for _, kind := range entry.Kinds {
				apptest.Get[any](t, p, "/records?kind="+kind)
			}
		}
	}
	for _, indicator := range governance.Indicators() {
		if kind, filters := governance.ParseListQuery(indicator.Failing); kind != "" {
			apptest.Get[any](t, p, "/records?"+url.Values{"kind": {kind}, "filter": filters}.Encode())
		}
	}
}

func TestAccessFromRequestToRevocation(t *testing.T) {
	p, ben, cem := apptest.NewOffice(t)
	enter := p.Create(t, "access_right", apptest.Fields{"title": "Enter", "owner": ben.Actor().Person})
	release := p.Create(t, "access_right", apptest.Fields{"title": "Release", "excludes": []string{enter}})
	granted := func(name string, until any) (access, person string) {
		person = p.Create(t, "person", apptest.Fields{"title": name})
		access = p.Create(t, "access", apptest.Fields{"access_holder": person, "of_right": enter, "valid_until": until})
		ben.WaitForText(t, "/approvals", access)
		apptest.Post[any](t, ben, "/records/"+access+"/vote", apptest.Fields{"approve": true})
		p.WaitForText(t, "/records?kind=task", "Grant: Enter · "+name)
		p.AssertRefused(t, "/records/"+access+"/changes", apptest.TransitionBody("granted", apptest.Fields{}), "Evidence of granting")
		apptest.Post[any](
			t, p, "/records/"+access+"/changes", apptest.TransitionBody("granted", apptest.Fields{"grant_proof": "Group ERP"}),
		)
		p.WaitForText(t, "/records?kind=task&view=all&filter=status:done", name)
		return access, person
	}
	kept, eva := granted("Eva", nil)
	expiring, _ := granted("Finn", p.Clock.Day(1))
	forgotten, _ := granted("Gus", nil)
	p.AssertRefused(
		t, "/records/access", apptest.Fields{"fields": apptest.Fields{"access_holder": eva, "of_right": release}},
		"segregation of duties",
	)
	p.AssertRefused(
		t, "/records/"+kept+"/changes",
		apptest.Fields{"changes": []any{apptest.Fields{"op": "set", "field": "of_right", "value": release}}},
		"cannot be changed after it has been requested",
	)

	review := p.Create(t, "access_review", apptest.Fields{"title": "Autumn", "due_on": p.Clock.Day(1), "owner": p.Actor().Person})
	p.Transition(t, review, "under_way")
	path := "/access-reviews/" + review
	ben.WaitForText(t, path, forgotten)
	cem.WaitForText(t, path, kept)
	ben.WaitForText(t, "/due", "Autumn")
	cem.AssertRefused(t, path+"/answers", apptest.Fields{"access": kept, "answer": "keep"}, "not a reviewer")
	ben.GoOffline(t)
	for _, access := range []string{expiring, kept} {
		apptest.Post[any](t, ben, path+"/answers", apptest.Fields{"access": access, "answer": "keep"})
	}
	p.Clock.Advance(2 * 24 * time.Hour)
	p.RunJobs(t)
	p.WaitForText(t, "/records?kind=task", "Revoke: Enter · Eva")
	ben.GoOnline(t)
	p.WaitForText(t, "/records?kind=task&view=all&filter=status:dropped", "Eva")
	p.WaitForStatus(t, kept, "granted")
	p.WaitForStatus(t, expiring, "revoking")
	p.WaitForStatus(t, forgotten, "revoking")
	p.Set(t, eva, "active", false)
	p.WaitForStatus(t, kept, "revoking")
}

func TestImportedAccessesShowSegregationConflicts(t *testing.T) {
	p := apptest.New(t, apptest.Frozen())
	enter := p.Create(t, "access_right", apptest.Fields{"title": "Enter"})
	p.Create(t, "access_right", apptest.Fields{"title": "Release", "excludes": []string{enter}})
	for range 2 {
		p.Import(t, "Person,Right,Status\nEva Lund,Enter,Granted\nEva Lund,Release,Granted\nFinn Berg,Enter,Granted\n")
	}
	apptest.AssertContains(
		t, fmt.Sprint(apptest.Get[governanceservice.FrameworkCoverage](t, p, "/coverage/iso27001").Entries[2].Proof), "1 of 3 passed",
		"Release · Eva Lund",
	)
}

func TestAnAuditPackNamesAnyChangedByte(t *testing.T) {
	p := apptest.New(t, apptest.Frozen())
	control := p.Create(t, "control", apptest.Fields{"title": "<script>Restore"})
	evidence := p.Create(t, "evidence", apptest.Fields{
		"title": "Log", "of_control": control, "test_result": "passed", "tested_on": p.Clock.Day(-1),
	})
	p.Attach(t, evidence, "restore.log", "text/plain", []byte("all well"))
	for range 5 {
		p.Create(t, "risk", apptest.Fields{"title": "Flood"})
	}
	id := p.Create(t, "audit", apptest.Fields{
		"title": "Year", "audited_from": p.Clock.Day(-9), "audited_until": p.Clock.Day(1), "controls": []string{control},
		"sample_lists": []string{"Risks"}, "sample_seed": "7", "sample_size": 2, "owner": p.Actor().Person,
	})
	p.Create(t, "finding", apptest.Fields{"title": "No second copy", "of_audit": id})
	p.Transition(t, id, "under_way")
	p.AssertRefused(t, "/records/"+id+"/changes", apptest.TransitionBody("closed", apptest.Fields{}), "findings first")
	pack := p.Request(t, "GET", "/audits/"+id+"/pack", nil).Body.Bytes()
	apptest.AssertContains(t, string(pack), "&lt;script&gt;Restore", "YWxsIHdlbGw=", "2 of 5", "No second copy")
	if report, err := audit.VerifyPack(pack); err != nil || report.SealedBy != p.Services().Device.String() {
		t.Fatal(report, err)
	}
	seal := bytes.LastIndex(pack, []byte("<!--"))
	for at := range pack {
		if at < seal && at%997 != 0 {
			continue
		}
		pack[at] ^= 0x20
		_, err := audit.VerifyPack(pack)
		apptest.AssertContains(
			t, fmt.Sprint(err, audit.IsPack(pack[:64])), "true",
			map[bool]string{true: fmt.Sprintf("Byte %d,", at+1), false: "The seal"}[at < seal],
		)
		pack[at] ^= 0x20
	}
	forged, err := audit.Pack(
		&audit.Dossier{}, func(w io.Writer) error { return p.Parts().Audit.History(t.Context(), w) }, nodetest.NewSigner("stranger"),
	)
	_, refusal := audit.VerifyPack(forged)
	apptest.AssertContains(t, fmt.Sprint(err, refusal), "has no edits in its history")
}

func TestEachPolicyVersionMustBeAcknowledged(t *testing.T) {
	p, ben, _ := apptest.NewOffice(t)
	id := p.Create(t, "policy", apptest.Fields{"title": "Passwords", "must_read": []any{ben.Actor().Person}})
	for i, text := range []string{"Twelve letters", "Sixteen letters"} {
		p.Edit(t, id, apptest.Fields{"op": "text", "field": "policy_text", "value": text})
		apptest.Post[any](t, p, "/policies/"+id+"/versions", nil)
		ben.WaitForText(t, "/due", "To be read")
		versions := apptest.Get[governanceservice.PolicyView](t, ben, "/policies/"+id).Versions
		apptest.AssertContains(t, versions[0].HTML+versions[i].HTML, text, "Twelve")
		apptest.Post[any](t, ben, "/policies/"+id+"/readings", apptest.Fields{"version": versions[0].ID})
		p.WaitForText(t, "/policies/"+id, `"name":"Ben","at"`)
	}
}

func TestTypicalRiskRegisterIsImported(t *testing.T) {
	p := apptest.New(t, apptest.Frozen())
	p.Import(t, "Risk ID;Risk;Risk Owner;Likelihood;Impact;Status;Review date\nR-1;Ransomware;Ana;4 - Likely;Major;Open;31.03.2027\n")
	apptest.AssertContains(
		t, fmt.Sprint(apptest.Get[governanceservice.HeatMap](t, p, "/risks").Risks), "Ransomware identified", "Ana {4 4 16 critical}",
	)
}

func TestRiskIsProposedAfterThirdOccurrence(t *testing.T) {
	p := apptest.New(t, apptest.Frozen())
	service := p.Create(t, "service", apptest.Fields{"title": "Billing"})
	p.Create(t, "supplier", apptest.Fields{"title": "Slowpost"})
	for round := range 3 {
		if early := apptest.Get[reportingservice.Proposals](t, p, "/risks/proposals").Proposals; len(early) > 0 {
			t.Errorf("after %d times: %+v", round, early)
		}
		p.Create(t, "outage", apptest.Fields{
			"title": "Down", "services": []string{service}, "extent": "down", "start": p.Clock.Day(-9 + 2*round),
			"end": p.Clock.Day(-8 + 2*round),
		})
		laptop := p.Create(t, "asset", apptest.Fields{
			"name": fmt.Sprint("LT-", round), "class": "laptop", "supplier": "Slowpost", "expected_on": p.Clock.Day(-5),
		})
		p.Transition(t, laptop, "ordered")
		p.WaitCommitted(t)
	}
	apptest.AssertContains(
		t, fmt.Sprint(apptest.Get[reportingservice.Proposals](t, p, "/risks/proposals")), "Repeated outages: Billing",
		"Unreliable supplier: Slowpost",
		"The supplier missed 3 of 3",
	)
}

func TestAClosedAccessReviewTakesNoAnswer(t *testing.T) {
	p, ben, _ := apptest.NewOffice(t)
	right := p.Create(t, "access_right", apptest.Fields{"title": "Enter", "owner": ben.Actor().Person})
	access := p.Create(
		t, "access", apptest.Fields{"access_holder": p.Create(t, "person", apptest.Fields{"title": "Eva"}), "of_right": right},
	)
	ben.WaitForText(t, "/approvals", access)
	apptest.Post[any](t, ben, "/records/"+access+"/vote", apptest.Fields{"approve": true})
	p.WaitForText(t, "/records?kind=task", "Grant: Enter")
	apptest.Post[any](t, p, "/records/"+access+"/changes", apptest.TransitionBody("granted", apptest.Fields{"grant_proof": "Group ERP"}))
	p.Settle(t)
	review := p.Create(
		t, "access_review", apptest.Fields{"title": "Autumn", "due_on": p.Clock.Day(1), "owner": p.Actor().Person}, "under_way",
	)
	path := "/access-reviews/" + review
	ben.WaitForText(t, path, access)
	apptest.Post[any](t, ben, path+"/answers", apptest.Fields{"access": access, "answer": "take_away"})
	ben.WaitCommitted(t)
	p.Transition(t, review, "closed")
	ben.WaitForStatus(t, review, "closed")
	ben.AssertRefused(t, path+"/answers", apptest.Fields{"access": access, "answer": "keep"}, "is finished")
	apptest.AssertContains(t, p.Body(t, path), `"answer":"take_away"`)
}
