package markdown

import (
	"bytes"
	"time"

	"github.com/yuin/goldmark/ast"
	"github.com/yuin/goldmark/parser"
	"github.com/yuin/goldmark/text"
	"github.com/yuin/goldmark/util"

	"holdfast/backend/format/budget"
)

// The steps that goldmark takes for one piece of work, roughly.
const (
	stepsPerLevel     = 200 // to continue one open block on one line, and to indent that line in plain text
	stepsPerDelimiter = 4   // to pass one earlier delimiter in the search for an opening one
	stepsPerCodeByte  = 16  // for one byte in the search for the end of a code span
	stepsPerMatch     = 64  // for one byte in a regular expression
)

// exceeded is the panic that ends a parse. goldmark has no other way to stop.
type exceeded struct{ error }

// meter is the context of one parse. It is charged before goldmark does anything whose cost is not in proportion to the text.
type meter struct {
	parser.Context
	elements, repeated, steps *budget.Allowance
	deadline                  time.Time

	lines, deepest int      // of the whole text
	escapedBars    int      // in all tables
	paragraphLines int      // of the paragraph whose link definitions are being read
	block          ast.Node // whose inline content is being read
	delimiters     int      // in that block so far
	charges        int
}

func newMeter(source []byte) *meter {
	return &meter{
		Context: parser.NewContext(), deadline: time.Now().Add(budget.Time(len(source))), lines: bytes.Count(source, []byte("\n")),
		elements: budget.Elements(len(source)), repeated: budget.Repeated(len(source)), steps: budget.Steps(len(source)),
	}
}

func spend(allowance *budget.Allowance, cost int) {
	if err := allowance.Spend(cost); err != nil {
		panic(exceeded{err})
	}
}

func (m *meter) work(steps int) {
	const chargesPerClockReading = 64
	if m.charges++; m.charges%chargesPerClockReading == 0 && time.Now().After(m.deadline) {
		steps = m.steps.Limit() + 1
	}
	spend(m.steps, steps)
}

// SetOpenedBlocks counts blocks and their nesting.
func (m *meter) SetOpenedBlocks(blocks []parser.Block) {
	if len(blocks) > budget.NestingMax {
		panic(exceeded{budget.ErrNesting})
	}
	if len(blocks) > len(m.OpenedBlocks()) {
		spend(m.elements, 1)
	}
	m.work(max(len(blocks)-m.deepest, 0) * m.lines * stepsPerLevel)
	m.deepest = max(m.deepest, len(blocks))
	m.Context.SetOpenedBlocks(blocks)
}

// AddReference counts the search for a definition among the lines of its paragraph.
func (m *meter) AddReference(definition parser.Reference) {
	m.work(m.paragraphLines * stepsPerDelimiter)
	m.Context.AddReference(definition)
}

// Reference counts the address and title that each use of a definition repeats.
func (m *meter) Reference(label string) (parser.Reference, bool) {
	definition, found := m.Context.Reference(label)
	if found {
		spend(m.repeated, len(definition.Destination())+len(definition.Title()))
	}
	return definition, found
}

// paragraphMeter counts the cells of a paragraph that is about to become a table. Short rows are filled up to the width of the header.
type paragraphMeter struct{}

func (paragraphMeter) Transform(paragraph *ast.Paragraph, reader text.Reader, context parser.Context) {
	m, lines, columns := context.(*meter), paragraph.Lines(), 0
	m.paragraphLines = lines.Len()
	for at := 1; at < lines.Len(); at++ {
		segment := lines.At(at)
		line := segment.Value(reader.Source())
		if columns > 0 {
			bars := bytes.Count(line, []byte(`\|`))
			m.escapedBars += bars
			m.work(bars * m.escapedBars * stepsPerDelimiter) // Each is compared with all others.
		}
		if len(bytes.Trim(line, "|:- \t\r\n\v\f")) == 0 && bytes.ContainsRune(line, '-') {
			columns = max(columns, bytes.Count(bytes.Trim(line, "| \t\r\n"), []byte("|"))+1)
		}
		spend(m.elements, columns)
	}
}

// inlineMeter counts how far the parsers of a sign may search, and parses nothing itself.
type inlineMeter struct{}

func (inlineMeter) Trigger() []byte { return []byte("*_~[]`<(") }

func (inlineMeter) Parse(parent ast.Node, block text.Reader, context parser.Context) ast.Node {
	m := context.(*meter)
	if m.block != parent {
		m.block, m.delimiters = parent, 0
	}
	line, segment := block.PeekLine()
	lines := parent.Lines()
	rest := block.Source()[segment.Start:max(segment.Start, lines.At(lines.Len()-1).Stop)]
	word, _, _ := bytes.Cut(line, []byte(" "))
	steps := len(word) // An email address or a link's address may begin here.
	switch sign := line[0]; sign {
	case '*', '_', '~':
		if sign == '_' && len(line) > 1 && util.IsAlphaNumeric(line[1]) && segment.Start > 0 &&
			util.IsAlphaNumeric(block.Source()[segment.Start-1]) {
			break // Within a word, it is no delimiter.
		}
		spend(m.elements, runLength(line)/2)
		m.delimiters++
		steps += m.delimiters * stepsPerDelimiter
	case '[':
		spend(m.elements, 1)
	case ']':
		if steps += lines.Len() + m.delimiters; bytes.HasPrefix(line, []byte("](")) {
			steps += len(line) + len(word)*stepsPerDelimiter // An address in angle brackets may have spaces.
		}
	case '`':
		steps += codeSpanLength(rest) * stepsPerCodeByte
	case '<':
		if bytes.HasPrefix(line, []byte("<!")) || bytes.HasPrefix(line, []byte("<?")) {
			steps += len(rest)
		}
	}
	m.work(steps)
	return nil
}

// runLength returns how often a text repeats its first byte.
func runLength(text []byte) (length int) {
	for length < len(text) && text[length] == text[0] {
		length++
	}
	return length
}

// codeSpanLength returns the length of the code span with which a text begins, or that of the text if the span is not closed.
func codeSpanLength(text []byte) int {
	opening := runLength(text)
	for at := opening; ; {
		gap := bytes.IndexByte(text[at:], '`')
		if gap < 0 {
			return len(text)
		}
		closing := runLength(text[at+gap:])
		if at += gap + closing; closing == opening {
			return at
		}
	}
}

// nestingMeter bounds the nesting of the finished tree, in which emphasis and pictures can nest too, because its writers recurse.
type nestingMeter struct{}

func (nestingMeter) Transform(document *ast.Document, _ text.Reader, _ parser.Context) {
	if isDeeperThan(document, budget.NestingMax) {
		panic(exceeded{budget.ErrNesting})
	}
}

func isDeeperThan(node ast.Node, levels int) bool {
	for inner := node.FirstChild(); inner != nil; inner = inner.NextSibling() {
		if levels == 0 || isDeeperThan(inner, levels-1) {
			return true
		}
	}
	return false
}
