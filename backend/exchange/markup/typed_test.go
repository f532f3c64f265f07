package markup

import (
	"testing"

	"holdfast/backend/format/markdown"
)

func TestPlainTextWithAFewTagsKeepsItsLines(t *testing.T) {
	if got := FromHTML("One<br>\ntwo\n\n[code]<b>Three</b>[/code]\nfour"); got != "One\ntwo\n\n**Three**\nfour" {
		t.Errorf("got %q", got)
	}
}

func TestAngleBracketsThatAreNoTagsStayText(t *testing.T) {
	for from, want := range map[string]string{
		"<p>Ping <server01> now<o:p></o:p></p>": "Ping <server01> now", "Use <b> here<br>if c<d": "Use <b> here\nif c<d",
		"<table><tr><td>a b<td>c</table>":                                    "a b | c",
		`<p>See <img src="https://example.org/a.png" alt=this></p><p sty="x`: "See [this](https://example.org/a.png)",
	} {
		if got := markdown.Unescape(FromHTML(from)); got != want {
			t.Errorf("%q became %q, want %q", from, got, want)
		}
	}
	if IsHTML("if a<b and c>d") {
		t.Error("a comparison is taken for HTML")
	}
}
