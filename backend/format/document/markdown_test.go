package document

import (
	"testing"

	"holdfast/backend/format/markdown"
)

func TestTheOpeningLineOfCodeLosesNoCommand(t *testing.T) {
	expect(t, read(t, "a.md", "```netsh advfirewall reset\n```"), "```\nnetsh advfirewall reset\n```")
	expect(t, read(t, "a.md", "- ```ls -l\n  pwd\n  ```"), "- ```\n  ls -l\n  pwd\n  ```")
	expect(t, read(t, "a.md", "```sh {1} hl_lines=\"2 3\" showLineNumbers\nls\n```"), "```sh\nls\n```")
}

func TestMarkdownWithinOtherSyntax(t *testing.T) {
	expect(t, read(t, "a.md", "!!! note \"Use `ls`\"\n    a"), "> **Note: Use** `ls`\n> a")
	expect(t, read(t, "a.mdx", "<ol>\n    <li>\n        **a**\n        ```\n        b\n        ```\n    </li>\n</ol>"),
		"1. **a**\n   ```\n   b\n   ```")
	expect(t, read(t, "a.mdx", `<LinkCard title="B" href="b" />`, "b.md", "x"), "[B](/p/b.md)")
}

func TestAnEquationKeepsItsSigns(t *testing.T) {
	expect(t, read(t, "a.md", "$$\na*b*c\n$$"), "```math\na*b*c\n```")
}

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

func TestPicturesOfMicrosoftLearn(t *testing.T) {
	expect(t, read(t, "a.md", "> [!div class=\"border\"]\n> a\n\n:::image type=\"content\" source=\"b.png\" alt-text=\"c\":::\n\nd", "b.png", png),
		"> a\n![c](/f/b.png)\nd")
}

func TestWikiLinksWithSpacesAndFormats(t *testing.T) {
	expect(t, read(t, "a.md", "[[ **The plan** |b]] [[b|`x`]] [[ b ]] [[an *old* plan|b]]", "b.md", "x"),
		"[**The plan**](/p/b.md) [`x`](/p/b.md) [b](/p/b.md) [an old plan](/p/b.md)")
	c := read(t, "a.md", "If [[ -f $a ]] or [[b [c] d]], but not `[[ -d e ]]`")
	if got := c.Pages[0].Warnings; len(got) != 2 || got[0].String() != syntaxKept("[[ -f $a ]]").String() {
		t.Error(got)
	}
}

func TestMarkupOfOtherDialectsIsConvertedOrQuoted(t *testing.T) {
	for source, want := range map[string]string{
		"!!! note \"Q &amp; A\"\n    Ask":                "> **Note: Q & A**\n> Ask",
		"[:fontawesome-solid-lock: Keys](https://a.org)": "[🔒 Keys](https://a.org)",
		"## Keys { data-toc-label='K' }":                 "## Keys",
		"**Owner: **Ann":                                 "**Owner:** Ann",
	} {
		expect(t, read(t, "a.md", source), want)
	}
	expect(t, read(t, "a.md", "Click :material-dots-vertical:"), "Click [dots vertical]", syntaxKept(":material-dots-vertical:"))
	for _, source := range []string{":company_logo:", "%% draft %%", "{{< card\nsize=2 >}}", "<Card\n  size={2}\n/>", "*[VPN]: A network"} {
		if len(read(t, "a.md", source).Pages[0].Warnings) != 1 {
			t.Errorf("%q needs one warning", source)
		}
	}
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

func TestAnHTMLTemplateInMarkdownIsKeptAsCode(t *testing.T) {
	const page = "<html>\n<title>Login</title>\n\n<script>go();</script>\n</html>"
	for _, source := range []string{"Paste this:\n\n" + page, "Paste this:\n\n```\n" + page + "\n```"} {
		expect(t, read(t, "a.md", source), "Paste this:\n```\n<html>\n<title>Login</title>\n<script>go();</script>\n</html>\n```")
	}
}

func TestAFenceThatIsIndentedTooFarStillOpensCode(t *testing.T) {
	expect(t, read(t, "a.md", "Run:\n    ```sh\n    ls\n      -l\n    ```\nDone."), "Run:\n```sh\nls\n  -l\n```\nDone.")
	expect(t, read(t, "a.md", "Run:\n\t```\n\tls\n\t```"), "Run:\n```\nls\n```")
	expect(t, read(t, "a.md", "1. Run:\n        ```\n        ls\n        ```"), "1. Run:\n   ```\n   ls\n   ```")
	expect(t, read(t, "a.md", "!!! note\n    ```\n    ls\n    ```"), "> **Note**\n> ```\n> ls\n> ```")
}

func TestALineBreakAtTheEndOfABlockLeavesNoBackslash(t *testing.T) {
	expect(t, read(t, "a.md", "Save it.\\\n\n**Done**\\\n\n\\\n\n* Close it \\\n"), "Save it.\n**Done**\n- Close it")
	for _, path := range []string{`Open C:\`, `Open \\srv\it\`, `Type CORP\`, `End it with \`} {
		if got := written(read(t, "a.md", path).Pages[0]); markdown.Unescape(got) != path {
			t.Errorf("got %q, want %q", got, path)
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
