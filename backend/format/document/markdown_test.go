package document

import (
	"strings"
	"testing"

	"holdfast/backend/format/markdown"
)

func TestUnreadMarkdownIsReported(t *testing.T) {
	if c := read(t, "a.md", "<div>[a](b.md)</div>"); len(c.Pages[0].Warnings) != 1 ||
		c.Pages[0].Warnings[0].String() != syntaxKept("[a](b.md)").String() {
		t.Error(c.Pages[0].Warnings)
	}
}

func TestNotionKeepsItsLines(t *testing.T) {
	expect(t, read(t, "A 0123456789abcdef0123456789abcdef.md", "# A\n\nOwner: b\nStatus: c\n\n# D"), "Owner: b\nStatus: c\n# D")
}

func TestEmphasisKeepsItsBrackets(t *testing.T) {
	expect(t, read(t, "a.md", "**Sign-in (MFA)**: on"), "**Sign-in (MFA)**: on")
}

func TestScriptsInMarkdownAreReported(t *testing.T) {
	expect(t, read(t, "a.md", "Paste this:\n\n<script>\nstart();\n</script>\n"), "Paste this:", scriptsRemoved)
}

func TestANoticeAboveTheMainHeadingIsNotTheTitle(t *testing.T) {
	for source, want := range map[string]string{
		"## We no longer use the robot\n## See elsewhere\n\n# Robot deployment\n\nText": "Robot deployment",
		"## Robot guide\n\n# Introduction\n\nText":                                      "Robot guide",
	} {
		if got := read(t, "old-robot.md", source).Pages[0].Title; got != want {
			t.Errorf("%q has the title %q, want %q", source, got, want)
		}
	}
}

func TestAHeadingGivesItsCapitalsToTheTitle(t *testing.T) {
	c := read(t, "cluster-health.md", "## Cluster Health\n\na\n\n## Disks\n\nb")
	expect(t, c, "a\n## Disks\nb")
	expectOutline(t, c, "cluster-health.md: Cluster Health <> [] files=0 restricted=false")
}

func TestANewTitleIsNotRepeatedInTheText(t *testing.T) {
	c := read(t, "a.md", "# Overview\n\na\n\n# Disks\n\nb")
	c.Pages[0].Rename("Overview")
	expect(t, c, "a\n# Disks\nb")
}

func TestASubheadingAboveAllOthersIsTheTitle(t *testing.T) {
	for text, want := range map[string]string{
		"## Server security\n\n### Ports\n\nText": "Server security",
		"## Ports\n\nText\n\n## Keys\n\nText":     "Notes",
		"## Overview\n\nText":                     "Notes",
		"Text\n\n## Ports\n\nText":                "Notes",
	} {
		if got := read(t, "notes.md", text).Pages[0].Title; got != want {
			t.Errorf("%q has the title %q", text, got)
		}
	}
}

func TestMoreThanTwoBracketsAreText(t *testing.T) {
	expect(t, read(t, "a.md", "See [[[[CARS]]]]."), "See [[[[CARS]]]].")
}

func TestARemotePictureUsesTheImportedFileWithItsName(t *testing.T) {
	const remote, other = "https://example.org/2020/rack.png", "https://example.org/2020/image.png"
	expect(t, read(t, "a.md", "![]("+remote+")", "img/rack.png", png), "![](/f/img/rack.png)", targetGuessed(remote, "img/rack.png"))
	expect(t, read(t, "a.md", "![a]("+other+") ![](image.png)", "image.png", png), "[a]("+other+") ![](/f/image.png)", remotePicture(other))
}

func TestTheSyntaxOfOtherToolsStaysAsTextAndIsQuoted(t *testing.T) {
	for _, source := range []string{
		`!!! warning "Hot"`, ":::tip", "{% include b.md %}", `{{< figure src="a.png" >}}`, "{{ portal }}", `--8<-- "b.md"`, "[Raft][raft]",
		"%% draft %%", "<Tabs>", `{: .wide }`, "[!div class=x]",
	} {
		page := read(t, "a.md", source, "b.md", "Included").Pages[0]
		if text := strings.TrimSpace(markdown.PlainText(written(page))); text != source ||
			len(page.Warnings) != 1 || page.Warnings[0].String() != syntaxKept(source).String() {
			t.Errorf("%q became %q with %v", source, text, page.Warnings)
		}
	}
	expect(t, read(t, "a.md", "Run `{{ a }}` on a[i][j] if [[ -f b ]]\n\n    echo {% c %}"),
		"Run `{{ a }}` on a[i][j] if [[ -f b ]]\n```\necho {% c %}\n```")
	expect(t, read(t, "a.md", "See {ref}`setup`."), "See {ref}`setup`.", syntaxKept("{ref}"))
	expect(t, read(t, "a.html", "---\n---\n<p>Open {{ portal }}"), "Open {{ portal }}", syntaxKept("{{ portal }}"))
}

func TestWordsInTheOpeningLineOfCodeAreQuoted(t *testing.T) {
	expect(t, read(t, "a.md", "```sh title=a.sh\nls\n```"), "```sh\nls\n```", passageMissing("```sh title=a.sh"))
}

func TestWrappedLinesAreJoinedExceptInObsidian(t *testing.T) {
	expect(t, read(t, "a.md", "Ask the\nservice desk.  \nWait."), "Ask the service desk.\nWait.")
	expect(t, read(t, "a.md", "Save\nClose", ".obsidian/app.json", "{}"), "Save\nClose")
}

func TestFrontMatterForReadersEndsThePage(t *testing.T) {
	c := read(t, "a.md", "---\nlayout: post\nowner: Ann\nlast_updated: 2026-01-12\n---\n### Scope\nAll staff.")
	expect(t, c, "### Scope\nAll staff.\n---\nOwner: Ann\nLast updated: 2026-01-12", propertiesRemoved("layout"))
}

func TestALinkFindsThePageWithItsPermalink(t *testing.T) {
	expect(t, read(t, "a.md", "[d](/vpn/)", "b.md", "---\npermalink: /vpn\n---\nx"), "[d](/p/b.md)")
}

func TestTheWikiOfGitHubPutsTheLabelFirst(t *testing.T) {
	expect(t, read(t, "A.md", "[[B|C]]", "B.md", "x", "C.md", "x", "Home.md", "x"), "[B](/p/C.md)")
	expect(t, read(t, "A.md", "[[B|C]]", "B.md", "x", "C.md", "x", "Home.md", "x", ".obsidian/app.json", "{}"), "[C](/p/B.md)")
}

func TestClosingTagsInIndentedCodeAreNoTemplateTags(t *testing.T) {
	expect(t, read(t, "a.md", "Add:\n\n    <Location /x>\n    </Location>"), "Add:\n```\n<Location /x>\n</Location>\n```")
}
