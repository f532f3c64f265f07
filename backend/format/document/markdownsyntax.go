package document

import (
	"bytes"
	"fmt"
	"html"
	"regexp"
	"strings"

	"github.com/yuin/goldmark/ast"
	tables "github.com/yuin/goldmark/extension/ast"
	"github.com/yuin/goldmark/parser"
	"github.com/yuin/goldmark/renderer"
	"github.com/yuin/goldmark/text"
	"github.com/yuin/goldmark/util"
)

var htmlTag = regexp.MustCompile(`<(/?)([A-Za-z][\w-]*)([^<>]*)`)

// markup returns a node that is rendered as the given HTML.
func markup(source string) ast.Node {
	node := ast.NewString([]byte(source))
	node.SetCode(true)
	return node
}

// rawHTML tells the HTML in Markdown from placeholders such as <hostname> or <title>, which stay text. It holds the closed elements.
type rawHTML map[string]bool

func newRawHTML(source string) rawHTML {
	closed := rawHTML{}
	for _, tag := range htmlTag.FindAllStringSubmatch(source, ElementsMax) {
		name := strings.ToLower(tag[2])
		if tag[1] == "/" && isHTMLName(name) {
			closed[name] = true
		}
	}
	return closed
}

func (closed rawHTML) escapePlaceholders(source []byte) string {
	return htmlTag.ReplaceAllStringFunc(string(source), func(tag string) string {
		parts := htmlTag.FindStringSubmatch(strings.ToLower(tag))
		if closed[parts[2]] || among(parts[2], "br hr img wbr p li tr td th center "+headings) ||
			among(parts[2], "a div input source col embed font span table") && strings.Contains(parts[3], "=") {
			return tag
		}
		return "&lt;" + tag[1:]
	})
}

func (closed rawHTML) RegisterFuncs(registry renderer.NodeRendererFuncRegisterer) {
	registry.Register(ast.KindRawHTML, closed.render)
	registry.Register(ast.KindHTMLBlock, closed.render)
}

func (closed rawHTML) render(out util.BufWriter, source []byte, node ast.Node, entering bool) (ast.WalkStatus, error) {
	var content []byte
	if inline, isInline := node.(*ast.RawHTML); isInline && entering {
		content = inline.Segments.Value(source)
	} else if block, isBlock := node.(*ast.HTMLBlock); isBlock && entering {
		content = block.Lines().Value(source)
	} else if isBlock && block.HasClosure() {
		content = block.ClosureLine.Value(source)
	}
	_, err := out.WriteString(closed.escapePlaceholders(content))
	return ast.WalkContinue, err
}

// htmlBlockParser does not let a placeholder begin a block of HTML.
type htmlBlockParser struct {
	parser.BlockParser
	tags rawHTML
}

func (p htmlBlockParser) Open(parent ast.Node, reader text.Reader, context parser.Context) (ast.Node, parser.State) {
	if line, _ := reader.PeekLine(); strings.HasPrefix(p.tags.escapePlaceholders(bytes.TrimSpace(line)), "&") {
		return nil, parser.NoChildren
	}
	return p.BlockParser.Open(parent, reader, context)
}

// droppedText finds what goldmark would drop without a trace. The cells that a row has beyond its table's headings become text in the
// last cell, and an opening line of code that holds more than a language is reported.
type droppedText struct{ page *draft }

func (t droppedText) Transform(document *ast.Document, reader text.Reader, _ parser.Context) {
	_ = ast.Walk(document, func(node ast.Node, entering bool) (ast.WalkStatus, error) { // The visitor never fails.
		if code, isCode := node.(*ast.FencedCodeBlock); isCode && entering && code.Info != nil {
			if opening := oneLine(string(code.Info.Value(reader.Source()))); strings.ContainsAny(opening, " {") {
				t.page.warn(passageMissing(fmt.Sprintf("```%.80s", opening)))
			}
		}
		if !entering && node.Kind() == tables.KindTableCell && node.NextSibling() == nil && node.Lines().Len() > 0 {
			rest, _, _ := bytes.Cut(reader.Source()[node.Lines().At(0).Stop:], []byte("\n"))
			if rest = bytes.TrimRight(rest, "| \t"); len(rest) > 0 {
				t.page.warn(tableSimplified)
				node.AppendChild(node, markup(html.EscapeString(string(rest))))
			}
		}
		return ast.WalkContinue, nil
	})
}
