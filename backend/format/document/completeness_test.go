package document

import (
	"slices"
	"strings"
	"testing"
)

func TestLostPassagesAreQuoted(t *testing.T) {
	const lost = "Never restart both controllers at the same time, or data is lost."
	expect(t, read(t, "a.html", "<p>Kept<div class=copy-btn>"+lost+"</div><b class=copy-btn>Copy</b>"), "Kept", passageMissing(lost))
	expect(t, read(t, "a.docx", docx(paragraph("", "Kept")+"<w:tbl>"+paragraph("", lost)+"</w:tbl>")), "Kept", passageMissing(lost))
	expect(t, read(t, "entities.xml", spaceWith(`Kept<ac:macro ac:name="expand"><ac:body>`+lost+`</ac:body></ac:macro>`)),
		"Kept", passageMissing(lost))
	for _, c := range []struct {
		pieces []string
		result string
		want   []string
	}{
		{[]string{"Re", "start &lt; 10", "234"}, "**Re**start &amp;lt; 10²³⁴", nil},
		{[]string{lost, "Then wait a minute.", lost}, lost + "Then wait a minute.", []string{lost, lost}},
		{[]string{"請先重設密碼", "然後登入系統"}, "請先重設密碼", []string{"然後登入系統"}},
		{[]string{"The gateway is", "10.0.0.254"}, "The gateway is", []string{"10.0.0.254"}},
	} {
		if got := (&inventory{pieces: c.pieces}).missingFrom(c.result); !slices.Equal(got, c.want) {
			t.Errorf("%q lacks %q, want %q", c.result, got, c.want)
		}
	}
}

func TestSelfClosedElementsTakeNothingIn(t *testing.T) {
	expect(t, read(t, "a.html", `<title/><script src="a"/><div><span class="aui-icon" /><p>a</p></div><a href="https://b.org"/>b</a>`),
		"a\n[b](https://b.org)")
}

func FuzzCloseEmptyElements(f *testing.F) {
	f.Add(`<span a="/>"/><script/><a/></a>`)
	f.Fuzz(func(t *testing.T, text string) {
		if got := closeEmptyElements(text); len(got) < len(text) || strings.Count(got, "/") != strings.Count(text, "/") {
			t.Errorf("%q became %q", text, got)
		}
	})
}

func TestFrontMatterWithoutAnOpeningLine(t *testing.T) {
	expectOutline(t, read(t, "a.md", "title: VPN\ntags:\n- net\n---\nx"), "a.md: VPN <> [net] files=0 restricted=false")
	expect(t, read(t, "a.md", "Note: this\n---\nx"), "## Note: this\nx")
}

func TestConfluenceSaysWhatItLeavesOut(t *testing.T) {
	file := func(name string) string {
		return `<a class=confluence-embedded-file href=https://x.org/` + name + " " + fileName + "=" + name + "></a>"
	}
	expect(t, read(t, "attachments/thumbnails/1/2", png, "1.html", `<p id=main-header><b id=title-text>A</b>
		<div class=page-metadata>Created by Ann</div><div id=main-content>`+file("a")+file("b")+`</div><div id=main-content-2>More</div>`),
		"[a](https://x.org/a) [b](https://x.org/b)\nMore\n*Created by Ann*")
	expect(t, read(t, "entities.xml", spaceWith(`<ac:macro ac:name="own"><ac:rich-text-body>a</ac:rich-text-body></ac:macro>`)),
		"a", macroReduced("own"))
}

func TestRemnantsOfNavigationGo(t *testing.T) {
	expect(t, read(t, "a.html", `<ul class=breadcrumb><li><a href=/>Home</a></ul><p>Restart the router.`),
		"Restart the router.", navigationRemoved)
	expect(t, read(t, "a.docx", docx(paragraph("", "Contents")+"<w:p/><w:sdtContent>"+styled("TOC1", "Scope")+"</w:sdtContent>"+
		paragraph("", "x"))), "x", contentsRemoved)
}

func TestCodeFromAnEditorKeepsItsLines(t *testing.T) {
	const source = `<pre><div class=CodeMirror-measure><pre>xxxx</pre></div><div><pre>cd /srv</pre><pre>make</pre></div>exit</pre>`
	expect(t, read(t, "a.html", source), "```\ncd /srv\nmake\nexit\n```")
}

func TestLinesThatRunTogetherAreFound(t *testing.T) {
	v := inventory{pieces: []string{"install release", blockEnd, "sudo reboot", blockEnd, "log", blockEnd, "out", blockEnd, "logout"}}
	for result, want := range map[string]string{"install releasesudo reboot": "releasesudo", "release\nsudo log out logout": ""} {
		if got := v.joinedIn(result); got != want {
			t.Errorf("%q has %q, want %q", result, got, want)
		}
	}
}
