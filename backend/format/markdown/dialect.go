package markdown

import (
	"bytes"
	"io"

	"github.com/yuin/goldmark"
	"github.com/yuin/goldmark/ast"
	"github.com/yuin/goldmark/parser"
	"github.com/yuin/goldmark/text"
	"github.com/yuin/goldmark/util"
)

// Dialect parses Markdown within the budget, and is the only way to parse it. It is safe for concurrent use.
type Dialect struct{ markdown goldmark.Markdown }

// The dialects for reading a syntax tree.
var (
	CommonMark    = NewDialect()
	FileDialect   = NewDialect(GitHubFlavour())
	RecordDialect = NewDialect(AsTyped(), GitHubFlavour())
)

// NewDialect returns CommonMark with the options.
func NewDialect(options ...goldmark.Option) Dialect {
	const beforeAll = -1
	markdown := goldmark.New(options...)
	markdown.Parser().AddOptions(
		parser.WithParagraphTransformers(util.Prioritized(paragraphMeter{}, beforeAll)),
		parser.WithInlineParsers(util.Prioritized(inlineMeter{}, beforeAll)),
		parser.WithASTTransformers(util.Prioritized(nestingMeter{}, beforeAll)),
	)
	return Dialect{markdown}
}

// Parse returns the syntax tree of a text. A text beyond the budget becomes one code block, so that it is shown whole and plainly.
func (d Dialect) Parse(source []byte) ast.Node {
	root, err := d.parse(source)
	if err != nil {
		code := ast.NewCodeBlock()
		code.Lines().Append(text.NewSegment(0, len(source)))
		root = ast.NewDocument()
		root.AppendChild(root, code)
	}
	return root
}

// Convert writes a text as HTML that is not sanitised. For a text beyond the budget, it returns a fault that names the limit.
func (d Dialect) Convert(source []byte, to io.Writer) error {
	root, err := d.parse(source)
	if err != nil {
		return err
	}
	return d.markdown.Renderer().Render(to, source, root)
}

func (d Dialect) parse(source []byte) (root ast.Node, err error) {
	defer func() {
		switch cause := recover().(type) {
		case nil:
		case exceeded:
			root, err = nil, cause.error
		default:
			panic(cause)
		}
	}()
	m := newMeter(source)
	footnotes := bytes.Count(source, []byte("[^"))
	m.work(footnotes * footnotes) // Each is looked up in a list of all.
	return d.markdown.Parser().Parse(text.NewReader(source), parser.WithContext(m)), nil
}
