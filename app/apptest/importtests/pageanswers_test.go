package importtests_test

import (
	"strings"
	"testing"

	"holdfast/app/apptest"
	"holdfast/backend/exchange/imports"
)

func TestAPageCanBeLeftOut(t *testing.T) {
	p := apptest.New(t)
	id := p.PlanDocuments(t, "article", map[string]string{
		"index.md": "# Wiki\n\nSee [the VPN](vpn.md).\n", "vpn.md": "# VPN\n\nRead [the start](index.md).\n", "mail.md": "# Mail\n\nSend.\n",
	}).ID
	p.ReplanImport(t, id, imports.ImportCorrections{Answers: map[string]string{"page:index.md": "skip", "page:mail.md": "skip"}})
	p.ReplanImport(t, id, imports.ImportCorrections{Answers: map[string]string{"page:mail.md": "import"}})
	apptest.AssertContains(t, p.Body(t, "/imports/"+id), "You left the page out.", "The linked page index.md is not imported.")
	p.RunImport(t, id)
	list := p.Body(t, "/records?kind=article")
	apptest.AssertContains(t, list, `"title":"VPN"`, `"title":"Mail"`)
	apptest.AssertOmits(t, list, `"title":"Wiki"`)
	apptest.AssertContains(t, activeTitled(t, p, "VPN").Text("body"), "Read the start.")
}

func TestTheAnswersAboutADocumentApplyToItsCorrection(t *testing.T) {
	const steps = "**Tapes**\n\nChange the tape in the library every Monday, and take the old one to the safe in the second building.\n"
	for _, kind := range []string{"article", "runbook"} {
		p := apptest.New(t)
		files := map[string]string{"backup.md": "# Backup\n\nRead this.\n\n" + steps, "old.md": "# Old\n\nIt is obsolete.\n"}
		id := p.PlanDocuments(t, kind, files).ID
		p.ReplanImport(t, id, imports.ImportCorrections{
			Answers: map[string]string{"title:backup.md": "Tape backup", "page:old.md": "skip"},
		})
		p.RunImport(t, id)
		apptest.AssertOmits(t, p.Body(t, "/imports/"+p.PlanDocuments(t, kind, files).ID), `"outcome":"create"`, `"outcome":"update"`)

		files["backup.md"] = "# Backup\n\n**Owner**\n\nRead this.\n\n" + steps
		preview := p.Body(t, "/imports/"+p.PlanDocuments(t, kind, files).ID)
		apptest.AssertContains(t, preview, `"title":"Tape backup","outcome":"update"`, "You left the page out.")
	}
}

func TestAnUnchangedDocumentKeepsTheAnswersFromAnotherDevice(t *testing.T) {
	ana, ben, _ := apptest.NewOffice(t)
	ana.CommitEdit(t, ben.Actor().Person.String(), apptest.Fields{"op": "add", "field": "roles", "value": "administrator"})
	const backup = "# Backup\n\nSee [the safe](safe.md).\n\n**Tapes**\n\nChange them on Monday.\n\n## Take care\n\nLock the door.\n\n" +
		"```\n# Tapes\n```\n\n**Tapes**\n\nLabel them.\n\n**Use C#**\n\nCompile it.\n\n- Outer\n  - [Inner](https://example.org)\n"
	for _, kind := range []string{"article", "runbook"} {
		files := map[string]string{"backup.md": backup, "safe.md": "# Safe\n\n**Key**\n\nAsk Bo.\n"}
		id := ana.PlanDocuments(t, kind, files).ID
		ana.ReplanImport(t, id, imports.ImportCorrections{Answers: map[string]string{
			"title:backup.md": "Tape backup", "title:safe.md": "Key",
		}})
		ana.RunImport(t, id)
		if kind == "runbook" {
			ana.Publish(t)
			ben.WaitForText(t, "/config/file?path=runbooks/tape-backup.md", "Label them.")
		}
		ana.Settle(t)
		ben.CatchUpWith(t, ana)
		expectPages(t, ben, ben.PlanDocuments(t, kind, files), "Key skip, Tape backup skip")

		renamed := imports.ImportCorrections{Answers: map[string]string{"title:backup.md": "Tapes"}}
		apptest.AssertContains(t, ben.Body(t, "/imports/"+ben.ReplanImport(t, ben.PlanDocuments(t, kind, files).ID, renamed).ID),
			`"title":"Tapes","outcome":"update"`)
		files["backup.md"] = strings.Replace(backup, "Monday", "Friday", 1)
		replace := imports.ImportCorrections{Answers: map[string]string{"namesakes": "replace"}}
		expectPages(t, ben, ben.ReplanImport(t, ben.PlanDocuments(t, kind, files).ID, replace), "Backup update, Key skip")
	}
}

func TestAnEarlierFileStillReplacesItsCorrection(t *testing.T) {
	p := apptest.New(t)
	const steps = "\n\nChange the tape in the library every Monday, and take the old one to the safe in the second building.\n"
	first := map[string]string{"a.md": "# Backup\n\n**Tapes**" + steps}
	second := map[string]string{"a.md": "# Backup\n\n## Tapes" + steps + "Hurry."}
	expectPages(t, p, p.PlanDocuments(t, "article", first), "Backup create")
	expectPages(t, p, p.PlanDocuments(t, "article", second), "Backup update")
	expectPages(t, p, p.PlanDocuments(t, "article", first), "Backup update")
	expectContains(t, activeTitled(t, p, "Backup").Text("body"), "**Tapes**")
}

func TestAPageKeepsATitleThatAnEarlierReleaseTookFromItsText(t *testing.T) {
	p := apptest.New(t)
	const steps = "\n\nChange the tape in the library every Monday, and take the old one to the safe.\n"
	expectPages(t, p, p.PlanDocuments(t, "article", map[string]string{"a.md": "# Tape backup\n\n## Steps" + steps}), "Tape backup create")
	reconverted := map[string]string{"a.md": "**Tape backup**\n\n**Steps**" + steps}
	expectPages(t, p, p.PlanDocuments(t, "article", reconverted), "Tape backup update")
	expectPages(t, p, p.PlanDocuments(t, "article", reconverted), "Tape backup skip")
}
