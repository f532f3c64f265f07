package document

import (
	"strings"
	"testing"

	"holdfast/backend/core/i18n"
)

func TestACellKeepsItsLines(t *testing.T) {
	expectCell := func(source, want string, warnings ...i18n.Text) {
		t.Helper()
		want = strings.NewReplacer("~", "\u00a0", "\n", "<br>").Replace(want)
		expect(t, read(t, "a.html", "<table><tr><th>A<th><h3>B</h3><tr><td>z<td>"+source+"</table>"),
			"| A | B |\n| --- | --- |\n| z | "+want+" |", warnings...)
	}
	expectCell(`<h3>Steps</h3><p>C:\</p>a<br>&lt;br><blockquote>b</blockquote>`, "**Steps**\nC:\\\\\na\n\\<br>\nb")
	expectCell("<ol start=3><li>a<ul><li>b<p>c<li><b>d</b></ul><li>e</ol><ol><li>f</ol>",
		"3. a\n~~~~• b\n~~~~~~~~c\n~~~~• **d**\n4. e\n1. f")
	expectCell("<ul><li><input type=checkbox checked>a<li>b<br>https://example.org</ul>", "☒ a\n• b\n~~~~ https://example.org")
	expectCell("<pre>server:\n  listen: a | b\n\n\tcompress\nverbose</pre>", "`server:`\n~~`listen: a \\| b`\n\n&#9;`compress`\n`verbose`")
	expectCell("<table><tr><td>a<tr><td>b<br>c</table>", "a\nb\nc")
	expectCell("<table><tr><th rowspan=2>a<th>b<tr><td>c<td>d<br>e</table>", "a \\| b\nc \\| d · e", tableSimplified)
}

func TestALongScriptStaysACodeBlock(t *testing.T) {
	script := strings.Repeat("b\n", 21)
	expect(t, read(t, "a.html", "<table><tr><td>a<td><pre>"+script+"</pre>"), "a\n```\n"+script+"```\n---", tableUnrolled)
}
