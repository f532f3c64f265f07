package document

import "testing"

func TestTablesLaidOutWithSpacesBecomeTables(t *testing.T) {
	const head = "| A | B |\n| --- | --- |\n"
	for source, want := range map[string]string{
		"  A     B\n  ----- -----\n  日本  x\n  1     2\n\n  : Times":                    head + "| 日本 | x |\n| 1 | 2 |\nTimes",
		"  ---------\n  A    B\n  ---- ----\n  one  x\n  two\n\n  c    y\n  ---------": head + "| one two | x |\n| c | y |",
		"  ---------\n  A    B\n  ---- ----\n  was edited  x\n\n  c    y\n  ---------": head + "| was edited | x |\n| c | y |",
		"+---+-----+\n| A | B   |\n+===+=====+\n| 1 | - x |\n|   | - y |\n+---+-----+": head + "| 1 | • x<br>• y |",
		"+---+---+\n| A | B |\n+===+===+\n| edited | x |\n+---+---+":                   head + "| edited | x |",
		"```\n+---+\n| A |\n+---+\n```":                                                "```\n+---+\n| A |\n+---+\n```",
		"Text\n\n    A  B\n    -- --\n    1  2":                                        "Text\n```\nA  B\n-- --\n1  2\n```",
		"-- --\nunfit\n-- --":                                                          "```\n-- --\nunfit\n-- --\n```",
	} {
		expect(t, read(t, "a.md", source), want)
	}
}

func TestPandocsOtherForms(t *testing.T) {
	for source, want := range map[string]string{
		"[[a]{.underline}](https://example.org) m^2^ H~2~O 1--2 \\--all `a^b^`": "[a](https://example.org) m² H₂O 1–2 --all `a^b^`",
		"2^3^ and a -- b":                              "2^3^ and a -- b",
		"::: {#a .b}\nText\n:::":                       "Text",
		"::: {.callout-note}\nText\n:::":               "> **Note**\n> Text",
		"-   **One:\\\n    > **\n-   two\n    > lines": "- **One:**\n- two lines",
		"a\n\n```{=html}\n<!-- -->\n```\nb":            "a\nb",
		"Term\n\n:   Meaning":                          "**Term**\nMeaning",
		"a.  One\n\n    More\n\nb.  Two":               "- a. One\n  More\n- b. Two",
	} {
		expect(t, read(t, "a.md", source), want)
	}
}

func TestAlignedLinesKeepTheirLayout(t *testing.T) {
	for _, source := range []string{"web    10.0.0.1\ndb     10.0.0.2", "etc\n├── a\n└── b"} {
		expect(t, read(t, "a.md", source), "```\n"+source+"\n```")
	}
	expect(t, read(t, "a.md", "Text\n\nFiles\n-----\na    x\nb    y"), "Text\n## Files\n```\na    x\nb    y\n```")
	expect(t, read(t, "a.md", "One.  Two\nSix.  Ten"), "One. Two\nSix. Ten")
}
