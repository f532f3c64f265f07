package document

import (
	"bytes"
	"regexp"
	"strings"

	"github.com/yuin/goldmark/ast"
	"github.com/yuin/goldmark/parser"
	"github.com/yuin/goldmark/text"
)

// literalSigns keeps the backslashes, asterisks and underscores of a path, pattern or command that its author has not marked as code.
// Markdown would take them for escapes and emphasis, and the reader would copy another command.
type literalSigns struct{}

func (literalSigns) Trigger() []byte { return []byte(`\*_`) }

func (literalSigns) Parse(_ ast.Node, block text.Reader, _ parser.Context) ast.Node {
	const reach = 300 // in bytes; it keeps the work for a long line linear
	rest, at := block.PeekLine()
	before := block.Source()[max(at.Start-reach, 0):at.Start]
	before = before[bytes.LastIndexByte(before, '\n')+1:]
	size := literalSize(string(before), strings.TrimSpace(string(rest[:min(len(rest), reach)])))
	if size == 0 {
		return nil
	}
	block.Advance(size)
	signs := ast.NewString(rest[:size])
	signs.SetRaw(true)
	return signs
}

var (
	// windowsPath matches a word whose author does not double backslashes.
	windowsPath = regexp.MustCompile(`[\w:%$]\\[\pL\d]|^\W*[A-Z]:\\[^\\]`)
	// innerName matches a name such as __init__ within a path, or before an extension or a call.
	innerName = regexp.MustCompile(`^[/\\.]\x00(__\w+?__)|\x00(__\w+?__)(?:\.[a-z]|[/\\(])`)
	// wildcard matches an asterisk within a path, before an extension or between two letters or digits.
	wildcard = regexp.MustCompile(`[/\\]\x00\*[./\\]\w|(^|[ "'=(])\x00\*\.[a-z]|[a-zA-Z\d]\x00\*[a-zA-Z\d]`)
	// stressedWord matches a word that is emphasised as a whole.
	stressedWord = regexp.MustCompile(`^[("']?\*[^*]*[^*.]\*[)"',.:;]*$`)
)

// literalSize returns how many bytes at the start of the rest of a line are text, or 0 to leave them to Markdown.
func literalSize(before, rest string) int {
	start, end := before[strings.LastIndexAny(before, " \t")+1:], strings.Fields(rest)[0]
	word, around := start+end, start[max(len(start)-1, 0):]+"\x00"+end
	isInCommand := func() bool { return isCodeLine((before + rest)[len(textStart.FindString(before)):]) }
	switch {
	case len(end) < 2 || strings.HasSuffix(start, end[:1]):
	case end[0] == '\\': // Exporters escape underscores, brackets and bars even in paths.
		if strings.Contains(`.$%{*"@`, end[1:2]) && windowsPath.MatchString(word) || strings.Contains(`./;`, end[1:2]) && isInCommand() {
			return 1
		}
	case end[0] == '_':
		if found := innerName.FindStringSubmatch(around); found != nil {
			return len(found[1] + found[2])
		}
	case end[1] != '*' && !stressedWord.MatchString(word) && (wildcard.MatchString(around) || start != "" && isInCommand()):
		return 1
	}
	return 0
}
