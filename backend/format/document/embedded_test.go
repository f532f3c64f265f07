package document

import (
	"bytes"
	"fmt"
	"image"
	"image/gif"
	"image/jpeg"
	pngformat "image/png"
	"testing"
)

func TestADiagramIsShownInItsCurrentVersion(t *testing.T) {
	c := read(t, "1.html", `<p id=main-header><b id=title-text>A</b><div id=main-content>
		<div class=ap-container><script>"url":"v?diagramName=a+b&x"</script></div><div class=ap-container><script>"key":"plan"</script></div>
		</div><div class=greybox><a href=attachments/1/3>a b.png</a><a href=attachments/1/2>a b.png</a><a href=attachments/1/4>~a.tmp</a>`,
		"attachments/1/2", png, "attachments/1/3", png, "attachments/1/4", "x")
	expect(t, c, "![a b](/f/attachments/1/2/a%20b.png)", earlierVersionsRemoved, macroRemoved("plan"))
	if len(c.Pages[0].Files) != 1 || c.Skipped != nil {
		t.Errorf("files %v, skipped %v", c.Pages[0].Files, c.Skipped)
	}
}

func TestWordlessContentIsReported(t *testing.T) {
	for _, source := range []string{
		"<div id=loadChart></div>", "<div class=mxgraph><script>x</script></div>", "<lite-youtube>", "<applet>",
	} {
		expect(t, read(t, "a.html", "a"+source), "a", embeddedObjects)
	}
	expect(t, read(t, "a.html", "a<div class=paragraph></div><script>x</script>"), "a")
	expect(t, read(t, "a.html", "<canvas><img src=a.png></canvas>", "a.png", png), "![](/f/a.png)", embeddedObjects)
}

func TestWhatWordCropsIsNotImported(t *testing.T) {
	picture := image.NewGray(image.Rect(0, 0, 8, 8))
	picture.Pix[4] = 255
	var asPNG, asJPEG bytes.Buffer
	_, _ = pngformat.Encode(&asPNG, picture), jpeg.Encode(&asJPEG, picture, nil)
	for _, markup := range []string{
		`<blip embed="p"/><srcRect l="50000" t="-9" b="25%"/>`, `<imagedata id="p" cropleft=".5" cropbottom="16384f"/>`,
	} {
		body := "<p><r><drawing>" + markup + "</drawing></r></p>"
		for _, content := range []string{asPNG.String(), asJPEG.String()} {
			page := read(t, "a.docx", zipped("word/document.xml", "<document><body>"+body+"</body></document>", "word/1", content,
				"word/_rels/document.xml.rels", `<Relationships><Relationship Id="p" Target="1"/></Relationships>`)).Pages[0]
			part, _, err := image.Decode(bytes.NewReader(page.Files[0].Content))
			if err != nil || len(page.Files) != 1 || page.Warnings != nil {
				t.Fatal(err, len(page.Files), page.Warnings)
			}
			if red, _, _, _ := part.At(0, 0).RGBA(); part.Bounds().Size() != image.Pt(4, 6) || red < 0x8000 {
				t.Errorf("%s shows the wrong part: %v", markup, part.Bounds())
			}
		}
	}
}

func TestAPictureThatCannotBeCroppedIsLeftOut(t *testing.T) {
	var asGIF bytes.Buffer
	_ = gif.Encode(&asGIF, image.NewGray(image.Rect(0, 0, 8, 8)), nil)
	for _, c := range []struct{ target, content, link string }{
		{`"1"`, asGIF.String(), ""},
		{`"1"`, asGIF.String(), `<docPr><hlinkClick id="l"/></docPr>`},
		{`"1"`, fmt.Sprintf("%40s EMF drawing", ""), ""},
		{`"1"`, png, ""},
		{`"https://example.org/1.png" TargetMode="External"`, "", ""},
		{`"file:///C:/shots/1.png" TargetMode="External"`, "", ""},
	} {
		body := paragraph("", "Sign in") + "<p><r><drawing>" + c.link + `<blip embed="p"/><srcRect l="50000"/></drawing></r></p>`
		got := read(t, "a.docx", zipped("word/document.xml", "<document><body>"+body+"</body></document>", "word/1", c.content,
			"word/_rels/document.xml.rels", `<Relationships><Relationship Id="p" Target=`+c.target+`/>
			<Relationship Id="l" Target="https://example.org/" TargetMode="External"/></Relationships>`))
		expect(t, got, "Sign in", cropFailed("Sign in"))
		if len(got.Pages[0].Files) != 0 {
			t.Errorf("%s is attached", got.Pages[0].Files[0].Path)
		}
	}
}

func TestAnIconBecomesItsDescription(t *testing.T) {
	expect(t, read(t, "a.html", `<p>a<svg width=16 height=16><path d="M0 0"/></svg><span class=twemoji><svg><path/></svg></span>
		</p><p><svg viewBox="0 0 24 24"><title>Info</title><path/></svg> b`), "a\n[Info] b")
	expect(t, read(t, "a.html", `<table><tr><td><svg width=9><use href=#yes></use></svg><td><span title=No><svg width=9></svg></span>
		<td><svg width=9><path/></svg>`), "| [yes] | [No] |  |\n| --- | --- | --- |", iconsRemoved)
	expect(t, read(t, "a.html", `<p>Click <svg width=16 aria-label=Settings><path/></svg> now.<table><tr><td><svg width=9 class=icon-check></svg>
		<td><span><svg width=9><title>No</title></svg></span>`), "Click [Settings] now.\n| ✓ | [No] |\n| --- | --- |")
}

func TestAGitLFSPointerIsNamedAsSuch(t *testing.T) {
	const pointer = "version https://git-lfs.github.com/spec/v1\noid sha256:4d7a\nsize 12345\n"
	expect(t, read(t, "a.md", "![Plan](b.png)", "b.png", pointer), "Plan", onlyPointer("b.png"))
	for _, name := range []string{"a.docx", "a.zip", "a.md"} {
		if c := read(t, name, pointer); len(c.Skipped) != 1 || c.Skipped[0].Reason.String() != onlyPointer(name).String() {
			t.Error(c.Skipped)
		}
	}
}

func TestOneKindOfWarningDoesNotBuryTheOthers(t *testing.T) {
	files, text := []string{"a.md", ""}, ""
	for n := range 200 {
		files = append(files, fmt.Sprintf("%d.png", n), "\x89PNG\r\n\x1a\n")
		text += fmt.Sprintf("![](C:/shots/%d.png) [a](%d.md)\n\n", n, n)
	}
	files[1] = text + "![](https://example.org/a.png)"
	got := read(t, files...).Pages[0].Warnings
	if len(got) != 4+warningsMax+2 || got[len(got)-1].ID() != remotePicture("").ID() {
		t.Error(got)
	}
}
