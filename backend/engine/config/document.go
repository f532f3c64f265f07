package config

import (
	"errors"
	"fmt"
	"regexp"
	"slices"
	"strings"

	"github.com/goccy/go-yaml"
	"github.com/goccy/go-yaml/ast"
	"github.com/goccy/go-yaml/token"

	"holdfast/backend/core/fault"
	"holdfast/backend/core/finding"
	"holdfast/backend/core/i18n"
	"holdfast/backend/format/budget"
)

// These limits keep a hostile file from making the parser slow.
const (
	maxDocumentBytes = 256 << 10
	maxLineBytes     = 2000 // in bytes; a long line could open many nested entries
	maxOpenBrackets  = 24   // brackets open at once
	maxDocumentDepth = 12   // deeper than any shape
)

// Position is a line and column in a file, both counted from 1.
type Position struct{ line, column int }

// Document is a parsed YAML file. It knows the position of every value and collects the file's problems and notices. Values are
// addressed by paths such as "states[2].key".
type Document struct {
	path         string
	text         string
	offset       int // the number of lines in the file before text
	positions    map[string]Position
	problems     []Problem
	notices      []Problem
	unreadable   bool     // it is not valid YAML
	invalidPaths []string // the paths that do not match the shape; later checks do not report them again
}

// readDocument parses a file, validates it against a shape and decodes it into target. offset is the number of lines in the file before
// content, and is added to reported line numbers. If parts do not match the shape, target receives the rest, so that later checks can
// report the other problems in the same run. If the file is not YAML, target is left alone.
func readDocument(path, content string, offset int, shape Shape, target any) *Document {
	content = quoteHours(content)
	d := &Document{path: path, text: content, offset: offset, positions: map[string]Position{}}
	root, ok := d.parse()
	if !ok {
		d.unreadable = true
		return d
	}
	w := shapeValidator{document: d}
	valid := w.validate(root, "", shape, 0)
	if len(d.problems) > 0 {
		if text, err := yaml.Marshal(valid); err == nil {
			_ = decode(string(text), target) // the problems have been reported already
		}
		return d
	}
	if err := decodeNode(root, target); err != nil {
		d.addYAMLError(err)
		d.unreadable = true
	}
	return d
}

var (
	listWithinBraces = regexp.MustCompile(`(?m)^.*\{.*\[\d\d:.*$`)
	hoursInList      = regexp.MustCompile(`([\[,] *)(\d\d:\d\d-\d\d:\d\d)\b`)
)

// quoteHours quotes time ranges such as the one in {windows: [08:00-12:00]}, which the parser would wrongly take for a mapping.
func quoteHours(content string) string {
	return listWithinBraces.ReplaceAllStringFunc(content, func(line string) string { return hoursInList.ReplaceAllString(line, `$1"$2"`) })
}

func decode(content string, target any) error { return budget.UnmarshalYAML([]byte(content), target) }

// decodeNode unmarshals parsed YAML into target. A panic in the third-party decoder is returned as an error.
func decodeNode(root ast.Node, target any) (err error) {
	defer recoverParser(&err)
	return yaml.NodeToValue(root, target)
}

// recoverParser turns a panic into an error. It must be deferred directly.
func recoverParser(err *error) {
	if r := recover(); r != nil {
		*err = fmt.Errorf("unreadable: %v", r)
	}
}

// parse returns the root of the file's single YAML document. Otherwise it reports a problem and returns false.
func (d *Document) parse() (ast.Node, bool) {
	if what, at := checkParserLimits(d.text); !what.IsZero() {
		d.AddProblemAt(at, what, nil)
		return nil, false
	}
	file, err := budget.ParseYAML(d.text)
	if err != nil {
		d.addYAMLError(err)
		return nil, false
	}
	if len(file.Docs) != 1 || file.Docs[0].Body == nil {
		d.AddProblemAt(
			Position{1, 1}, i18n.T("config.oneDocument", "The file must contain exactly one YAML document, which must not be empty."), nil,
		)
		return nil, false
	}
	return file.Docs[0].Body, true
}

// checkParserLimits returns a message and its position if the text would be expensive to parse or is indented with tabs.
func checkParserLimits(content string) (what i18n.Text, at Position) {
	if len(content) > maxDocumentBytes {
		return i18n.T("config.fileTooLarge", "The file is larger than {{.limit}} KiB.", "limit", maxDocumentBytes>>10), Position{1, 1}
	}
	nested := 0
	for i, line := range strings.Split(content, "\n") {
		if len(line) > maxLineBytes {
			return i18n.T("config.lineTooLong", "The line is longer than {{.limit}} bytes.", "limit", maxLineBytes), Position{i + 1, 1}
		}
		if strings.ContainsRune(line, '\t') && strings.TrimLeft(line, " \t") != strings.TrimLeft(line, " ") {
			return i18n.T("config.tabIndent", "The line is indented with a tab. Use spaces in YAML."), Position{i + 1, 1}
		}
		nested += strings.Count(line, "[") + strings.Count(line, "{") - strings.Count(line, "]") - strings.Count(line, "}")
		if nested > maxOpenBrackets || strings.Count(line, "- -") > maxDocumentDepth || strings.Count(line, "? ") > maxDocumentDepth {
			return i18n.T("config.nestedTooDeeply", "The file is nested too deeply."), Position{i + 1, 1}
		}
	}
	return i18n.Text{}, Position{}
}

// AddProblemAt reports a problem with a message at a position. allowed lists the values that would be valid there, if that is known.
func (d *Document) AddProblemAt(at Position, what i18n.Text, allowed []string) {
	d.problems = append(d.problems, Problem{
		File: d.path, Line: max(at.line, 1) + d.offset, Column: max(at.column, 1), What: what, Allowed: allowed,
	})
}

// AddNoticeAt reports that something at a position is ignored. A notice does not make the configuration invalid.
func (d *Document) AddNoticeAt(at Position, what i18n.Text, allowed []string) {
	d.notices = append(d.notices, Problem{
		File: d.path, Line: max(at.line, 1) + d.offset, Column: max(at.column, 1), What: what, Allowed: allowed,
	})
}

// markIgnored marks the problems so far for Schema.LoadPublished, provided that all are at paths that an earlier release did not know. It
// reports whether it marked any.
func (d *Document) markIgnored(wasUnknown func(path string) bool) bool {
	if len(d.problems) == 0 || slices.ContainsFunc(d.invalidPaths, func(path string) bool { return !wasUnknown(path) }) {
		return false
	}
	for i := range d.problems {
		d.problems[i].wasIgnored = true
	}
	return true
}

// addFindings reports the findings of a validation as problems or notices, each at the position of its path.
func (d *Document) addFindings(findings ...finding.Finding) {
	for _, f := range findings {
		if f.Notice {
			d.AddNoticeAt(d.Locate(f.Path), f.What, f.Allowed)
			continue
		}
		d.AddProblem(f.Path, f.What, f.Allowed)
	}
}

// AddProblem reports a problem at a path. It suppresses what may only follow from an earlier shape error: problems inside or around the
// invalid value, and unknown names while a key could not be read.
func (d *Document) AddProblem(path string, what i18n.Text, allowed []string) {
	for _, misread := range d.invalidPaths {
		if isWithin(path, misread) || isWithin(misread, path) {
			return
		}
	}
	if len(allowed) > 0 && d.hasInvalidKey() {
		return
	}
	d.AddProblemAt(d.Locate(path), what, allowed)
}

// HasProblems reports whether a problem has been found in the document so far.
func (d *Document) HasProblems() bool { return len(d.problems) > 0 }

// isWithin reports whether path equals parent or lies below it.
func isWithin(path, parent string) bool {
	rest, inside := strings.CutPrefix(path, parent)
	return inside && (rest == "" || parent == "" || rest[0] == '.' || rest[0] == '[')
}

// hasInvalidKey reports whether a YAML entry named "key", which identifies an item such as a role, failed validation. References to that
// item would then wrongly look unknown.
func (d *Document) hasInvalidKey() bool {
	return slices.ContainsFunc(d.invalidPaths, func(path string) bool { return strings.HasSuffix(path, ".key") })
}

// Locate returns the line and column of a YAML path such as "roles[2].may", or of its nearest ancestor that is in the file.
func (d *Document) Locate(path string) Position {
	for {
		if at, known := d.positions[path]; known {
			return at
		}
		cut := strings.LastIndexAny(path, ".[")
		if cut < 0 {
			return d.positions[""]
		}
		path = path[:cut]
	}
}

// addYAMLError reports an error of the YAML library.
func (d *Document) addYAMLError(err error) {
	if fault.Is(err, fault.Invalid) {
		d.AddProblemAt(Position{1, 1}, fault.MessageOf(err), nil)
		return
	}
	var detailed yaml.Error
	if !errors.As(err, &detailed) {
		d.AddProblemAt(Position{1, 1}, i18n.T("config.invalidYAML", "The file cannot be read as YAML."), nil)
		return
	}
	d.AddProblemAt(
		tokenPosition(detailed.GetToken()),
		i18n.T(
			"config.invalidYAMLDetail",
			"The file cannot be read as YAML. Check the indentation, colons and brackets. Technical detail: {{.detail}}", "detail",
			firstLineAsSentence(detailed.GetMessage()),
		),
		nil,
	)
}

// firstLineAsSentence returns the first line of a message, ending in a full stop.
func firstLineAsSentence(message string) string {
	first, _, _ := strings.Cut(message, "\n")
	return strings.TrimSuffix(first, ".") + "."
}

// tokenPosition returns the position of a YAML token, or the start of the file if it has none.
func tokenPosition(t *token.Token) Position {
	if t == nil || t.Position == nil {
		return Position{1, 1}
	}
	return Position{t.Position.Line, t.Position.Column}
}

// AddError reports an error as a problem at a path. It does nothing if err is nil.
func (d *Document) AddError(path string, err error) {
	if err != nil {
		d.AddProblem(path, fault.MessageOf(err), nil)
	}
}

// CheckUniqueKeys reports duplicate keys in the list at path.
func (d *Document) CheckUniqueKeys(path string, keys []string) {
	for i, key := range keys {
		if slices.Contains(keys[:i], key) {
			d.AddProblem(fmt.Sprintf("%s[%d].key", path, i), i18n.T("config.duplicate", "“{{.name}}” is defined twice.", "name", key), nil)
		}
	}
}

// CheckAllAllowed reports whether all entries of the list at path are allowed. For each other one it adds a problem to the document, worded
// by unknown.
func (d *Document) CheckAllAllowed(path string, entries, allowed []string, unknown UnknownMessage) bool {
	all := true
	for i, entry := range entries {
		all = d.CheckAllowed(fmt.Sprintf("%s[%d]", path, i), entry, allowed, unknown) && all
	}
	return all
}

// DropUnknown returns the known entries of the list at path, and adds a notice for each of the others.
func (d *Document) DropUnknown(path string, entries, known []string, unknown UnknownMessage) []string {
	var kept []string
	for i, entry := range entries {
		if slices.Contains(known, entry) {
			kept = append(kept, entry)
			continue
		}
		d.AddNoticeAt(
			d.Locate(fmt.Sprintf("%s[%d]", path, i)), i18n.T("config.ignored", "{{.problem}} It is ignored.", "problem", unknown(entry)),
			known,
		)
	}
	return kept
}

// CheckAllowed reports whether a value is allowed, and adds a problem at path if not. unknown words the problem.
func (d *Document) CheckAllowed(path, entry string, allowed []string, unknown UnknownMessage) bool {
	if slices.Contains(allowed, entry) {
		return true
	}
	d.AddProblem(path, unknown(entry), allowed)
	return false
}
