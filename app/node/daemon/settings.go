package daemon

import (
	"fmt"
	"io"
	"os"
	"strings"

	"github.com/goccy/go-yaml"
	"github.com/goccy/go-yaml/ast"
	"golang.org/x/text/encoding/unicode"
	"golang.org/x/text/transform"

	"holdfast/backend/core/diskfile"
	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/format/budget"
)

// VariablePrefix begins the environment variables that set a node's flags. HOLDFAST_ alone would be ambiguous, because HOLDFAST_LANGUAGE
// and HOLDFAST_RECOVERY_KEY do not mean the flags of those names.
const VariablePrefix = "HOLDFAST_NODE_"

// textBytesMax limits a file with settings, an invitation or a passphrase.
const textBytesMax = 64 << 10

// Setting is the value of one flag.
type Setting struct {
	Name   string
	Values []string // several for a list, and none for a key without a value
	Source string   // the file and line, or the variable
}

// EnvironmentSettings returns the settings among NAME=VALUE pairs. An empty variable counts as unset.
func EnvironmentSettings(environment []string) (settings []Setting) {
	for _, pair := range environment {
		variable, value, _ := strings.Cut(pair, "=")
		if name, found := strings.CutPrefix(variable, VariablePrefix); found && value != "" {
			settings = append(settings, Setting{strings.ReplaceAll(strings.ToLower(name), "_", "-"), []string{value}, variable})
		}
	}
	return settings
}

// ReadText reads a small text file. It follows a byte order mark, because Windows PowerShell writes UTF-16.
func ReadText(path string) (string, error) {
	const op = "daemon.ReadText"
	var text []byte
	file, err := os.Open(path)
	if err == nil {
		defer file.Close()
		text, err = io.ReadAll(io.LimitReader(transform.NewReader(file, unicode.BOMOverride(transform.Nop)), textBytesMax+1))
	}
	if err != nil {
		return "", fault.Wrap(err, diskfile.Code(err), op, i18n.T(
			"daemon.unreadable", "The file {{.path}} cannot be read. Check its name and its permissions.", "path", path,
		))
	}
	if len(text) > textBytesMax {
		return "", fault.New(fault.Invalid, op, i18n.T(
			"daemon.tooLarge", "The file {{.path}} is larger than 64 KiB. Check that it is the right file.", "path", path,
		))
	}
	return string(text), nil
}

// ReadSettings reads a settings file: a YAML mapping from the names of flags to values or lists of values.
func ReadSettings(path string) ([]Setting, error) {
	text, err := ReadText(path)
	if err != nil {
		return nil, err
	}
	return parseSettings(path, text)
}

// parseSettings keeps values as they were typed, so that YAML does not turn a name such as 007 into a number.
func parseSettings(path, text string) (settings []Setting, err error) {
	source := func(line int) string { return fmt.Sprintf("%s:%d", path, line) }
	file, err := budget.ParseYAML(strings.ReplaceAll(text, "\r\n", "\n"))
	if located, is := err.(yaml.Error); is && located.GetToken() != nil {
		return nil, syntaxError(source(located.GetToken().Position.Line))
	}
	if err != nil || len(file.Docs) > 1 {
		return nil, syntaxError(path)
	}
	if len(file.Docs) == 0 || file.Docs[0].Body == nil {
		return nil, nil
	}
	mapping, is := file.Docs[0].Body.(*ast.MappingNode)
	if !is {
		return nil, syntaxError(source(file.Docs[0].Body.GetToken().Position.Line))
	}
	for _, entry := range mapping.Values {
		key := entry.Key.GetToken()
		values, ok := plainValues(entry.Value)
		if !ok || strings.ContainsAny(key.Value, " =:\n") {
			return nil, syntaxError(source(key.Position.Line))
		}
		settings = append(settings, Setting{key.Value, values, source(key.Position.Line)})
	}
	return settings, nil
}

// plainValues returns the texts of a scalar or of a list of scalars, and false for anything else.
func plainValues(node ast.Node) (values []string, ok bool) {
	items := []ast.Node{node}
	if list, is := node.(*ast.SequenceNode); is {
		items = list.Values
	}
	for _, item := range items {
		switch item := item.(type) {
		case *ast.NullNode:
		case *ast.StringNode, *ast.BoolNode, *ast.IntegerNode, *ast.FloatNode:
			values = append(values, item.GetToken().Value)
		case *ast.LiteralNode:
			values = append(values, strings.TrimSpace(item.Value.Value))
		default:
			return nil, false
		}
	}
	return values, true
}

// syntaxError leaves out the parser's message, which quotes nearby lines and could put an invitation into the journal.
func syntaxError(source string) error {
	return fault.New(fault.Invalid, "daemon.ReadSettings", i18n.T(
		"daemon.syntax", "{{.source}}: Write each setting once, as “name: value”. Put values with special characters in single quotes.",
		"source", source,
	))
}
