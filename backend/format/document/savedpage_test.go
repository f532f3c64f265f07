package document

import (
	"strings"
	"testing"
)

func TestLinksOfSavedPages(t *testing.T) {
	expect(t, read(t, "a.html", `<!-- saved from url=(0026)https://example.org/wiki/A --><a href=https://example.org/wiki/B>b</a> <a href=C>c</a>`,
		"saved.html", "<link rel=canonical href=https://example.org/wiki/B>b"), "[b](/p/saved.html) [c](https://example.org/wiki/C)")
}

func TestTicksThatAStyleSheetDraws(t *testing.T) {
	expect(t, read(t, "a.html", `<table><tr><td><i class="fa fa-check"></i><td><i class="fa fa-times"></i>`), "| ✓ | ✗ |\n| --- | --- |")
	expect(t, read(t, "A 0123456789abcdef0123456789abcdef.html", `<ul><li><div class="checkbox checkbox-on"></div> <span>a</span></ul>`),
		"- [x] a")
}

func TestAnArticlesOwnHeaderStays(t *testing.T) {
	summary := strings.Repeat("The queue replaces the direct sends. ", 3) + "Review the retries first."
	c := read(t, "a.html", "<title>Queue</title><header><h1>Queue</h1><div>By Priya</div><p>"+summary+"</header><main><p>"+summary+summary)
	expect(t, c, "By Priya\n"+summary+"\n"+summary+summary)
}
