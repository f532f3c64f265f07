package config

import (
	"fmt"
	"slices"
	"strings"

	"github.com/goccy/go-yaml/ast"
)

// shapeValidator checks a parsed file against a shape and records the position of every value.
type shapeValidator struct {
	document *Document
}

// reject reports that the value at a path does not match its shape. It returns nil, which stands for the missing value.
func (s *shapeValidator) reject(n ast.Node, path string, shape Shape, what string) any {
	s.document.AddProblemAt(startOf(n), what, shape.Choices)
	s.markInvalid(path, shape)
	return nil
}

// markInvalid records a path as invalid, together with any keys that it should have defined.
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

// validate checks the node at a path against its shape and returns its valid parts, or nil if there are none.
func (s *shapeValidator) validate(n ast.Node, path string, shape Shape, depth int) any {
	s.document.positions[path] = startOf(n)
	if depth > maxDocumentDepth {
		return s.reject(n, path, Shape{}, "The file nests too deeply.")
	}
	switch n.(type) {
	case *ast.AnchorNode, *ast.AliasNode, *ast.TagNode, *ast.MergeKeyNode:
		return s.reject(n, path, Shape{}, "Anchors, aliases and tags are not used here; write the value out.")
	case *ast.NullNode:
		return s.reject(n, path, shape, fmt.Sprintf("%s is empty; it needs %s.", displayName(path), describeExpected(shape)))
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

// displayName returns how a message refers to a path.
func displayName(path string) string {
	if path == "" {
		return "The file"
	}
	if cut := strings.LastIndexByte(path, '.'); cut >= 0 {
		path = path[cut+1:]
	}
	return path
}

// describeExpected returns how a message describes the values that a shape accepts.
func describeExpected(shape Shape) string {
	switch shape.Type {
	case ShapeObject, ShapeMap:
		return "entries of the form \"name: value\""
	case ShapeList:
		return "a list"
	case ShapeInteger:
		return "a whole number"
	case ShapeFlag:
		return "true or false"
	case ShapeChoice:
		return "one of " + strings.Join(shape.Choices, ", ")
	default:
		return "a text"
	}
}

// validateMapping checks an object or a map and returns its valid entries. Repeated and missing required names are problems; an unknown
// name is only a notice.
func (s *shapeValidator) validateMapping(n ast.Node, path string, shape Shape, depth int) any {
	values, ok := mappingEntries(n)
	if !ok {
		return s.reject(n, path, shape, fmt.Sprintf("%s must have %s.", displayName(path), describeExpected(shape)))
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
			s.reject(pair, at, Shape{}, fmt.Sprintf("%q is given twice.", name))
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
			s.document.AddNoticeAt(startOf(pair), fmt.Sprintf("%q is not known here and does nothing.", name), shape.names())
			continue
		}
		if value := s.validate(pair.Value, at, inner, depth+1); value != nil {
			valid[name] = value
		}
	}
	for _, f := range shape.Fields {
		if f.Required && !slices.Contains(seen, f.Name) {
			s.document.AddProblemAt(startOf(n), fmt.Sprintf("%q is missing here.", f.Name), nil)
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

// validateList checks a list and returns its items. An invalid item is replaced by a zero value, so that the others keep their indexes.
func (s *shapeValidator) validateList(n ast.Node, path string, shape Shape, depth int) any {
	sequence, ok := n.(*ast.SequenceNode)
	if !ok {
		return s.reject(n, path, shape, displayName(path)+" must be a list.")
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
		return s.reject(n, path, shape, fmt.Sprintf("%s needs %s.", displayName(path), describeExpected(shape)))
	}
	return valid
}
