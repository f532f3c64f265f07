package document

import (
	"slices"
	"testing"
)

func TestTheFilesAroundASitesPagesBecomeNoArticles(t *testing.T) {
	c := read(t, "a.md", "# A\n\n[B](old.html)", "b.md", "# B\n\nText",
		"_layouts/page.html", "<p>{{ content }}", "layouts/list.html", "<p>{{ .Title }}", "layouts/office.html", "<p>Desks",
		"404.html", "<p>Not found", ".github/pull_request_template.md", "Why?", "google0123456789abcdef.html", "google-site-verification",
		"old.html", `<meta http-equiv=Refresh content="0; URL='b.html'"><p>Redirecting`,
		"SUMMARY.md", "# Summary\n\n* [Page A](a.md)\n  * [Page B](b.md)")
	expectOutline(t, c, "a.md: A <> [] files=0 restricted=false", "b.md: B <a.md> [] files=0 restricted=false",
		"layouts/office.html: Office <> [] files=0 restricted=false")
	if got := written(c.Pages[0]); got != "[B](/p/b.md)" {
		t.Errorf("got %q", got)
	}
	var skipped []string
	for _, file := range c.Skipped {
		skipped = append(skipped, file.Path)
	}
	if slices.Sort(skipped); !slices.Equal(skipped, []string{
		".github/pull_request_template.md", "404.html", "SUMMARY.md", "_layouts/page.html", "google0123456789abcdef.html",
		"layouts/list.html", "old.html",
	}) {
		t.Errorf("skipped %q", skipped)
	}
}

func TestPagesThatOnlyResembleASitesFilesStay(t *testing.T) {
	expect(t, read(t, "404.html", "<p>Not found"), "Not found")
	expect(t, read(t, "SUMMARY.md", "- The disk was full.\n- See [B](b.md).", "b.md", "B"), "- The disk was full.\n- See [B](/p/b.md).")
	expect(t, read(t, "a.html", "<meta http-equiv=refresh content=60><p>Status", "b.md", "B"), "Status")
}
