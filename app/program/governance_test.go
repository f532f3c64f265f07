package program

import (
	"bytes"
	"fmt"
	"io"
	"net/url"
	"strconv"
	"testing"
	"time"

	"holdfast/backend/engine/audit"
	"holdfast/backend/itsm/governance"
	governanceapi "holdfast/backend/itsm/governance/httpapi"
	reportingapi "holdfast/backend/itsm/reporting/httpapi"
	"holdfast/sync/node/nodetest"
)

func dayFrom(now *calendar, days int) string {
	return now.wall().UTC().AddDate(0, 0, days).Format(time.DateOnly) + "T00:00:00Z"
}

func stepping(to string, with facts) facts {
	return facts{"changes": []any{facts{"op": "transition", "to": to, "with": with}}}
}

// Cases 25 and 26.
func TestARiskUnderItsControlsAndAlternatives(t *testing.T) {
	t.Parallel()
	p, now := dated(t)
	backup := made(t, p, "control", facts{"title": "Backup", "lowers": "risk_impact", "lowers_steps": 2})
	patching := made(t, p, "control", facts{"title": "Patching", "lowers": "likelihood"})
	tested := func(control, result string, on, until int) {
		made(t, p, "evidence", facts{"title": "Test", "of_control": control, "test_result": result, "tested_on": dayFrom(now, on), "valid_until": dayFrom(now, until)})
	}
	tested(backup, "passed", -9, 0)
	tested(patching, "passed", -9, -1)
	risk := made(t, p, "risk", facts{
		"title": "Ransom", "likelihood": "4", "risk_impact": "5", "controls": []string{backup, patching}, "risk_loss": 4000000, "risk_rate": "0,3",
	})
	rated := func() governanceapi.RatedRisk {
		return shownBy[governanceapi.RatedRisk](t, p, "/risks/"+risk+"?zone=UTC")
	}
	saysAll(t, fmt.Sprint(rated().Before, rated().Now), "{4 5 20 critical} {4 3 12 high}")
	saysAll(t, shownBy[governanceapi.ControlView](t, p, "/controls/"+patching+"?zone=UTC").LastHeld.Format(time.RFC3339), dayFrom(now, -1))
	saysAll(t, fmt.Sprint(shownBy[reportingapi.Proposals](t, p, "/risks/proposals")), "A control fails: Patching")
	tested(patching, "passed", -1, 90)
	saysAll(t, fmt.Sprint(rated().Now), "9 moderate")
	tested(backup, "failed", 0, 90)
	saysAll(t, fmt.Sprint(rated().Now), "15 high")

	path, decision := "/records/"+risk+"/changes", facts{"owner": p.Services().Actor.Person, "review_on": dayFrom(now, 7), "decision_reason": "Too dear"}
	refusedWith(t, p, path, stepping("accepted", decision), "only beside an alternative")
	made(t, p, "risk_alternative", facts{"title": "A", "of_risk": risk, "alternative_cost": 500000, "risk_rate": "0.1", "risk_impact": "2"})
	made(t, p, "risk_alternative", facts{"title": "B", "of_risk": risk, "alternative_cost": 200000, "risk_loss": 2500000})
	all := rated().Alternatives
	saysAll(t, fmt.Sprint(*all[0].Yearly, *all[1].Yearly, *all[2].Yearly), "1200000 900000 950000")
	saysAll(t, fmt.Sprint(all[0].Left, all[1].Left, all[2].Left), "{3 5 15 high} {3 2 6 moderate} {3 5 15 high}")
	refusedWith(t, p, path, stepping("accepted", facts{"decision_reason": "Too dear"}), "wner")
	refusedWith(t, p, path, stepping("accepted", facts{"owner": decision["owner"], "review_on": dayFrom(now, -2), "decision_reason": "Too dear"}), "review is over")
	asked[any](t, p, "POST", path, stepping("accepted", decision))
	untilSays(t, p, "/due", "Ransom")
}

func TestLiveEvidenceKnowsWhenItLastHeld(t *testing.T) {
	t.Parallel()
	p, now := dated(t)
	laptop := made(t, p, "asset", facts{"name": "LT-1", "class": "laptop", "patched_on": dayFrom(now, -29), "user": p.Services().Actor.Person})
	takeSteps(t, p, laptop, "in_use")
	control := made(t, p, "control", facts{"title": "Patches", "indicator": "assets_patched", "serves": []string{"8.8, dss05"}})
	untilSays(t, p, "/records/"+control, `"value":"passed"`)
	now.now.Add(3 * 24 * time.Hour.Milliseconds())
	untilSays(t, p, "/records/"+control, `"value":"failed"`)
	now.now.Add(5 * 24 * time.Hour.Milliseconds())
	view := shownBy[governanceapi.ControlView](t, p, "/controls/"+control)
	saysAll(t, fmt.Sprint(view, view.LastHeld.UTC()), " red ", "LT-1", dayFrom(now, -5)[:10], "COBIT 2019 DSS05", "A.8.8: Management of technical")
}

func TestCoverageAddsUpAndEveryIndicatorCanBeJudged(t *testing.T) {
	t.Parallel()
	p, _ := dated(t)
	for name, want := range map[string]string{"itil": "34 20 10 4", "cobit": "40 25 13 2", "iso27001": "93 17 76"} {
		coverage := shownBy[governanceapi.FrameworkCoverage](t, p, "/coverage/"+name)
		got := strconv.Itoa(len(coverage.Entries))
		for _, tier := range coverage.Tiers {
			got += " " + strconv.Itoa(tier.Count)
		}
		saysAll(t, got, want)
		for _, entry := range coverage.Entries {
			if entry.Proof != nil && (entry.Proof.Label == entry.Indicator || (entry.Light == "red") != (entry.Indicator == "backups_restored")) {
				t.Errorf("%s: %+v", entry.Number, entry.Proof)
			}
			for _, kind := range entry.Kinds {
				shownBy[any](t, p, "/records?kind="+kind)
			}
		}
	}
	for _, indicator := range governance.Indicators() {
		if kind, filters := governance.ReadList(indicator.Failing); kind != "" {
			shownBy[any](t, p, "/records?"+url.Values{"kind": {kind}, "filter": filters}.Encode())
		}
	}
}

func TestAnAccessFromItsRequestToItsEnd(t *testing.T) {
	t.Parallel()
	p, ben, cem, now := office(t)
	enter := made(t, p, "access_right", facts{"title": "Enter", "owner": ben.Services().Actor.Person})
	release := made(t, p, "access_right", facts{"title": "Release", "excludes": []string{enter}})
	granted := func(name string, until any) (access, person string) {
		person = made(t, p, "person", facts{"title": name})
		access = made(t, p, "access", facts{"access_holder": person, "of_right": enter, "valid_until": until})
		untilSays(t, ben, "/approvals", access)
		asked[any](t, ben, "POST", "/records/"+access+"/vote", facts{"approve": true})
		untilSays(t, p, "/records?kind=task", "Grant: Enter · "+name)
		refusedWith(t, p, "/records/"+access+"/changes", stepping("granted", facts{}), "roof")
		asked[any](t, p, "POST", "/records/"+access+"/changes", stepping("granted", facts{"grant_proof": "Group ERP"}))
		untilSays(t, p, "/records?kind=task&view=all&filter=status:done", name)
		return access, person
	}
	kept, eva := granted("Eva", nil)
	expiring, _ := granted("Finn", dayFrom(now, 1))
	forgotten, _ := granted("Gus", nil)
	refusedWith(t, p, "/records/access", facts{"fields": facts{"access_holder": eva, "of_right": release}}, "nobody may have together")
	refusedWith(t, p, "/records/"+kept+"/changes", facts{"changes": []any{facts{"op": "set", "field": "of_right", "value": release}}}, "as it was requested")

	review := made(t, p, "access_review", facts{"title": "Autumn", "due_on": dayFrom(now, 1), "owner": p.Services().Actor.Person})
	takeSteps(t, p, review, "under_way")
	path := "/access-reviews/" + review
	untilSays(t, ben, path, forgotten)
	untilSays(t, cem, path, kept)
	untilSays(t, ben, "/due", "Autumn")
	refusedWith(t, cem, path+"/answers", facts{"access": kept, "answer": "keep"}, "Somebody else")
	asked[any](t, ben, "POST", "/sync/pause", nil)
	for _, access := range []string{expiring, kept} {
		asked[any](t, ben, "POST", path+"/answers", facts{"access": access, "answer": "keep"})
	}
	now.now.Add(2 * 24 * time.Hour.Milliseconds())
	look(t, p)
	untilSays(t, p, "/records?kind=task", "Take away: Enter · Eva")
	asked[any](t, ben, "POST", "/sync/resume", nil)
	untilSays(t, p, "/records?kind=task&view=all&filter=status:dropped", "Eva")
	untilIn(t, kept, "granted", p)
	untilIn(t, expiring, "revoking", p)
	untilIn(t, forgotten, "revoking", p)
	setOn(t, p, eva, "active", false)
	untilIn(t, kept, "revoking", p)
}

func TestAccessesFromATableShowTheirClashes(t *testing.T) {
	t.Parallel()
	p, _ := dated(t)
	enter := made(t, p, "access_right", facts{"title": "Enter"})
	made(t, p, "access_right", facts{"title": "Release", "excludes": []string{enter}})
	for range 2 {
		broughtIn(t, p, "Person,Right,Status\nEva Lund,Enter,Granted\nEva Lund,Release,Granted\nFinn Berg,Enter,Granted\n")
	}
	saysAll(t, fmt.Sprint(shownBy[governanceapi.FrameworkCoverage](t, p, "/coverage/iso27001").Entries[2].Proof), "true of 1 of 3", "Release · Eva Lund")
}

func TestAnAuditPackNamesAnyChangedByte(t *testing.T) {
	t.Parallel()
	p, now := dated(t)
	control := made(t, p, "control", facts{"title": "<script>Restore"})
	evidence := made(t, p, "evidence", facts{"title": "Log", "of_control": control, "test_result": "passed", "tested_on": dayFrom(now, -1)})
	attach(t, p, evidence, "restore.log", "text/plain", []byte("all well"))
	for range 5 {
		made(t, p, "risk", facts{"title": "Flood"})
	}
	id := made(t, p, "audit", facts{
		"title": "Year", "audited_from": dayFrom(now, -9), "audited_until": dayFrom(now, 1), "controls": []string{control},
		"sample_lists": []string{"Risks"}, "sample_seed": "7", "sample_size": 2, "owner": p.Services().Actor.Person,
	})
	made(t, p, "finding", facts{"title": "No second copy", "of_audit": id})
	takeSteps(t, p, id, "under_way")
	refusedWith(t, p, "/records/"+id+"/changes", stepping("closed", facts{}), "findings first")
	pack := ask(t, p, "GET", "/audits/"+id+"/pack", nil).Body.Bytes()
	saysAll(t, string(pack), "&lt;script&gt;Restore", "YWxsIHdlbGw=", "2 of 5", "No second copy")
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
		saysAll(t, fmt.Sprint(err, audit.IsPack(pack[:64])), "true", map[bool]string{true: fmt.Sprintf("byte %d,", at+1), false: "the seal"}[at < seal])
		pack[at] ^= 0x20
	}
	forged, err := audit.Pack(&audit.Dossier{}, func(w io.Writer) error { return p.site.History(t.Context(), w) }, nodetest.NewSigner("stranger"))
	_, refusal := audit.VerifyPack(forged)
	saysAll(t, fmt.Sprint(err, refusal), "has written nothing")
}

func TestEachVersionOfAPolicyIsReadAnew(t *testing.T) {
	t.Parallel()
	p, ben, _, _ := office(t)
	id := made(t, p, "policy", facts{"title": "Passwords", "must_read": []any{ben.Services().Actor.Person}})
	for i, text := range []string{"Twelve letters", "Sixteen letters"} {
		changeOn(t, p, id, facts{"op": "text", "field": "policy_text", "value": text})
		asked[any](t, p, "POST", "/policies/"+id+"/versions", nil)
		untilSays(t, ben, "/due", "To be read")
		versions := shownBy[governanceapi.PolicyView](t, ben, "/policies/"+id).Versions
		saysAll(t, versions[0].HTML+versions[i].HTML, text, "Twelve")
		asked[any](t, ben, "POST", "/policies/"+id+"/readings", facts{"version": versions[0].ID})
		untilSays(t, p, "/policies/"+id, `"name":"Ben","at"`)
	}
}

func TestARiskRegisterAsPeopleKeepIt(t *testing.T) {
	t.Parallel()
	p, _ := dated(t)
	broughtIn(t, p, "Risk ID;Risk;Risk Owner;Likelihood;Impact;Status;Review date\nR-1;Ransomware;Ana;4 - Likely;Major;Open;31.03.2027\n")
	saysAll(t, fmt.Sprint(shownBy[governanceapi.HeatMap](t, p, "/risks").Risks), "Ransomware identified", "Ana {4 4 16 critical}")
}

func TestRisksAreProposedAtTheThirdTime(t *testing.T) {
	t.Parallel()
	p, now := dated(t)
	service := made(t, p, "service", facts{"title": "Billing"})
	made(t, p, "supplier", facts{"title": "Slowpost"})
	for round := range 3 {
		if early := shownBy[reportingapi.Proposals](t, p, "/risks/proposals").Proposals; len(early) > 0 {
			t.Errorf("after %d times: %+v", round, early)
		}
		made(t, p, "outage", facts{"title": "Down", "services": []string{service}, "extent": "down", "start": dayFrom(now, -9+2*round), "end": dayFrom(now, -8+2*round)})
		laptop := made(t, p, "asset", facts{"name": fmt.Sprint("LT-", round), "class": "laptop", "supplier": "Slowpost", "expected_on": dayFrom(now, -5)})
		takeSteps(t, p, laptop, "ordered")
		agreed(t, p)
	}
	saysAll(t, fmt.Sprint(shownBy[reportingapi.Proposals](t, p, "/risks/proposals")), "Repeated outages: Billing", "unreliable: Slowpost", "It missed 3 of 3")
}
