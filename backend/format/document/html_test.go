package document

import (
	"fmt"
	"html"
	"math/rand/v2"
	"strings"
	"testing"
)

func TestHTML(t *testing.T) {
	for source, want := range map[string]string{
		"<b>Note:</b>text 10<sup>3</sup>":                     "**Note**:text 10³",
		"<ol start=3><li>a<ol type=a><li>b</ol><li>c</ol>":    "3. a\n   - a. b\n4. c",
		"<blockquote><pre>a\n b</pre></blockquote>":           "> ```\n> a\n>  b\n> ```",
		"<table><tr><td>|=<td><code>a  b</code>":              "| &#124;= | `a  b` |\n| --- | --- |",
		"<img class=emoticon data-emoji-id=1f4d8 alt=star>":   "📘",
		"<ol><li>a</ol><ol><li>b</ol>":                        "1. a\n&nbsp;\n1. b",
		"<table><tr><td><h2>c</h2><p>b</table>":               "## c\nb",
		"<a href='https://example.org/?q=a+b&c'>x</a>":        "[x](https://example.org/?q=a+b&c)",
		"<img src='data:image/png;base64," + pngBase64 + "'>": "![](/f/a.html/picture-1.png)",
	} {
		expect(t, read(t, "a.html", source), want)
	}
	expect(t, read(t, "a.html", "<table><tr><th colspan=2>a<th>b<tr><td rowspan=2>c<td><p>d<p>e<td><table><tr><td>f<td>g</table><tr><td>h<td>i"),
		"| a |  | b |\n| --- | --- | --- |\n| c | d<br>e | f \\| g |\n| c | h | i |", tableSimplified)
	expect(t, read(t, "a.html", "<table><tr><td>a<td><pre>b\n c\\|d</pre>"), "a\n```\nb\n c\\|d\n```\n---", tableUnrolled)
	expect(t, read(t, "a.html", "<main><h1>T</h1><nav>Up</nav>a<p hidden>b</p><script>c</script></main>"), "a",
		navigationRemoved, hiddenText)
	expect(t, read(t, "a.html", "<img src=https://example.org/a.png alt=a> <img src=b.png> <img src=c.svg>", "c.svg", "<svg/>"),
		"[a](https://example.org/a.png) [b.png] [c.svg](/f/c.svg)",
		remotePicture("https://example.org/a.png"), missingFile("b.png"), pictureAttached("c.svg"))
	expect(t, read(t, "a.html", `<a href="file:///S:/IT">share</a>`), "share (S:/IT)", missingTarget("file:///S:/IT"))
}

const wordPage = `<p class=MsoTitle>T<p style='mso-list:l0 level1 lfo1'><![if !supportLists]><span style='mso-list:Ignore'>4.&nbsp;</span>
<![endif]>a<p class=MsoListParagraph style='margin-left:1.0in'><span>o<span>&nbsp;&nbsp; </span></span>b<p><img src="a_files/1.png">`

const webArchive = "MIME-Version: 1.0\r\nContent-Type: multipart/related; boundary=B\r\n\r\n--B\r\nContent-Type: text/html; charset=UTF-8\r\n" +
	"Content-Transfer-Encoding: quoted-printable\r\n\r\n<h1>T</h1>=C3=A4 <img src=3D\"9f\">\r\n--B\r\nContent-Transfer-Encoding: base64\r\n" +
	"Content-Location: file:///C:/9f\r\n\r\n" + pngBase64 + "\r\n--B--\r\n"

func TestSavedPages(t *testing.T) {
	expect(t, read(t, "a.htm", wordPage, "a_files/1.png", png, "a_files/filelist.xml", "<xml/>"), "4. a\n   - b\n![](/f/a_files/1.png)")
	expect(t, read(t, "a.doc", webArchive), "ä ![](/f/a.doc/1/9f.png)")
}

func TestEveryCharacterIsShownAsWritten(t *testing.T) {
	texts := append(strings.Fields("a ä b: (c) * _ ` ~ # - 1. ! [ ] [x] | \\ \\\\srv <b> &amp; = > 日本。 https://example.org/a_b a@example.org"),
		" ", " d ")
	frames := []string{"<p>", "<h2>", "<ul><li>", "<blockquote>", "<table><tr><td><td>"}
	formats := []string{"%", "%", "<b>%</b>", "<i>%</i>", "<b><i>%</i></b>", "<s>%</s>", "<code>%</code>",
		"<s><b>%</b></s>", "<s><code>%</code></s>", "<s>a <i>%</i> </s>", "<a href=a.html>%</a>", "%<br>"}
	random := rand.New(rand.NewPCG(1, 2))
	pick := func(from []string) string { return from[random.IntN(len(from))] }
	shown := func(page string) string {
		root, _ := parseHTML(page)
		return strings.Join(strings.Fields(strings.ReplaceAll(textOf(root), "·", "")), "")
	}
	for range 1000 {
		source := "<p>x</p>" + pick(frames)
		for range 3 {
			source += strings.Replace(pick(formats), "%", html.EscapeString(pick(texts)+pick(texts)), 1)
		}
		page := read(t, "a.html", "<h1>Signs</h1>"+source).Pages[0] // Without a heading, a bold line could become the title.
		if text := written(page); shown(records.HTML(text)) != shown(source) {
			t.Errorf("%s as %q is shown as %s, want %s", source, text, shown(records.HTML(text)), shown(source))
		}
	}
}

func TestLayoutLosesNoWordsOrLinks(t *testing.T) {
	for source, want := range map[string]string{
		"<h2><a class=header-anchor href=#b>Backup</a></h2>":            "## Backup",
		"<pre>see <a href=https://example.org>this</a></pre>":           "```\nsee this\n```\n[this](https://example.org)",
		"<a href=https://example.org title=Chat><i class=icon></i></a>": "[Chat](https://example.org)",
		"<p style=white-space:pre-line>a\nb":                            "a\nb",
		"<table><tr><td>a<td><pre>b\nc</pre>":                           "| a | `b`<br>`c` |\n| --- | --- |",
	} {
		expect(t, read(t, "a.html", source), want)
	}
}

func TestStruckTextKeepsItsFormats(t *testing.T) {
	for _, source := range []string{"~~For LUKS, edit `/etc/crypttab`:~~", "Do ~~**not** restart~~.", "~~`a`~~ b"} {
		expect(t, read(t, "a.md", source), source)
	}
	expect(t, read(t, "a.html", "<p>un<s><b>lock</b>ed</s>"), "un~~locked~~")
}

func TestRemotePicturesGetAReadableLabel(t *testing.T) {
	const address = "https://example.org/1"
	for alt, want := range map[string]string{
		"{B44A2684-EFB4-4FE0-80BE-949C23F99CB4}": "Picture 1 (example.org)",
		"IMG_0042.png":                           "Picture 1 (example.org)",
		"Screenshot 2024-05-01 at 10.15.02 AM":   "Picture 1 (example.org)",
		"Screenshot of the VPN dialog":           "Screenshot of the VPN dialog",
	} {
		expect(t, read(t, "a.md", "!["+alt+"]("+address+")"), "["+want+"]("+address+")", remotePicture(address))
	}
}

func TestAMissingThumbnailGivesWayToItsPicture(t *testing.T) {
	expect(t, read(t, "a.html", "<p>a<img src=attachments/thumbnails/1/9 data-image-src=attachments/1/2.png>", "attachments/1/2.png", png),
		"a![](/f/attachments/1/2.png)")
}

func TestAnEmptyPageSaysSo(t *testing.T) {
	expect(t, read(t, "a.md", "---\ntitle: VPN\n---\n"), "", pageEmpty)
	expect(t, read(t, "a.html", "<h1>VPN</h1>"), "", pageEmpty)
}

func TestNestedStepsKeepTheirLetters(t *testing.T) {
	const steps, want = "<ol><li>Copy<ol><li>Check<li>Send</ol></ol>", "1. Copy\n   - a. Check\n   - b. Send"
	expect(t, read(t, "1.html", "<p id=main-header><b id=title-text>A</b><div id=main-content>"+steps), want)
}

func TestAnAddressKeepsTheValueOfItsParameter(t *testing.T) {
	expect(t, read(t, "a.html", "<p>https://example.org/?page=資訊"), "https://example.org/?page=資訊")
}

func TestLineNumbersBesideCodeAreLeftOut(t *testing.T) {
	expect(t, read(t, "a.html", "<p>Run<table><tr><td><pre>1\n2</pre><td><pre>ls\npwd</pre></table>"), "Run\n```\nls\npwd\n```")
}

func TestUnescapedTagsInCodeAreKept(t *testing.T) {
	for _, code := range []string{
		"cat <<END\nhello\nEND", "ssh <user>@<your-host>", "<VirtualHost *:80>\n<Port>80</Port>\n</VirtualHost>",
	} {
		expect(t, read(t, "a.html", "<pre><code>"+code+"</code></pre><p>Done"), "```\n"+code+"\n```\nDone")
	}
	expect(t, read(t, "a.html", `<pre>ls<button><svg><path d="M0 0"/></svg></button></pre>`), "```\nls\n```")
	expect(t, read(t, "a.html", "<pre><kw>if</kw> <b>a</b> <o:p></o:p>b</pre>"), "```\nif a b\n```")
}

func TestATableInACellFollowsItsRow(t *testing.T) {
	const inner = "<table><tr><th>Role<th>Task<tr><td>Lead<td>Approve</table>"
	expect(t, read(t, "a.html", "<table><tr><th>Part<th>Content<tr><td>Roles<td>"+inner+"<tr><td>Tools<td>Log</table>"),
		"| Part | Content |\n| --- | --- |\n| Roles | ↓ |\n| Role | Task |\n| --- | --- |\n| Lead | Approve |\n"+
			"| Part | Content |\n| --- | --- |\n| Tools | Log |")
}

func TestSpacesAndOrdinalsAreNotWrittenAsExponents(t *testing.T) {
	expect(t, read(t, "a.html", "<p>Start on the 1<sup>er</sup> floor, where<sub>&nbsp;</sub>x<sup>n</sup> is the 2<sup>º</sup> value"),
		"Start on the 1er floor, where x^(n) is the 2º value")
}

func TestAMergedCellAppliesToAllItsPlaces(t *testing.T) {
	const table = "<table><tr><th>Primary<th>Standby<tr><td colspan=2>Preparation<tr><td colspan=2>Restart the listener." +
		"<tr><td>a<td rowspan=2>Stop it.<br>Wait.<tr><td>b</table>"
	expect(t, read(t, "a.html", table), "| Primary | Standby |\n| --- | --- |\n| Preparation |  |\n| Restart the listener. | ← |\n"+
		"| a | Stop it.<br>Wait. |\n| b | ↑ |", tableSimplified)
}

func TestHiddenTextIsLeftOutOrReported(t *testing.T) {
	const secret = "This paragraph has not been reviewed by anybody yet."
	for _, name := range []string{"a.html", "a.md"} {
		for _, hidden := range []string{"<div hidden>%s</div>", `<div style="DISPLAY: none">%s</div>`, "<dialog>%s</dialog>",
			"<pre><span hidden>%s</span></pre>", "<ul><li hidden>%s</li></ul>"} {
			expect(t, read(t, name, "<p>a</p>"+fmt.Sprintf(hidden, secret)), "a", hiddenPassage(secret))
		}
	}
	expect(t, read(t, "a.html", "<p role=tabpanel>Windows<p role=tabpanel hidden>Linux"), "Windows\nLinux", interactive)
}

func TestWhatAScriptOrStyleSheetAddsIsReported(t *testing.T) {
	for _, source := range []string{"<div id=x></div><script src=a.js></script>", "<script>document.write(1)</script>"} {
		expect(t, read(t, "a.html", "a"+source), "a", scriptedContent)
	}
	expect(t, read(t, "a.html", "a<div id=x></div>"), "a")
	expect(t, read(t, "a.html", "a<div class=plugin_pagetree><input value=b></div>"), "a", macroRemoved("pagetree"))
	got := read(t, "a.html", "<svg><text class=label>a</text></svg>").Pages[0].Warnings
	if len(got) != 1 || got[0].ID() != drawingUnstyled.ID() {
		t.Errorf("the warnings are %v", got)
	}
}

func TestRolesAndHighlightedCodeKeepTheirStructure(t *testing.T) {
	for source, want := range map[string]string{
		"<div role=table><div role=row><span role=cell>a</span><span role=cell>b</span></div></div>": "| a | b |\n| --- | --- |",
		"<pre><span class=line>a</span><span class=line>b</span><button>Copy</button></pre>":         "```\na\nb\n```",
		"<p>Press <button>Copy</button>": "Press Copy",
	} {
		expect(t, read(t, "a.html", source), want)
	}
	expect(t, read(t, "a.html", "<math alttext=1/2><mfrac><mn>1</mn><mn>2</mn></mfrac></math>"), "1/2", formulas)
}

func TestProseInAWrapperForCodeStaysProse(t *testing.T) {
	expect(t, read(t, "a.html", `<p>Read this.<div class=container><div class=line><code>ls</code><h2>Next</h2><p>Ask us.</div></div>`),
		"Read this.\n`ls`\n## Next\nAsk us.")
}

func TestChaptersInALayoutTableKeepTheirHeadings(t *testing.T) {
	prose := strings.TrimSpace(strings.Repeat("Restart the service on both nodes. ", 10))
	table, want := "<table>", ""
	for _, title := range strings.Fields("Prepare Install Check Finish") {
		table, want = table+"<tr><td></td><td><h2>"+title+"</h2><p>"+prose, want+"## "+title+"\n"+prose+"\n"
	}
	expect(t, read(t, "a.html", table), strings.TrimSpace(want))
}

func TestALinkToItsOwnFolderLeadsOnlyToAnIndexPage(t *testing.T) {
	for _, address := range []string{"./", ".", "./?a=b"} {
		page := `<h1>T</h1><a href="` + address + `">Home</a>`
		expect(t, read(t, "a.html", page), "Home", missingTarget(address))
		c := read(t, "w/a.html", page, "w/index.html", "Start")
		expect(t, &Collection{Pages: c.Pages[1:]}, "[Home](/p/w/index.html)")
	}
}

func TestAGroupOfOptionsKeepsItsLabel(t *testing.T) {
	expect(t, read(t, "a.html", `<select><optgroup label="Staff laptops"><option>Model A<option>Model B</optgroup>
		<optgroup><option>Other</optgroup></select>`), "**Staff laptops**\nModel A\nModel B\nOther")
}
