package mail

import (
	"strings"
	"testing"

	"github.com/yuin/goldmark"
)

// outlookItem returns a list paragraph as Outlook writes it.
func outlookItem(list, font, label, text string) string {
	return `<p class=MsoListParagraph style="text-indent:-18pt;mso-list:` + list + ` lfo1"><![if !supportLists]><span style="font-family:` +
		font + `"><span style="mso-list:Ignore">` + label + `<span style='font:7pt "Times New Roman"'>&nbsp;&nbsp; </span></span></span>` +
		`<![endif]>` + text + "<o:p></o:p></p>\n"
}

func TestOutlooksSymbolsAndListsKeepTheirMeaning(t *testing.T) {
	step := func(label, text string) string { return outlookItem("l1 level1", "Calibri", label, text) }
	for _, c := range [][2]string{
		{
			outlookItem("l0 level1", "Symbol", "&middot;", "Room 4") + outlookItem("l0 level2", "Wingdings", "&sect;", "7 screens") +
				`<p>Files <span style="font-family:Wingdings">&agrave;</span> Office. ` +
				`Thanks <span style="font-family:Wingdings">J</span></p>`,
			"<ul><li>Room 4<ul><li>7 screens</li></ul></li></ul>Files → Office. Thanks ☺",
		},
		{
			step("3.", "Stop") + outlookItem("l1 level2", "Calibri", "a)", "Web") + outlookItem("l1 level3", "Courier New", "o", "Cache") +
				"<p class=MsoNormal>&nbsp;</p>" + step("4.", "Start") + "<p class=MsoListParagraph>Wait</p><p>Then</p>" +
				step("5.", "Test"),
			`<ol start="3"><li>Stop<ul><li>a) Web<ul><li>Cache</li></ul></li></ul></li><li>StartWait</li></ol>Then` +
				`<ol start="5"><li>Test</li></ol>`,
		},
		{
			step("1.", "Pack") + outlookItem("l2 level1;margin-left:1.0in", "Wingdings", "&thorn;", "Cable"),
			"<ol><li>Pack<ul><li>☑ Cable</li></ul></li></ol>",
		},
		{
			`<ul><li style="mso-list:l0 level1">a</li><ul><li style="mso-list:l0 level2">b</li></ul><li>c</li></ul>`,
			"<ul><li>a<ul><li>b</li></ul></li><li>c</li></ul>",
		},
	} {
		text := Read([]byte("From: a@example.org\r\nContent-Type: text/html; charset=utf-8\r\n\r\n" + c[0])).Text
		var shown strings.Builder
		if err := goldmark.Convert([]byte(text), &shown); err != nil {
			t.Fatal(err)
		}
		if got := strings.NewReplacer("\n", "", "<p>", "", "</p>", "").Replace(shown.String()); got != c[1] {
			t.Errorf("got\n%s\nwant\n%s\nfrom\n%s", got, c[1], text)
		}
	}
}
