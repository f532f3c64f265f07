package module_test

import (
	"encoding/csv"
	"fmt"
	"strings"
	"testing"

	"holdfast/app/apptest"
	"holdfast/backend/itsm/governance"
	governanceservice "holdfast/backend/itsm/governance/service"
	"holdfast/backend/site"
	"holdfast/backend/site/conflict"
)

func editSoA(t *testing.T, p *apptest.App, requirement string, changes ...apptest.Fields) site.RecordView {
	t.Helper()
	return apptest.Post[site.RecordView](t, p, "/soa/changes", apptest.Fields{"requirement": requirement, "changes": changes})
}

// exportedRows returns the rows of a CSV export, each with its cells joined by bars.
func exportedRows(t *testing.T, p *apptest.App, path string) (rows []string) {
	t.Helper()
	records, err := csv.NewReader(strings.NewReader(p.Body(t, path))).ReadAll()
	if err != nil {
		t.Fatal(err)
	}
	for _, cells := range records {
		rows = append(rows, strings.Join(cells, "|"))
	}
	return rows
}

func TestTwoPeopleStartTheSameSoAEntryOfflineAndLoseNothing(t *testing.T) {
	ana := apptest.New(t, apptest.Joinable())
	ben := ana.AddDesktop(t, "Ben")
	applicable := operation("set", "applicability", "applicable")
	ben.AssertRefused(t, "/soa/changes", apptest.Fields{"requirement": "A.5.1", "changes": []any{applicable}}, "forbidden")
	ana.Promote(t, ben)
	ben.GoOffline(t)
	editSoA(t, ben, "5.1", applicable, operation("text", "soa_justification", "By law"))
	editSoA(t, ben, "5.1", operation("set", "implementation_status", "planned"))
	editSoA(t, ana, "a.5.1", applicable, operation("text", "soa_justification", "By contract"), operation("text", "soa_evidence", "Manual"))
	ana.WaitCommitted(t)
	ben.GoOnline(t)
	ben.WaitCommitted(t)
	for _, p := range []*apptest.App{ana, ben} {
		if review := apptest.Get[conflict.ConflictReview](t, p, "/conflicts"); len(review.Parked) != 0 || len(review.Conflicts) != 1 {
			t.Errorf("only the justification should need a decision: %+v", review)
		}
		want := governance.SoASummary{Total: 93, Undecided: 92, Applicable: 1, Planned: 1}
		if got := apptest.Get[governanceservice.SoA](t, p, "/soa").Summary; got != want {
			t.Errorf("the summary is %+v", got)
		}
		row := exportedRows(t, p, "/soa/file?format=csv")[1]
		apptest.AssertContains(t, row, "By law", "By contract", "sync conflict", "Planned", "Manual")
	}
}

func TestTheSoAIsADraftUntilItIsCompleteAndApproved(t *testing.T) {
	p := apptest.New(t)
	requireStatus := func(want string) {
		t.Helper()
		if got := apptest.Get[governanceservice.SoA](t, p, "/soa").StatusText; got != want {
			t.Fatalf("the status is %q, want %q", got, want)
		}
	}
	requireStatus("Draft: 93 entries are incomplete")
	for _, entry := range apptest.Get[governanceservice.SoA](t, p, "/soa").Entries {
		editSoA(t, p, entry.Number, operation("set", "applicability", "not_applicable"), operation("text", "soa_justification", "No IT"))
	}
	requireStatus("Draft: the scope is missing")
	editSoA(t, p, "", operation("text", "soa_scope", "Head office"))
	requireStatus("Draft: not approved yet")
	editSoA(t, p, "", operation("set", "soa_approved_by", p.Actor().Person), operation("set", "soa_approved_on", p.Clock.Day(0)))
	requireStatus("Approved")
	entry := editSoA(t, p, "A.8.34", operation("set", "implementation_status", "planned"))
	requireStatus("Draft: edited since its approval")

	p.AssertRefused(t, "/soa/changes", apptest.Fields{"requirement": "A.9.1", "changes": []any{}}, "A.8.1–A.8.34")
	p.AssertRefused(t, "/records/soa_entry", apptest.CreateBody("title", "A.5.1"), "cannot be added")
	p.AssertRefused(t, "/records/"+entry.ID+"/changes", apptest.EditBody(apptest.Fields{"op": "archive"}), "or archived")
}

func TestExportsHoldEveryEntryInFull(t *testing.T) {
	p := apptest.New(t, apptest.WithSample())
	var words []string
	for n := range 300 {
		words = append(words, fmt.Sprint([]string{"reason", "WORMWOOD", "\nitem"}[n/100], n, "."))
	}
	editSoA(t, p, "A.5.4", operation("text", "soa_justification", "=1+1 "+strings.Join(words, " ")))
	p.Settle(t)
	rows := exportedRows(t, p, "/soa/file?format=csv")
	if len(rows) != 1+93 {
		t.Fatalf("the statement has %d rows", len(rows))
	}
	apptest.AssertContains(t, rows[4], "|Undecided|'=1+1")
	apptest.AssertContains(t, rows[9], "A.5.9|", "|Applicable|", "|Fully implemented|")
	apptest.AssertContains(t, rows[9], "Device inventory", "Loss of a laptop", "Assets in use")
	text := p.PDFText(t, "/soa/file", "soa")
	apptest.AssertContains(t, text, strings.Fields(strings.Join(words, " "))...)
	apptest.AssertContains(t, text, "Draft: 79 entries are incomplete", "The IT services that", "A.8.34", "© ISO/IEC")
	apptest.AssertContains(t, p.PDFText(t, "/coverage/cobit/file?language=de", "cobit"), "Managed Assurance", "Anforderung", "© ISACA")
	apptest.AssertContains(t, exportedRows(t, p, "/coverage/cobit/file?format=csv")[29], "BAI10|Managed Configuration|", "Device inventory")
	apptest.AssertContains(t, p.Body(t, "/risk-register/file?format=csv"), ",4,4,16,critical,", "40000.00")
}

func TestExportsHaveRestrictedRisksOnlyOnRequestOfAMember(t *testing.T) {
	p := apptest.New(t)
	outsider := p.Create(t, "person", apptest.Fields{"title": "Olga", "roles": []string{"service-manager"}})
	control := p.Create(t, "control", apptest.Fields{"title": "Vetting", "serves": []string{"A.6.1"}})
	risk := p.Create(t, "risk", apptest.Fields{
		"title": "Insider", "controls": []string{control}, "restricted_to": p.CreateTeam(t, "Security", p),
	})
	editSoA(t, p, "A.6.4", operation("add", "soa_risks", risk))
	p.Settle(t)
	for _, path := range []string{"/soa/file?format=csv", "/risk-register/file?format=csv"} {
		apptest.AssertContains(t, p.Body(t, path+"&restricted=true"), "Insider")
		apptest.AssertOmits(t, p.Body(t, path)+p.InBrowser(outsider).Body(t, path+"&restricted=true"), "Insider", "RSK")
	}
	apptest.AssertOmits(t, p.InBrowser(outsider).Body(t, "/soa"), "Insider")
}

func TestAnExclusionNeedsItsOwnJustification(t *testing.T) {
	p := apptest.New(t)
	reviews := []apptest.Fields{operation("text", "soa_justification", "No IT"), operation("set", "implementation_status", nil)}
	for i, review := range reviews {
		number := fmt.Sprint("A.5.", i+1)
		editSoA(t, p, number, operation("set", "applicability", "applicable"), operation("text", "soa_justification", "By law"))
		entry := editSoA(t, p, number, operation("set", "implementation_status", "planned"))
		replace := func(change apptest.Fields) {
			for _, field := range entry.Fields {
				if field.Name == change["field"] {
					change["seen"], change["base"] = field.Seen, field.Value
				}
			}
			editSoA(t, p, number, change)
		}
		replace(operation("set", "applicability", "not_applicable"))
		if entry := apptest.Get[governanceservice.SoA](t, p, "/soa").Entries[i]; entry.Complete || !entry.Outdated {
			t.Errorf("%s is justified by its reason for inclusion", number)
		}
		apptest.AssertContains(t, exportedRows(t, p, "/soa/file?format=csv")[i+1], "By law (written before the exclusion")
		replace(review)
		if !apptest.Get[governanceservice.SoA](t, p, "/soa").Entries[i].Complete {
			t.Errorf("%s is incomplete after %v", number, review)
		}
	}
}
