package markup_test

import (
	"testing"

	"holdfast/backend/exchange/markup"
)

func TestHTMLBecomesReadable(t *testing.T) {
	for from, want := range map[string]string{
		`<div style="font-family:Arial">Hello,<br><br>it fails &amp; stops.</div><ul><li>one</li><li>two</li></ul>`: "Hello,\n\nit fails & stops.\n\n- one\n- two",
		`<p>See <a href="https://example.org/a">the <b>page</b></a>&nbsp;now</p><script>steal()</script>`:           "See [the **page**](https://example.org/a) now",
		`<ol><li>first<li>second</ol><pre>a  b</pre>`:                                                               "1. first\n2. second\n\n```\na  b\n```",

		"a</br>b<center>c</center>d<dl><dt>e<dd>f</dl>": "a\nb\n\nc\n\nd\n\ne\n\nf",
	} {
		if !markup.IsHTML(from) {
			t.Errorf("%q is not taken for HTML", from)
		}
		if got := markup.FromHTML(from); got != want {
			t.Errorf("%q became %q, want %q", from, got, want)
		}
	}
	if markup.IsHTML("Björn <bjoern@example.org> says 1 < 2 and <name>") {
		t.Error("an address is taken for HTML")
	}
}

func TestNamesAndTitlesHaveNoTags(t *testing.T) {
	for from, want := range map[string]string{
		"<b>Björn Strößner</b>": "Björn Strößner", `<p style="x">Printer &amp; scanner<br>jam</p>`: "Printer & scanner jam",
		"<b> is not bold in replies": "<b> is not bold in replies", "ping <host> fails": "ping <host> fails",
		"Ana <ana@example.org>": "Ana <ana@example.org>", "<p>a</br>b</p>c<li>d": "a b c d",
	} {
		if got := markup.PlainLine(from); got != want {
			t.Errorf("%q became %q, want %q", from, got, want)
		}
	}
}

func TestWikiMarkupBecomesMarkdown(t *testing.T) {
	for from, want := range map[string]string{
		"*Steps*\n# open it\n# wait, then \"crash\"\n!shot.png|thumbnail!": "**Steps**\n1. open it\n1. wait, then \"crash\"\n(shot.png)",
		"h2. Why\n* a\n** b [page|https://example.org/x]":                  "## Why\n- a\n   - b [page](https://example.org/x)",
		"{code:java}\n*p = 1;\n{code}\n{{ls -l}} -old-":                    "```\n*p = 1;\n```\n`ls -l` ~~old~~",
	} {
		if got := markup.FromWiki(from); got != want {
			t.Errorf("%q became %q, want %q", from, got, want)
		}
	}
}

func TestAWikiCodeBlockMayEndOnItsFirstLine(t *testing.T) {
	for from, want := range map[string]string{
		"{code}x{code}\n*bold*":              "```\nx\n```\n**bold**",
		"Run {noformat}ls{noformat} as root": "Run\n```\nls\n```\nas root",
	} {
		if got := markup.FromWiki(from); got != want {
			t.Errorf("%q became %q, want %q", from, got, want)
		}
	}
}
