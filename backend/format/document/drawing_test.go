package document

import (
	"encoding/xml"
	"strings"
	"testing"
)

// expectDrawing checks that a page's last file is well-formed SVG with all the wanted parts and none of the others.
func expectDrawing(t *testing.T, page Page, wanted []string, unwanted ...string) {
	t.Helper()
	content := page.Files[len(page.Files)-1].Content
	if err := xml.Unmarshal(content, new(struct{})); err != nil || !isSVG(content) {
		t.Errorf("%s is no SVG file: %v", content, err)
	}
	for _, part := range wanted {
		if !strings.Contains(string(content), part) {
			t.Errorf("%s lacks %s", content, part)
		}
	}
	for _, part := range unwanted {
		if strings.Contains(string(content), part) {
			t.Errorf("%s contains %s", content, part)
		}
	}
}

func TestADrawingBecomesAPictureThatItsLabelsDescribe(t *testing.T) {
	c := read(t, "a.html", `<p>a</p><svg width=100% viewBox="0 0 800 300" xmlns:xlink=x onload=run() @click=run()><title>Network</title>
		<!-- a -- b --><script>run()</script><use xlink:href="#a"/><text>Router&nbsp;1</text><text><tspan>Main</tspan><tspan dy=9>site</text>
		<switch><foreignObject><div>Core<br>switch</div></foreignObject><text>Core...</text></switch><text>Router 1</text></svg>`)
	address := "(/f/" + c.Pages[0].Files[0].Path + ")"
	expect(t, c, "a\n[![Network; Router 1; Main site; Core switch]"+address+"]"+address)
	expectDrawing(t, c.Pages[0], []string{`width="800" height="300"`, "background:#fff", `<div xmlns="http://www.w3.org/1999/xhtml">`}, "run")
}

func TestAnSVGFileIsShown(t *testing.T) {
	const file = `<?xml version="1.0"?><!-- a --><svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 9 9" width="512"/>`
	for source, want := range map[string]string{
		"<img src=b.svg>":                               "[![b.svg](/f/b.svg)](/f/b.svg)",
		"<object data=b.svg>Plan</object>":              "[![Plan](/f/b.svg)](/f/b.svg)",
		"<a href=https://a.example><img src=b.svg></a>": "[![b.svg](/f/b.svg)](https://a.example)",
	} {
		expect(t, read(t, "a.html", source, "b.svg", file), want)
	}
	expect(t, read(t, "a.html", "<img src=b alt=Plan>", "b", file), "[![Plan](/f/b.svg)](/f/b.svg)")
	expectDrawing(t, read(t, "a.html", "<img src=b.svg height=16>", "b.svg", file).Pages[0], []string{`height="16"/>`}, "512")
}
