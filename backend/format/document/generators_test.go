package document

import "testing"

func TestStructureThatOnlyClassesAndRolesExpress(t *testing.T) {
	const lines = `<div class=container><div class=line><code>a</code></div><div class=line><code>&nbsp;b</code></div></div>`
	for _, c := range [][2]string{
		{"<ol class=lst-kix_a-0><li>a</ol><ul class=lst-kix_a-1><li>b</ul><ol class=lst-kix_a-0 start=2><li>c</ol>", "1. a\n   - b\n2. c"},
		{"<div role=table><div role=row><span role=cell>a</span><span role=cell>b</span></div></div>", "| a | b |\n| --- | --- |"},
		{"<table><tr><td class=gutter>1<br>2<td>" + lines + "</table>", "```\na\n b\n```"},
		{"<pre><span class=line>a</span><span class=line>b</span></pre>", "```\na\nb\n```"},
		{"<div class=admonitionblock><table><tr><td class=icon><i title=Note></i><td>a</table></div>", "> **Note**\n> a"},
		{`<div style="background-image: url('a_files/a.png')"></div>`, "![](/f/a_files/a.png)"},
		{`<style>.w::before{content:"Warning:"}.c{font-family:"Courier New"}</style><p class=w>run <span class=c>ls</span>`, "Warning: run `ls`"},
	} {
		expect(t, read(t, "a.html", c[0], "a_files/a.png", png), c[1])
	}
	expect(t, read(t, "a.html", "<math alttext=1/2><mfrac><mn>1</mn><mn>2</mn></mfrac></math>"), "1/2", formulas)
}

func TestWhatScriptsAndStylesShowIsKept(t *testing.T) {
	const picture = `<svg xmlns="http://www.w3.org/2000/svg" width="90" height="90"/>`
	expect(t, read(t, "a.html", `<section data-background="a.svg"><p>Click</section>`, "a.svg", picture),
		"Click\n[![a.svg](/f/a.svg)](/f/a.svg)")
	for source, want := range map[string]string{
		`<div class=hero style="background-image:url(a.png)"><p>Welcome</div>`:     "Welcome",
		`<p><span data-count="99.95">0</span>% up`:                                 "99.95% up",
		`<p>With <span><i class="fas fa-heart"></i></span> by us`:                  "With [heart] by us",
		`<div><button aria-expanded=false>Outage</button><div>Restart</div></div>`: "**Outage**\nRestart",
	} {
		expect(t, read(t, "a.html", source), want)
	}
}

func TestTheIntroductionBesideTheMainHeadingStays(t *testing.T) {
	const text = "The first layer serves the pages, and the second one stores them."
	page := `<main><div><h1>Layers</h1><p>See <a>a</a>, <a>b</a> or <a>c</a> first.</div><article><p>` + text
	expect(t, read(t, "a.html", page), "See a, b or c first.\n"+text)
}
