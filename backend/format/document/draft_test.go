package document

import "testing"

func TestTitlesAtTheStartOfADocument(t *testing.T) {
	text := paragraph("", "Ask us.")
	for _, c := range []struct{ name, content, want string }{
		{"a.docx", docx(styled("Title", "Mail server") + styled("Title", "Runbook") + text), "Mail server Runbook"},
		{"lab2_mail.md", "## Lab 2: Mail\n## Aim\nx", "Lab 2: Mail"},
		{"Policy-5-Devices.md", "# **Overview**\nx\n## Detail\nx", "Policy 5 Devices"},
		{"Postfach_erstellen.md", "# Ziel:\nx\n## Schritte:\nx", "Postfach erstellen"},
		{"README.md", "[Up](../README.md)\n# Hypervisors\nx\n## Topics\nx", "Hypervisors"},
		{"eduroam.html", `<title>Ann Lee</title><header><h1>Ann Lee</h1></header><h2>Eduroam on Linux</h2><p>x`, "Eduroam on Linux"},
		{"monitors.html", `<title>Printers</title><header><h1>Monitors</h1></header><main><p>Check the cable first.`, "Monitors"},
		{"README.md", "## Sign in with the password from your letter, and then change it at once.\nx\n## Print\nx", "README"},
		{"overview.md", "# Overview\nx", "Overview"},
		{"triage.md", "# /ops/triage.md\n\nTag: A\n\n# First response\nx\n## Steps\nx", "First response"},
		{"evidence.md", "# /ops/evidence.md\n\nTag: A\n\n## Symptoms\nx", "Evidence"},
		{"mounts.md", "# /etc/fstab\nx", "/etc/fstab"},
		{"mail.md", "## Mail on Linux\nx\n## Mail on Windows\nx", "Mail"},
		{"a.html", `<div id=main-header><ol id=breadcrumbs><li><a href=index.html>IT</a></ol><span id=title-text>Help : A : B</span></div>` +
			`<div id=main-content>x</div>`, "A : B"},
	} {
		if got := read(t, c.name, c.content).Pages[0].Title; got != c.want {
			t.Errorf("got %q, want %q", got, c.want)
		}
	}
	expect(t, read(t, "a.docx", docx(styled("Title", "Mail")+styled("Title", "Runbook")+text)), "Ask us.")
}

func TestTheTitleIsShownOnce(t *testing.T) {
	expect(t, read(t, "backup.md", "# Backup\nDaily\n# Restore\nRarely"), "Daily\n# Restore\nRarely")
	expect(t, read(t, "backup.md", "Draft\n# Backup\nDaily"), "Draft\nDaily")
	expectOutline(t, read(t, "iPhone.md", "x", "shell-script.md", "x"),
		"iPhone.md: iPhone <> [] files=0 restricted=false", "shell-script.md: Shell script <> [] files=0 restricted=false")
}

func TestAHeadingBeforeTheIntroductionIsTheTitle(t *testing.T) {
	c := read(t, "01_vpn/README.md", "# Connect to a cloud server\n:snowman:\n# Vorwort\nText\n# Setup\nMore")
	if expect(t, c, "⛄\n# Vorwort\nText\n# Setup\nMore"); c.Pages[0].Title != "Connect to a cloud server" {
		t.Errorf("the title is %q", c.Pages[0].Title)
	}
}

func TestTheMenuOfAWikiIsNoPage(t *testing.T) {
	if c := read(t, "a.md", "x", "_sidebar.md", "- [A](a.md)"); len(c.Pages) != 1 || len(c.Skipped) != 1 {
		t.Errorf("got %d pages and skipped %v", len(c.Pages), c.Skipped)
	}
}
