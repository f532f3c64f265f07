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

// place is a position in a file, counted from 1.
type place struct{ line, column int }

// document is one file of YAML that was read, with the place of everything in it.
type document struct {
	path       string
	text       string
	offset     int // lines of the file before text
	places     map[string]place
	problems   []Mistake
	notices    []Mistake
	unreadable bool     // it is no YAML
	misread    []string // paths of what does not fit the file's shape; the rules do not judge these again
}

// readDocument parses a file, holds it against a shape and decodes it into target. Of a document with problems target gets what fits, in its place, so that the
// rules find the other mistakes at once; of one that is no YAML it gets nothing.
func readDocument(path, content string, offset int, shape Shape, target any) *document {
	content = quoteHours(content)
	d := &document{path: path, text: content, offset: offset, places: map[string]place{}}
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
func (d *document) parse() (ast.Node, bool) {
	if what, at := tooMuch(d.text); what != "" {
		d.add(at, what, nil)
		return nil, false
	}
	file, err := parseFile(d.text)
	if err != nil {
		d.refuse(err)
		return nil, false
	}
	if len(file.Docs) != 1 || file.Docs[0].Body == nil {
		d.add(place{1, 1}, "The file must hold one YAML document that is not empty.", nil)
		return nil, false
	}
	return file.Docs[0].Body, true
}

// tooMuch looks for text that is made to be dear to parse.
func tooMuch(content string) (what string, at place) {
	if len(content) > documentBytesMax {
		return fmt.Sprintf("The file is larger than %d KiB.", documentBytesMax>>10), place{1, 1}
	}
	nested := 0
	for i, line := range strings.Split(content, "\n") {
		if len(line) > documentLineMax {
			return fmt.Sprintf("The line is longer than %d bytes.", documentLineMax), place{i + 1, 1}
		}
		if strings.ContainsRune(line, '\t') && strings.TrimLeft(line, " \t") != strings.TrimLeft(line, " ") {
			return "The line is indented with a tab; YAML wants spaces.", place{i + 1, 1}
		}
		nested += strings.Count(line, "[") + strings.Count(line, "{") - strings.Count(line, "]") - strings.Count(line, "}")
		if nested > documentNestedMax || strings.Count(line, "- -") > documentDepthMax || strings.Count(line, "? ") > documentDepthMax {
			return "The file nests too deeply.", place{i + 1, 1}
		}
	}
	return "", place{}
}

// add notes a problem at a place of the text.
func (d *document) add(at place, what string, allowed []string) {
	d.problems = append(d.problems, Mistake{File: d.path, Line: max(at.line, 1) + d.offset, Column: max(at.column, 1), What: what, Allowed: allowed})
}

// notice notes something at a place of the text that is passed over.
func (d *document) notice(at place, what string, allowed []string) {
	d.notices = append(d.notices, Mistake{File: d.path, Line: max(at.line, 1) + d.offset, Column: max(at.column, 1), What: what, Allowed: allowed})
}

// note adds findings of the rules, each at the place that its path leads to or at the nearest place above.
func (d *document) note(findings ...finding.Finding) {
	for _, f := range findings {
		if f.Notice {
			d.notice(d.find(f.Path), f.What, f.Allowed)
			continue
		}
		d.wrong(f.Path, f.What, f.Allowed)
	}
}

// wrong notes what a rule finds, at the place that a path leads to. What may only follow from something that was not read there is left until that is mended:
// what holds it, what lies in it, and names that nothing has where a key was not read.
func (d *document) wrong(path, what string, allowed []string) {
	for _, misread := range d.misread {
		if within(path, misread) || within(misread, path) {
			return
		}
	}
	if len(allowed) > 0 && d.keyless() {
		return
	}
	d.add(d.find(path), what, allowed)
}

// within reports whether a path leads to a place or into it.
func within(path, place string) bool {
	rest, inside := strings.CutPrefix(path, place)
	return inside && (rest == "" || place == "" || rest[0] == '.' || rest[0] == '[')
}

// keyless reports whether one of the names that others refer to was not read.
func (d *document) keyless() bool {
	return slices.ContainsFunc(d.misread, func(path string) bool { return strings.HasSuffix(path, ".key") })
}

func (d *document) find(path string) place {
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
func (d *document) refuse(err error) {
	var detailed yaml.Error
	if !errors.As(err, &detailed) {
		d.add(place{1, 1}, "The file cannot be read as YAML.", nil)
		return
	}
	d.add(placeOf(detailed.GetToken()), "The file cannot be read as YAML: "+sentence(detailed.GetMessage()), nil)
}

func sentence(message string) string {
	first, _, _ := strings.Cut(message, "\n")
	return strings.TrimSuffix(first, ".") + "."
}

func placeOf(t *token.Token) place {
	if t == nil || t.Position == nil {
		return place{1, 1}
	}
	return place{t.Position.Line, t.Position.Column}
}

// fail notes an error of the rules that has no place of its own.
func (d *document) fail(path string, err error) {
	if err != nil {
		d.wrong(path, fault.SentenceOf(err), nil)
	}
}

// unique notes keys that stand twice in the list at path.
func (d *document) unique(path string, keys []string) {
	for i, key := range keys {
		if slices.Contains(keys[:i], key) {
			d.wrong(fmt.Sprintf("%s[%d].key", path, i), fmt.Sprintf("%q is given twice.", key), nil)
		}
	}
}

// known notes entries of the list at path that are none of the allowed, and reports whether there were none; what says what they should be.
func (d *document) known(path string, entries, allowed []string, what string) bool {
	all := true
	for i, entry := range entries {
		all = d.one(fmt.Sprintf("%s[%d]", path, i), entry, allowed, what) && all
	}
	return all
}

// passUnknown gives the entries of the list at path that are among the known ones, and notes the others as passed over.
func (d *document) passUnknown(path string, entries, known []string, what string) []string {
	var kept []string
	for i, entry := range entries {
		if slices.Contains(known, entry) {
			kept = append(kept, entry)
			continue
		}
		d.notice(d.find(fmt.Sprintf("%s[%d]", path, i)), fmt.Sprintf("There is no %s %q; it is passed over.", what, entry), known)
	}
	return kept
}

// one notes a value at path that is none of the allowed.
func (d *document) one(path, entry string, allowed []string, what string) bool {
	if slices.Contains(allowed, entry) {
		return true
	}
	d.wrong(path, fmt.Sprintf("There is no %s %q.", what, entry), allowed)
	return false
}
