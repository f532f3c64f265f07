package document

import (
	"strings"
	"testing"
)

func TestTitlesOfWebPages(t *testing.T) {
	const menu = "<a href=#a>One</a> <a href=#b>Two</a> <a href=#c>Three</a>"
	for _, page := range []struct{ name, window, body, title, text string }{
		{"bot.html", "Chat Bot — Contoso", "<div>Project</div><h1>Chat Support Bot</h1><p>Text", "Chat Support Bot", "Project Text"},
		{"a.html", "Terraform guide", "<div>Basics</div><h1>Learn Terraform fast.</h1>", "Terraform guide",
			"Basics # Learn Terraform fast."},
		{"a.html", "Installing Zabbix", "<div>Part</div><h1>Zabbix</h1><p>Text", "Installing Zabbix", "Part Text"},
		{"glpi.html", "GLPI", "<h1 class=top>Tickets in GLPI</h1><p>A<h1>Use</h1><p>B", "Tickets in GLPI", "A # Use B"},
		{"vpn.html", "VPN", "<h1>Install VPN</h1><p>A<h1>Use</h1><p>B", "VPN", "# Install VPN A # Use B"},
		{"putty.html", "Putty | Cloud Tutorial", "<h1>CLOUD TUTORIAL</h1><p>Text", "Putty", "Text"},
		{"a.html", "Backup", "<p>Help</p><h2>Backup:</h2><p>Text", "Backup", "Help Text"},
		{"a.html", "Site", "<nav><h1>Ann Lee</h1>" + menu + "</nav><h1>Backup</h1><p>Text", "Backup", "Text"},
		{"a.html", "Backup plan", "<header><h1>Backup plan</h1><p>For servers</header><main><p>Text</main>", "Backup plan",
			"For servers Text"},
	} {
		got := read(t, page.name, "<title>"+page.window+"</title>"+page.body).Pages[0]
		if text := strings.Join(strings.Fields(written(got)), " "); got.Title != page.title || text != page.text {
			t.Errorf("%s: got %q with %q, want %q with %q", page.body, got.Title, text, page.title, page.text)
		}
	}
}

func TestPagesWithTheTitleOfTheirSiteAreNamedAfterTheirHeadings(t *testing.T) {
	const site = "<title>Contoso</title>"
	c := read(t, "a.html", site+"<h2>Printing</h2><p>A", "b.html", site+"<h2>Before you begin</h2><p>B<h2>Steps</h2><p>C",
		"vpn.html", site+"<h2>Using the VPN</h2><p>D<h2>Steps</h2><p>E")
	expect(t, c, "A")
	if a, b, vpn := c.Pages[0].Title, c.Pages[1].Title, c.Pages[2].Title; a != "Printing" || b != "Contoso" || vpn != "Using the VPN" {
		t.Errorf("got %q, %q and %q", a, b, vpn)
	}
}
