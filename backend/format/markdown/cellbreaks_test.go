package markdown

import (
	"strings"
	"testing"
)

func tableOf(cell string) string { return "| A | B |\n| --- | --- |\n| " + cell + " | z |" }

func TestABreakInACellEndsALine(t *testing.T) {
	t.Parallel()
	for cell, want := range map[string]string{
		"a<br>b<br/>c<BR />d":                   "a<br>\nb<br>\nc<br>\nd",
		"**a.**<br>*b<br>c*<br><br>`d`":         "<strong>a.</strong><br>\n<em>b<br>\nc</em><br>\n<br>\n<code>d</code>",
		"• a<br>\u00a0\u00a0• b":                "• a<br>\n" + SpacesTag + "  </span>• b",
		Escape(`C:\`) + "<br>" + Escape("<br>"): "C:\\<br>\n&lt;br&gt;",
		"`<br>` &lt;br>":                        "<code>&lt;br&gt;</code> &lt;br&gt;",
		"a<br>a@example.org<br>b":               "a<br>\n" + `<a href="mailto:a@example.org" rel="noreferrer">a@example.org</a><br>` + "\nb",
	} {
		for _, got := range []string{NewForRecords().HTML(tableOf(cell)), New().HTML(ForFile(tableOf(cell)))} {
			if !strings.Contains(got, "<td>"+want+"</td>") {
				t.Errorf("%q is rendered as %q, want %q", cell, got, want)
			}
		}
	}
}

func TestOtherHTMLAndBreaksOutsideCellsStayText(t *testing.T) {
	t.Parallel()
	for _, source := range []string{"a<br>b", "| a<br>b |", "# a<br>b", tableOf("a<br class=x>b<b>c</br>"), Escape(tableOf("a<br>b"))} {
		if got := PlainText(source); !strings.Contains(got, "a<br") {
			t.Errorf("%q reads %q", source, got)
		}
	}
}

func TestTheLinesOfACellInPlainText(t *testing.T) {
	t.Parallel()
	source := tableOf("a<br>b `<br>` \\<br>")
	for got, want := range map[string]string{
		PlainText(source):                       "A | B\na\n  b <br> <br> | z",
		Words(source):                           "A B a b <br> <br> z",
		WithoutCellBreaks(source + "\n\nc<br>"): tableOf("a b `<br>` \\<br>") + "\n\nc<br>",
		ForFile(source):                         source,
	} {
		if got != want {
			t.Errorf("got %q, want %q", got, want)
		}
	}
}
