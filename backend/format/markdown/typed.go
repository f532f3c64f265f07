package markdown

import (
	"regexp"
	"slices"

	"github.com/yuin/goldmark"
	"github.com/yuin/goldmark/ast"
	"github.com/yuin/goldmark/parser"
	"github.com/yuin/goldmark/text"
	"github.com/yuin/goldmark/util"
)

// AsTyped makes goldmark keep two things that are common in IT tickets and that Markdown would change: words in angle brackets, such as
// <Enter> or a line of XML, and the two backslashes that begin a network path.
func AsTyped() goldmark.Option {
	isHTML := func(p util.PrioritizedValue) bool {
		return p.Value == any(parser.NewHTMLBlockParser()) || p.Value == any(parser.NewRawHTMLParser())
	}
	return goldmark.WithParser(parser.NewParser(
		parser.WithBlockParsers(slices.DeleteFunc(parser.DefaultBlockParsers(), isHTML)...),
		parser.WithInlineParsers(slices.DeleteFunc(parser.DefaultInlineParsers(), isHTML)...),
		parser.WithInlineParsers(util.Prioritized(networkPathParser{}, 0)),
		parser.WithParagraphTransformers(parser.DefaultParagraphTransformers()...),
	))
}

// networkPath matches the start of \\server\share, which Escape never writes.
var networkPath = regexp.MustCompile(`^\\\\[\pL\d]`)

// networkPathParser reads the first two backslashes of a network path as text, and not as an escaped backslash.
type networkPathParser struct{}

func (networkPathParser) Trigger() []byte { return []byte{'\\'} }

func (networkPathParser) Parse(_ ast.Node, block text.Reader, _ parser.Context) ast.Node {
	if line, _ := block.PeekLine(); block.PrecendingCharacter() == '\\' || !networkPath.Match(line) {
		return nil
	}
	block.Advance(2)
	backslashes := ast.NewString([]byte(`\\`))
	backslashes.SetRaw(true)
	return backslashes
}
