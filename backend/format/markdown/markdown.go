// Package markdown renders Markdown to HTML that is safe to show: nothing in it runs, and nothing is fetched from elsewhere.
package markdown

import (
	"bytes"
	"html"
	"regexp"

	"github.com/microcosm-cc/bluemonday"
	"github.com/yuin/goldmark"
	"github.com/yuin/goldmark/parser"
	rendered "github.com/yuin/goldmark/renderer/html"
	"github.com/yuin/goldmark/util"
)

var localImagePath = regexp.MustCompile(
	`^/api/v1/(manual/pictures/[a-z-]+\.png|blobs/[0-9a-f]{64}|records/[0-9a-f-]{36}/attachments/[0-9a-f-]{36}/content)$`,
)

// Renderer converts Markdown to sanitised HTML. It is safe for concurrent use.
type Renderer struct {
	dialect     Dialect
	policy      *bluemonday.Policy
	keepsSpaces bool
}

// New returns a renderer for GitHub-flavoured Markdown. Raw HTML is dropped, and only images served by this device's API are shown.
func New() *Renderer { return newRenderer() }

// NewForRecords returns a renderer for text typed into records, in which line breaks and spaces are kept and HTML is shown as text. In
// Markdown files, line breaks are only layout.
func NewForRecords() *Renderer {
	lineEnds := goldmark.WithParserOptions(parser.WithASTTransformers(util.Prioritized(trailingSpaces{}, 0)))
	r := newRenderer(AsTyped(), lineEnds, goldmark.WithRendererOptions(rendered.WithHardWraps()))
	r.keepsSpaces = true
	return r
}

// newRenderer returns a renderer with the options whose output is sanitised to basic formatting, tables, task lists, links and this
// device's images.
func newRenderer(options ...goldmark.Option) *Renderer {
	policy := bluemonday.NewPolicy()
	policy.AllowElements("h1", "h2", "h3", "h4", "h5", "h6", "p", "br", "hr", "strong", "em", "del", "code", "pre", "blockquote")
	policy.AllowLists()
	policy.AllowAttrs("start").Matching(bluemonday.Integer).OnElements("ol")
	policy.AllowTables()
	policy.AllowURLSchemes("http", "https", "mailto", "tel")
	policy.AllowRelativeURLs(true)
	policy.RequireParseableURLs(true)
	policy.AllowAttrs("href").OnElements("a")
	policy.AllowAttrs("alt").OnElements("img")
	policy.RequireNoReferrerOnLinks(true)
	policy.AddTargetBlankToFullyQualifiedLinks(true)
	policy.AllowAttrs("src").Matching(localImagePath).OnElements("img")
	policy.AllowAttrs("checked", "disabled").OnElements("input")
	policy.AllowAttrs("type").Matching(regexp.MustCompile(`^checkbox$`)).OnElements("input")
	policy.AllowAttrs("id").Matching(sectionID).OnElements("h1", "h2", "h3", "h4", "h5", "h6")
	sections := goldmark.WithParserOptions(parser.WithASTTransformers(util.Prioritized(sectionLinks{}, 1)))
	return &Renderer{dialect: NewDialect(append(options, GitHubFlavour(), sections)...), policy: policy}
}

// HTML renders the text. Text beyond the budget is shown whole and plainly.
func (r *Renderer) HTML(text string) string {
	var out bytes.Buffer
	if err := r.dialect.Convert([]byte(text), &out); err != nil {
		return "<pre>" + SpacesTag + html.EscapeString(text) + "</span></pre>"
	}
	page := string(r.policy.SanitizeBytes(out.Bytes()))
	if r.keepsSpaces {
		return keepSpaces(page)
	}
	return keepCellSpaces(page)
}
