package config

import (
	"fmt"
	"slices"
	"strings"

	"github.com/goccy/go-yaml/ast"

	"holdfast/backend/core/i18n"
)

// shapeValidator checks a parsed file against a shape and records the position of every value.
type shapeValidator struct {
	document *Document
}

// reject reports that the value at a path does not match its shape. It returns nil, which stands for the missing value.
func (s *shapeValidator) reject(n ast.Node, path string, shape Shape, what i18n.Text) any {
	s.document.AddProblemAt(startOf(n), what, shape.Choices)
	s.markInvalid(path, shape)
	return nil
}

// markInvalid records that the value at a YAML path is invalid, so that follow-up problems are not reported. If its shape has a "key" entry
// by which other values refer to it, that entry is recorded as invalid too.
func (s *shapeValidator) markInvalid(path string, shape Shape) {
	s.document.invalidPaths = append(s.document.invalidPaths, path)
	if shape.definesKeys() {
		s.document.invalidPaths = append(s.document.invalidPaths, path+".key")
	}
}

// startOf returns where a node starts. For a mapping that is its first key, not its first colon.
func startOf(n ast.Node) Position {
	switch v := n.(type) {
	case *ast.MappingNode:
		if !v.IsFlowStyle && len(v.Values) > 0 {
			return tokenPosition(v.Values[0].Key.GetToken())
		}
	case *ast.MappingValueNode:
		return tokenPosition(v.Key.GetToken())
	}
	return tokenPosition(n.GetToken())
}

// validate checks the node at a path against its shape and returns its valid parts, or nil if there are none. It records the node's
// position and any problems in the document.
func (s *shapeValidator) validate(n ast.Node, path string, shape Shape, depth int) any {
	s.document.positions[path] = startOf(n)
	if depth > maxDocumentDepth {
		return s.reject(n, path, Shape{}, i18n.T("config.nestedTooDeeply", "The file is nested too deeply."))
	}
	switch n.(type) {
	case *ast.AnchorNode, *ast.AliasNode, *ast.TagNode, *ast.MergeKeyNode:
		return s.reject(
			n, path, Shape{},
			i18n.T("config.anchorsUnsupported", "YAML anchors, aliases and tags are not supported. Write the value out in full."),
		)
	case *ast.NullNode:
		return s.reject(n, path, shape, i18n.Join(" ", emptyMessage(path), expectedMessage(path, shape)))
	}
	switch shape.Type {
	case ShapeObject, ShapeMap:
		return s.validateMapping(n, path, shape, depth)
	case ShapeList:
		return s.validateList(n, path, shape, depth)
	default:
		return s.validateScalar(n, path, shape)
	}
}

// lastName returns the last dot-separated part of a YAML path, such as "may" for "roles[2].may", for use in error messages.
func lastName(path string) string { return path[strings.LastIndexByte(path, '.')+1:] }

// emptyMessage says that the value at a path is empty.
func emptyMessage(path string) i18n.Text {
	if path == "" {
		return i18n.T("config.fileEmpty", "The file is empty.")
	}
	return i18n.T("config.valueEmpty", "“{{.name}}” is empty.", "name", lastName(path))
}

// expectedMessage says which values the shape at a path accepts. The top level of a file is always a mapping.
func expectedMessage(path string, shape Shape) i18n.Text {
	if path == "" {
		return i18n.T("config.fileExpectsMapping", "The file must have entries of the form “name: value”.")
	}
	name := lastName(path)
	switch shape.Type {
	case ShapeObject, ShapeMap:
		return i18n.T("config.expectsMapping", "“{{.name}}” must have entries of the form “name: value”.", "name", name)
	case ShapeList:
		return i18n.T("config.expectsList", "“{{.name}}” must be a list.", "name", name)
	case ShapeInteger:
		return i18n.T("config.expectsInteger", "“{{.name}}” must be a whole number.", "name", name)
	case ShapeFlag:
		return i18n.T("config.expectsFlag", "“{{.name}}” must be true or false.", "name", name)
	case ShapeChoice:
		choices := strings.Join(shape.Choices, ", ")
		return i18n.T("config.expectsChoice", "“{{.name}}” must be one of: {{.choices}}.", "name", name, "choices", choices)
	default:
		return i18n.T("config.expectsText", "“{{.name}}” must be text.", "name", name)
	}
}

// validateMapping checks an object or a map and returns its valid entries. Repeated and missing required names are problems; an unknown
// name is only a notice.
func (s *shapeValidator) validateMapping(n ast.Node, path string, shape Shape, depth int) any {
	values, ok := mappingEntries(n)
	if !ok {
		return s.reject(n, path, shape, expectedMessage(path, shape))
	}
	valid := map[string]any{}
	var seen []string
	for _, pair := range values {
		name := pair.Key.GetToken().Value
		at := name
		if path != "" {
			at = path + "." + name
		}
		if slices.Contains(seen, name) {
			s.reject(pair, at, Shape{}, i18n.T("config.duplicate", "“{{.name}}” is defined twice.", "name", name))
			continue
		}
		seen = append(seen, name)
		inner, known := Shape{}, shape.Item != nil
		if known {
			inner = *shape.Item
		} else {
			inner, known = shape.field(name)
		}
		if !known {
			s.document.AddNoticeAt(
				startOf(pair), i18n.T("config.unknownKey", "“{{.name}}” is not recognised here and is ignored.", "name", name),
				shape.names(),
			)
			continue
		}
		if value := s.validate(pair.Value, at, inner, depth+1); value != nil {
			valid[name] = value
		}
	}
	for _, f := range shape.Fields {
		if f.Required && !slices.Contains(seen, f.Name) {
			s.document.AddProblemAt(startOf(n), i18n.T("config.missingKey", "Fill in “{{.name}}”, which is required.", "name", f.Name), nil)
			s.markInvalid(strings.TrimPrefix(path+"."+f.Name, "."), f.Shape)
		}
	}
	return valid
}

// mappingEntries returns the entries of a mapping, whichever node type the parser used for it.
func mappingEntries(n ast.Node) ([]*ast.MappingValueNode, bool) {
	switch v := n.(type) {
	case *ast.MappingNode:
		return v.Values, true
	case *ast.MappingValueNode:
		return []*ast.MappingValueNode{v}, true
	}
	return nil, false
}

// validateList checks a YAML list against its shape, reports its problems and returns its items. An invalid item is replaced by a zero
// value, so that the others keep their indexes.
func (s *shapeValidator) validateList(n ast.Node, path string, shape Shape, depth int) any {
	sequence, ok := n.(*ast.SequenceNode)
	if !ok {
		return s.reject(n, path, shape, expectedMessage(path, shape))
	}
	valid := make([]any, len(sequence.Values))
	for i, item := range sequence.Values {
		if valid[i] = s.validate(item, fmt.Sprintf("%s[%d]", path, i), *shape.Item, depth+1); valid[i] == nil {
			valid[i] = shape.Item.zeroValue()
		}
	}
	return valid
}

// validateScalar returns the value of a text, number, flag or choice. A number is also accepted as text. If the value does not fit the
// shape, it reports a problem and returns nil.
func (s *shapeValidator) validateScalar(n ast.Node, path string, shape Shape) any {
	var valid any
	switch v := n.(type) {
	case *ast.StringNode:
		if shape.Type == ShapeText || shape.Type == ShapeChoice {
			valid = v.Value
		}
	case *ast.LiteralNode:
		if shape.Type == ShapeText {
			valid = v.Value.Value
		}
	case *ast.IntegerNode:
		switch shape.Type {
		case ShapeInteger:
			valid = v.Value
		case ShapeText, ShapeChoice:
			valid = v.GetToken().Value
		}
	case *ast.BoolNode:
		if shape.Type == ShapeFlag {
			valid = v.Value
		}
	}
	if word, chosen := valid.(string); valid == nil || shape.Type == ShapeChoice && !(chosen && slices.Contains(shape.Choices, word)) {
		return s.reject(n, path, shape, expectedMessage(path, shape))
	}
	return valid
}
