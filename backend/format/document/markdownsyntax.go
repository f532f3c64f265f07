package document

import (
	"bytes"
	"cmp"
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

var (
	wikiLink       = regexp.MustCompile(`^(!?)\[\[([^\[\]\n]{1,300})\]\]`)
	admonition     = regexp.MustCompile(`^ {0,3}(?:(!!!|\?\?\?\+?|:::+|///+ ) *\{?([A-Za-z][\w-]*)\}?(?: inline(?: end)?)?(.*)|=== +(".*"))\s*$`)
	directiveTitle = regexp.MustCompile(`^\s*\{(?:title="([^"]*)"|(\w+))\}\s*$`)
	pictureOptions = regexp.MustCompile(`(^|\|) *\d+(x\d+)? *$|\|? *(width|height|align) *= *\w+%?|alt=`)
	htmlTag        = regexp.MustCompile(`<(/?)([A-Za-z][\w-]*)([^<>]*)`)
)

// markup returns a node that is rendered as the given HTML.
func markup(source string) ast.Node {
	node := ast.NewString([]byte(source))
	node.SetCode(true)
	return node
}

// wikiLinkParser reads [[page]], [[page|label]] and ![[picture]].
type wikiLinkParser struct{ page *draft }

func (wikiLinkParser) Trigger() []byte { return []byte("![") }

func (p wikiLinkParser) Parse(_ ast.Node, block text.Reader, _ parser.Context) ast.Node {
	line, _ := block.PeekLine()
	found := wikiLink.FindSubmatch(line)
	if found == nil || bytes.HasPrefix(line[len(found[0]):], []byte("(")) || shellTest.Match(found[2]) {
		return nil
	}
	if len(found[1]) == 0 && block.PrecendingCharacter() == '[' && bytes.HasPrefix(line[len(found[0]):], []byte("]")) {
		return nil // More than two brackets are an ornament.
	}
	block.Advance(len(found[0]))
	content := html.EscapeString(strings.ReplaceAll(strings.TrimSpace(string(found[2])), `\|`, "|"))
	name, label, hasLabel := strings.Cut(content, "|")
	name, label = strings.TrimSpace(name), strings.TrimSpace(label)
	if !hasLabel && isFormatted(name) {
		content = plainLabel(name)
	}
	switch {
	case among(name, "_TOC_ _TOSP_ toc TOC"):
		p.page.warn(contentsRemoved)
		return markup("")
	case webAddress.MatchString(label):
		return markup(linkMarkup(label, name))
	case len(found[1]) > 0 || among(extension(name), ".png .jpg .jpeg .gif .webp .svg"):
		if !webAddress.MatchString(name) {
			name = wikiScheme + name
		}
		return markup(`<img src="` + name + `" alt="` + pictureOptions.ReplaceAllString(label, "") + `">`)
	case webAddress.MatchString(name):
		return markup(linkMarkup(name, cmp.Or(label, name)))
	case label == "" || isFormatted(name):
		label = name
	}
	return markup(linkMarkup(wikiScheme+content, label))
}

// admonitionParser reads the indented boxes and tabs of MkDocs, and the boxes between lines of colons, as quotes with a title.
type admonitionParser struct{}

func (admonitionParser) Trigger() []byte { return []byte("!?:=/") }

func (admonitionParser) Open(parent ast.Node, reader text.Reader, _ parser.Context) (ast.Node, parser.State) {
	line, _ := reader.PeekLine()
	found, depth := admonition.FindStringSubmatch(string(line)), 0
	for ; parent != nil; parent = parent.Parent() {
		depth++
	}
	if found == nil || depth > NestingMax {
		return nil, parser.NoChildren
	}
	reader.AdvanceToEOL()
	quote := ast.NewBlockquote()
	quote.SetAttributeString("title", panelTitle(found[2], found[3]+found[4]))
	if strings.ContainsAny(found[1], ":/") {
		quote.SetAttributeString("fence", strings.TrimSpace(found[1]))
	}
	return quote, parser.HasChildren
}

func (admonitionParser) Continue(node ast.Node, reader text.Reader, _ parser.Context) parser.State {
	line, _ := reader.PeekLine()
	fence, isFenced := node.AttributeString("fence")
	if isFenced && fence == string(bytes.TrimSpace(line)) {
		reader.AdvanceToEOL()
		return parser.Close
	}
	if !isFenced && !util.IsBlank(line) {
		at, padding := util.IndentPosition(line, reader.LineOffset(), 4)
		if at < 0 {
			return parser.Close
		}
		reader.AdvanceAndSetPadding(at, padding)
	}
	return parser.Continue | parser.HasChildren
}

func (admonitionParser) Close(ast.Node, text.Reader, parser.Context) {}
func (admonitionParser) CanInterruptParagraph() bool                 { return true }
func (admonitionParser) CanAcceptIndentedLine() bool                 { return false }

// untitledKind is the kind of box that shows only its own title.
const untitledKind = "tab"

// panelTitle joins the kind of a box, an ASCII word such as "warning", and its title. Either can be empty.
func panelTitle(kind, title string) string {
	title = strings.Trim(directiveTitle.ReplaceAllString(title, "$1$2"), ` "[]|`)
	if kind == "" || kind == untitledKind || strings.EqualFold(kind, title) {
		return title
	}
	return strings.TrimSuffix(strings.ToUpper(kind[:1])+strings.ToLower(kind[1:])+": "+title, ": ")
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

// surplusCells keeps the cells that a row has beyond its table's headings, which the parser drops, as text in the last cell.
type surplusCells struct{ page *draft }

func (s surplusCells) Transform(document *ast.Document, reader text.Reader, _ parser.Context) {
	_ = ast.Walk(document, func(node ast.Node, entering bool) (ast.WalkStatus, error) { // The visitor never fails.
		if !entering && node.Kind() == tables.KindTableCell && node.NextSibling() == nil && node.Lines().Len() > 0 {
			rest, _, _ := bytes.Cut(reader.Source()[node.Lines().At(0).Stop:], []byte("\n"))
			if rest = bytes.TrimRight(rest, "| \t"); len(rest) > 0 {
				s.page.warn(tableSimplified)
				node.AppendChild(node, markup(html.EscapeString(string(rest))))
			}
		}
		return ast.WalkContinue, nil
	})
}
