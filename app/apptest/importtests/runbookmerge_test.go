package importtests_test

import (
	"encoding/json"
	"strings"
	"testing"

	"holdfast/app/apptest"
	"holdfast/backend/site/configedit"
)

const failoverPath = "runbooks/failover.md"

// failoverFiles returns a document in which each old text is replaced with the new one that follows it.
func failoverFiles(oldNew ...string) map[string]string {
	const page = "# Failover\n\n1. Stop port 443.\n2. Copy the data.\n3. Check the log.\n4. Start the standby.\n5. Wait 30 seconds.\n"
	return map[string]string{"failover.md": strings.NewReplacer(oldNew...).Replace(page)}
}

// divergeFailover imports a runbook, lets Ben change his draft offline while Ana publishes her change, and returns Ben once he has hers.
func divergeFailover(t *testing.T, byAna, byBen func(*apptest.App)) *apptest.App {
	t.Helper()
	ana, ben, _ := apptest.NewOffice(t)
	ana.CommitEdit(t, ben.Actor().Person.String(), apptest.Fields{"op": "add", "field": "roles", "value": "administrator"})
	expectPages(t, ana, ana.PlanDocuments(t, "runbook", failoverFiles()), "Failover create")
	ana.Publish(t)
	ben.CatchUpWith(t, ana)
	ben.WaitForText(t, "/runbooks", "port 443")
	ben.GoOffline(t)
	byBen(ben)
	byAna(ana)
	ana.PublishFile(t, "runbooks/other.md", "---\ntitle: Other\n---\nAna has published.\n")
	reconnect(t, ben, ana)
	ben.WaitForText(t, "/runbooks", "Ana has published")
	return ben
}

func importFailover(t *testing.T, oldNew ...string) func(*apptest.App) {
	return func(p *apptest.App) {
		expectPages(t, p, p.PlanDocuments(t, "runbook", failoverFiles(oldNew...)), "Failover update")
	}
}

func editFailover(t *testing.T, old, new string) func(*apptest.App) {
	return func(p *apptest.App) {
		file, err := p.Services().Config.File(t.Context(), failoverPath, "")
		if err == nil {
			_, err = p.Parts().Config.Edit(t.Context(), failoverPath, strings.Replace(file.Text, old, new, 1), file.Commit)
		}
		if err != nil {
			t.Fatal(err)
		}
	}
}

func publishDraft(t *testing.T, p *apptest.App) configedit.Publication {
	t.Helper()
	return apptest.Post[configedit.Publication](t, p, "/config/publish", apptest.Fields{"message": "Correct the runbook"})
}

func TestCorrectionsOfAnImportedRunbookMerge(t *testing.T) {
	for outcome, byBen := range map[string]func(*testing.T) func(*apptest.App){
		"update": func(t *testing.T) func(*apptest.App) { return importFailover(t, "30", "60") },
		"skip":   func(t *testing.T) func(*apptest.App) { return editFailover(t, "Wait 30", "Wait 60") },
	} {
		t.Run(outcome, func(t *testing.T) {
			ben := divergeFailover(t, importFailover(t, "443", "444"), byBen(t))
			if got := publishDraft(t, ben); got.State != "published" {
				t.Fatalf("publishing gives %+v", got)
			}
			expectContains(t, ben.Body(t, "/runbooks"), "port 444", "Wait 60")
			expectPages(t, ben, ben.PlanDocuments(t, "runbook", failoverFiles("443", "444", "30", "90")), "Failover "+outcome)
		})
	}
}

func TestAnOverlapInFrontMatterSaysOnlyWhatToDo(t *testing.T) {
	ben := divergeFailover(t, editFailover(t, `"Failover"`, "Switch over"), editFailover(t, `"Failover"`, "Take over"))
	publishDraft(t, ben)
	status, err := ben.Parts().Config.Status(t.Context())
	if err != nil {
		t.Fatal(err)
	}
	for _, problems := range [][]configedit.ConfigProblem{status.Problems, publishDraft(t, ben).Problems} {
		if len(problems) != 1 || !strings.Contains(problems[0].What.String(), "remove the marker lines") {
			t.Errorf("the problems are %+v", problems)
		}
	}
}

func TestARemovalAgainstACorrectionIsReportedAsSuch(t *testing.T) {
	for field, notice := range map[string]string{"removedInOther": "Someone else has removed", "removedInDraft": "Your draft removes"} {
		t.Run(field, func(t *testing.T) {
			byBen, byAna := importFailover(t, "443", "444"), func(p *apptest.App) {
				file, err := p.Services().Config.File(t.Context(), failoverPath, "")
				if err == nil {
					_, err = p.Parts().Config.Edit(t.Context(), failoverPath, "", file.Commit)
				}
				if err != nil {
					t.Fatal(err)
				}
			}
			if field == "removedInDraft" {
				byAna, byBen = byBen, byAna
			}
			ben := divergeFailover(t, byAna, byBen)
			if status, err := ben.Parts().Config.Status(t.Context()); err != nil || len(status.Notices) == 0 ||
				!strings.Contains(status.Notices[0].What.String(), notice) {
				t.Errorf("the notices are %+v, %v", status.Notices, err)
			}
			result, _ := json.Marshal(publishDraft(t, ben))
			expectContains(t, string(result), `"state":"conflict"`, `"`+field+`":["`+failoverPath+`"]`)
			publishDraft(t, ben)
			expectContains(t, ben.Body(t, "/runbooks"), "port 444")
		})
	}
}
