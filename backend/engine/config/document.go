package config

import (
	"errors"
	"fmt"
	"regexp"
	"slices"
	"strings"

	"github.com/goccy/go-yaml"
	"github.com/goccy/go-yaml/ast"
	"github.com/goccy/go-yaml/parser"
	"github.com/goccy/go-yaml/token"

	"holdfast/backend/core/fault"
	"holdfast/backend/core/finding"
)

// Bounds that keep a hostile file from costing the parser more than a moment.
const (
	documentBytesMax  = 256 << 10
	documentLineMax   = 2000 // bytes; each may open nested entries
	documentNestedMax = 24   // brackets open at once
	documentDepthMax  = 12   // levels that the shapes never reach
)

// Position is a position in a file, counted from 1.
type Position struct{ line, column int }

// Document is one file of YAML that was read, with the place of everything in it.
type Document struct {
	path       string
	text       string
	offset     int // lines of the file before text
	places     map[string]Position
	problems   []Mistake
	notices    []Mistake
	unreadable bool     // it is no YAML
	misread    []string // paths of what does not fit the file's shape; the rules do not judge these again
}

// readDocument parses a file, holds it against a shape and decodes it into target. Of a document with problems target gets what fits, in its place, so that the
// rules find the other mistakes at once; of one that is no YAML it gets nothing.
func readDocument(path, content string, offset int, shape Shape, target any) *Document {
	content = quoteHours(content)
	d := &Document{path: path, text: content, offset: offset, places: map[string]Position{}}
	root, ok := d.parse()
	if !ok {
		d.unreadable = true
		return d
	}
	w := walker{document: d}
	fits := w.value(root, "", shape, 0)
	if len(d.problems) > 0 {
		if text, err := yaml.Marshal(fits); err == nil {
			_ = decode(string(text), target) // what is wrong with it is told already
		}
		return d
	}
	if err := decode(content, target); err != nil {
		d.refuse(err)
		d.unreadable = true
	}
	return d
}

var (
	listWithinBraces = regexp.MustCompile(`(?m)^.*\{.*\[\d\d:.*$`)
	hoursInList      = regexp.MustCompile(`([\[,] *)(\d\d:\d\d-\d\d:\d\d)\b`)
)

// quoteHours puts quotation marks around hours such as those in {windows: [08:00-12:00]}: the parser takes them for a mapping there, though YAML does not.
func quoteHours(content string) string {
	return listWithinBraces.ReplaceAllStringFunc(content, func(line string) string { return hoursInList.ReplaceAllString(line, `$1"$2"`) })
}

// decode fills target. The parser is not ours, so a panic on odd input counts as unreadable input.
func decode(content string, target any) (err error) {
	defer func() {
		if r := recover(); r != nil {
			err = fmt.Errorf("unreadable: %v", r)
		}
	}()
	return yaml.UnmarshalWithOptions([]byte(content), target)
}

func parseFile(content string) (file *ast.File, err error) {
	defer func() {
		if r := recover(); r != nil {
			file, err = nil, fmt.Errorf("unreadable: %v", r)
		}
	}()
	return parser.ParseBytes([]byte(content), 0)
}

// parse gives the root of the one YAML document in the file.
func (d *Document) parse() (ast.Node, bool) {
	if what, at := tooMuch(d.text); what != "" {
		d.AddProblemAt(at, what, nil)
		return nil, false
	}
	file, err := parseFile(d.text)
	if err != nil {
		d.refuse(err)
		return nil, false
	}
	if len(file.Docs) != 1 || file.Docs[0].Body == nil {
		d.AddProblemAt(Position{1, 1}, "The file must hold one YAML document that is not empty.", nil)
		return nil, false
	}
	return file.Docs[0].Body, true
}

// tooMuch looks for text that is made to be dear to parse.
func tooMuch(content string) (what string, at Position) {
	if len(content) > documentBytesMax {
		return fmt.Sprintf("The file is larger than %d KiB.", documentBytesMax>>10), Position{1, 1}
	}
	nested := 0
	for i, line := range strings.Split(content, "\n") {
		if len(line) > documentLineMax {
			return fmt.Sprintf("The line is longer than %d bytes.", documentLineMax), Position{i + 1, 1}
		}
		if strings.ContainsRune(line, '\t') && strings.TrimLeft(line, " \t") != strings.TrimLeft(line, " ") {
			return "The line is indented with a tab; YAML wants spaces.", Position{i + 1, 1}
		}
		nested += strings.Count(line, "[") + strings.Count(line, "{") - strings.Count(line, "]") - strings.Count(line, "}")
		if nested > documentNestedMax || strings.Count(line, "- -") > documentDepthMax || strings.Count(line, "? ") > documentDepthMax {
			return "The file nests too deeply.", Position{i + 1, 1}
		}
	}
	return "", Position{}
}

// AddProblemAt notes a problem at a place of the text.
func (d *Document) AddProblemAt(at Position, what string, allowed []string) {
	d.problems = append(d.problems, Mistake{File: d.path, Line: max(at.line, 1) + d.offset, Column: max(at.column, 1), What: what, Allowed: allowed})
}

// AddNoticeAt notes something at a place of the text that is passed over.
func (d *Document) AddNoticeAt(at Position, what string, allowed []string) {
	d.notices = append(d.notices, Mistake{File: d.path, Line: max(at.line, 1) + d.offset, Column: max(at.column, 1), What: what, Allowed: allowed})
}

// note adds findings of the rules, each at the place that its path leads to or at the nearest place above.
func (d *Document) note(findings ...finding.Finding) {
	for _, f := range findings {
		if f.Notice {
			d.AddNoticeAt(d.Locate(f.Path), f.What, f.Allowed)
			continue
		}
		d.AddProblem(f.Path, f.What, f.Allowed)
	}
}

// AddProblem notes what a rule finds, at the place that a path leads to. What may only follow from something that was not read there is left until that is mended:
// what holds it, what lies in it, and names that nothing has where a key was not read.
func (d *Document) AddProblem(path, what string, allowed []string) {
	for _, misread := range d.misread {
		if within(path, misread) || within(misread, path) {
			return
		}
	}
	if len(allowed) > 0 && d.keyless() {
		return
	}
	d.AddProblemAt(d.Locate(path), what, allowed)
}

// HasProblems reports whether a problem has been found in the document so far.
func (d *Document) HasProblems() bool { return len(d.problems) > 0 }

// within reports whether a path leads to a place or into it.
func within(path, place string) bool {
	rest, inside := strings.CutPrefix(path, place)
	return inside && (rest == "" || place == "" || rest[0] == '.' || rest[0] == '[')
}

// keyless reports whether one of the names that others refer to was not read.
func (d *Document) keyless() bool {
	return slices.ContainsFunc(d.misread, func(path string) bool { return strings.HasSuffix(path, ".key") })
}

func (d *Document) Locate(path string) Position {
	for {
		if at, known := d.places[path]; known {
			return at
		}
		cut := strings.LastIndexAny(path, ".[")
		if cut < 0 {
			return d.places[""]
		}
		path = path[:cut]
	}
}

// refuse notes an error of the YAML library.
func (d *Document) refuse(err error) {
	var detailed yaml.Error
	if !errors.As(err, &detailed) {
		d.AddProblemAt(Position{1, 1}, "The file cannot be read as YAML.", nil)
		return
	}
	d.AddProblemAt(placeOf(detailed.GetToken()), "The file cannot be read as YAML: "+sentence(detailed.GetMessage()), nil)
}

func sentence(message string) string {
	first, _, _ := strings.Cut(message, "\n")
	return strings.TrimSuffix(first, ".") + "."
}

func placeOf(t *token.Token) Position {
	if t == nil || t.Position == nil {
		return Position{1, 1}
	}
	return Position{t.Position.Line, t.Position.Column}
}

// AddError notes an error of the rules that has no place of its own.
func (d *Document) AddError(path string, err error) {
	if err != nil {
		d.AddProblem(path, fault.SentenceOf(err), nil)
	}
}

// CheckUniqueKeys notes keys that stand twice in the list at path.
func (d *Document) CheckUniqueKeys(path string, keys []string) {
	for i, key := range keys {
		if slices.Contains(keys[:i], key) {
			d.AddProblem(fmt.Sprintf("%s[%d].key", path, i), fmt.Sprintf("%q is given twice.", key), nil)
		}
	}
}

// CheckAllAllowed notes entries of the list at path that are none of the allowed, and reports whether there were none; what says what they should be.
func (d *Document) CheckAllAllowed(path string, entries, allowed []string, what string) bool {
	all := true
	for i, entry := range entries {
		all = d.CheckAllowed(fmt.Sprintf("%s[%d]", path, i), entry, allowed, what) && all
	}
	return all
}

// DropUnknown gives the entries of the list at path that are among the known ones, and notes the others as passed over.
func (d *Document) DropUnknown(path string, entries, known []string, what string) []string {
	var kept []string
	for i, entry := range entries {
		if slices.Contains(known, entry) {
			kept = append(kept, entry)
			continue
		}
		d.AddNoticeAt(d.Locate(fmt.Sprintf("%s[%d]", path, i)), fmt.Sprintf("There is no %s %q; it is passed over.", what, entry), known)
	}
	return kept
}

// CheckAllowed notes a value at path that is none of the allowed.
func (d *Document) CheckAllowed(path, entry string, allowed []string, what string) bool {
	if slices.Contains(allowed, entry) {
		return true
	}
	d.AddProblem(path, fmt.Sprintf("There is no %s %q.", what, entry), allowed)
	return false
}
