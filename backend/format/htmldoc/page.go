// Package htmldoc lays documents out as one HTML file that needs no network, no other file and no Holdfast.
package htmldoc

import (
	_ "embed"
	"fmt"
	"html"
	"io"
	"strings"

	"holdfast/backend/format/markdown"
	"holdfast/backend/format/pdf"
)

//go:embed page.css
var style string

// Page is a document that is being written, from top to bottom. It takes what paper.Paper takes.
type Page struct {
	letter       pdf.Letter
	body         strings.Builder
	chapters     int
	files, typed *markdown.Renderer
}

// New begins a page.
func New(letter pdf.Letter) *Page {
	p := &Page{letter: letter, files: markdown.New(), typed: markdown.NewForRecords()}
	p.element("header", letter.Organisation)
	return p
}

func (p *Page) element(name, text string) {
	fmt.Fprintf(&p.body, "<%s>%s</%s>\n", name, html.EscapeString(text), name)
}

// Title writes what the document is called, with what it is above it.
func (p *Page) Title(what, title string) {
	p.Note(what)
	p.element("h1", title)
}

// Contents links to the chapters that are to come.
func (p *Page) Contents(titles []string) {
	p.body.WriteString("<nav>")
	for i, title := range titles {
		fmt.Fprintf(&p.body, `<a href="#chapter-%d">%s</a>`, i, html.EscapeString(title))
	}
	p.body.WriteString("</nav>\n")
}

// Chapter begins one of them.
func (p *Page) Chapter(what, title string) {
	fmt.Fprintf(&p.body, `<hr id="chapter-%d">`, p.chapters)
	p.chapters++
	p.Title(what, title)
}

// Heading begins a part of the document.
func (p *Page) Heading(text string) { p.element("h2", text) }

// Text writes a paragraph in which nothing is markup.
func (p *Page) Text(text string) { p.element("div", text) }

// Note writes a line that explains.
func (p *Page) Note(text string) { p.element("small", text) }

// Markdown writes a text as people see it. With breaks, a new line in the source is one on the page.
func (p *Page) Markdown(source string, breaks bool) {
	renderer := p.files
	if breaks {
		renderer = p.typed
	}
	p.body.WriteString(renderer.HTML(source))
}

// Table writes a table.
func (p *Page) Table(table pdf.Table) {
	row := func(name string, cells []string) {
		p.body.WriteString("<tr>")
		for _, cell := range cells {
			p.element(name, cell)
		}
		p.body.WriteString("</tr>")
	}
	p.body.WriteString("<table><thead>")
	row("th", table.Headings)
	p.body.WriteString("</thead><tbody>")
	for _, cells := range table.Rows {
		row("td", cells)
	}
	p.body.WriteString("</tbody></table>\n")
}

// Write writes the file.
func (p *Page) Write(to io.Writer) error { return frame(to, &p.letter, "'none'", p.body.String()) }

// Body gives the HTML of what was written, without a frame.
func (p *Page) Body() string { return p.body.String() }

// frame writes a whole file, which fetches nothing and runs no scripts but those named.
func frame(to io.Writer, letter *pdf.Letter, scripts, body string) error {
	language := "en"
	if letter.German {
		language = "de"
	}
	_, err := fmt.Fprintf(to, `<!doctype html>
<html lang="%s"><head><meta charset="utf-8">
<meta http-equiv="Content-Security-Policy" content="default-src 'none'; style-src 'unsafe-inline'; script-src %s">
<meta name="viewport" content="width=device-width, initial-scale=1">
<title>%s</title><style>%s</style></head>
<body><main>%s</main></body></html>
`, language, scripts, html.EscapeString(letter.Title), style, body)
	return err
}
