package config

import (
	"fmt"
	"slices"
	"strings"

	"github.com/goccy/go-yaml/ast"
)

// walker holds a parsed file against a shape and remembers where everything stands.
type walker struct {
	document *Document
}

// refuse notes that what stands at a path does not fit its shape. It gives the nothing that is read there.
func (w *walker) refuse(n ast.Node, path string, shape Shape, what string) any {
	w.document.AddProblemAt(startOf(n), what, shape.Choices)
	w.misread(path, shape)
	return nil
}

func (w *walker) misread(path string, shape Shape) {
	w.document.misread = append(w.document.misread, path)
	if shape.namesThings() {
		w.document.misread = append(w.document.misread, path+".key")
	}
}

// startOf gives where a node begins: for a mapping its first key, not its first colon.
func startOf(n ast.Node) Position {
	switch v := n.(type) {
	case *ast.MappingNode:
		if !v.IsFlowStyle && len(v.Values) > 0 {
			return placeOf(v.Values[0].Key.GetToken())
		}
	case *ast.MappingValueNode:
		return placeOf(v.Key.GetToken())
	}
	return placeOf(n.GetToken())
}

// value holds what stands at a path against its shape, and gives what fits: nil where nothing does.
func (w *walker) value(n ast.Node, path string, shape Shape, depth int) any {
	w.document.places[path] = startOf(n)
	if depth > documentDepthMax {
		return w.refuse(n, path, Shape{}, "The file nests too deeply.")
	}
	switch n.(type) {
	case *ast.AnchorNode, *ast.AliasNode, *ast.TagNode, *ast.MergeKeyNode:
		return w.refuse(n, path, Shape{}, "Anchors, aliases and tags are not used here; write the value out.")
	case *ast.NullNode:
		return w.refuse(n, path, shape, fmt.Sprintf("%s is empty; it needs %s.", named(path), wanted(shape)))
	}
	switch shape.Type {
	case ShapeObject, ShapeMap:
		return w.entries(n, path, shape, depth)
	case ShapeList:
		return w.items(n, path, shape, depth)
	default:
		return w.scalar(n, path, shape)
	}
}

// named gives what a message calls a place.
func named(path string) string {
	if path == "" {
		return "The file"
	}
	if cut := strings.LastIndexByte(path, '.'); cut >= 0 {
		path = path[cut+1:]
	}
	return path
}

func wanted(shape Shape) string {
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

// entries checks an object or a map.
func (w *walker) entries(n ast.Node, path string, shape Shape, depth int) any {
	values, ok := pairs(n)
	if !ok {
		return w.refuse(n, path, shape, fmt.Sprintf("%s must have %s.", named(path), wanted(shape)))
	}
	fits := map[string]any{}
	var seen []string
	for _, pair := range values {
		name := pair.Key.GetToken().Value
		at := name
		if path != "" {
			at = path + "." + name
		}
		if slices.Contains(seen, name) {
			w.refuse(pair, at, Shape{}, fmt.Sprintf("%q is given twice.", name))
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
			w.document.AddNoticeAt(startOf(pair), fmt.Sprintf("%q is not known here and does nothing.", name), shape.names())
			continue
		}
		if value := w.value(pair.Value, at, inner, depth+1); value != nil {
			fits[name] = value
		}
	}
	for _, f := range shape.Fields {
		if f.Required && !slices.Contains(seen, f.Name) {
			w.document.AddProblemAt(startOf(n), fmt.Sprintf("%q is missing here.", f.Name), nil)
			w.misread(strings.TrimPrefix(path+"."+f.Name, "."), f.Shape)
		}
	}
	return fits
}

// pairs gives the entries of a mapping, however the parser wraps them.
func pairs(n ast.Node) ([]*ast.MappingValueNode, bool) {
	switch v := n.(type) {
	case *ast.MappingNode:
		return v.Values, true
	case *ast.MappingValueNode:
		return []*ast.MappingValueNode{v}, true
	}
	return nil, false
}

func (w *walker) items(n ast.Node, path string, shape Shape, depth int) any {
	sequence, ok := n.(*ast.SequenceNode)
	if !ok {
		return w.refuse(n, path, shape, named(path)+" must be a list.")
	}
	fits := make([]any, len(sequence.Values))
	for i, item := range sequence.Values {
		if fits[i] = w.value(item, fmt.Sprintf("%s[%d]", path, i), *shape.Item, depth+1); fits[i] == nil {
			fits[i] = shape.Item.nothing()
		}
	}
	return fits
}

func (w *walker) scalar(n ast.Node, path string, shape Shape) any {
	var fits any
	switch v := n.(type) {
	case *ast.StringNode:
		if shape.Type == ShapeText || shape.Type == ShapeChoice {
			fits = v.Value
		}
	case *ast.LiteralNode:
		if shape.Type == ShapeText {
			fits = v.Value.Value
		}
	case *ast.IntegerNode:
		switch shape.Type {
		case ShapeInteger:
			fits = v.Value
		case ShapeText, ShapeChoice:
			fits = v.GetToken().Value
		}
	case *ast.BoolNode:
		if shape.Type == ShapeFlag {
			fits = v.Value
		}
	}
	if word, chosen := fits.(string); fits == nil || shape.Type == ShapeChoice && !(chosen && slices.Contains(shape.Choices, word)) {
		return w.refuse(n, path, shape, fmt.Sprintf("%s needs %s.", named(path), wanted(shape)))
	}
	return fits
}
