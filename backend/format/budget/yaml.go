package budget

import (
	"fmt"

	"github.com/goccy/go-yaml"
	"github.com/goccy/go-yaml/ast"
	"github.com/goccy/go-yaml/lexer"
	"github.com/goccy/go-yaml/parser"
	"github.com/goccy/go-yaml/token"
)

// UnmarshalYAML is yaml.UnmarshalWithOptions within the budget of ParseYAML.
func UnmarshalYAML(source []byte, target any, options ...yaml.DecodeOption) (err error) {
	defer recoverYAML(&err)
	if _, err := ParseYAML(string(source)); err != nil {
		return err
	}
	return yaml.UnmarshalWithOptions(source, target, options...)
}

// ParseYAML returns the syntax tree of YAML. Nesting or aliases beyond the budget are a fault.Invalid; any other error is the library's.
func ParseYAML(source string) (file *ast.File, err error) {
	defer recoverYAML(&err)
	tokens := lexer.Tokenize(source)
	if err := checkPaths(tokens, Unpacked(len(source))); err != nil {
		return nil, err
	}
	if file, err = parser.Parse(tokens, 0); err != nil {
		return nil, err
	}
	aliases := &aliasMeter{repeated: Repeated(len(source)), sizes: map[string]int{}, isUsed: map[string]bool{}}
	for _, document := range file.Docs {
		if document.Body != nil {
			ast.Walk(aliases, document.Body)
		}
	}
	return file, aliases.repeated.Spend(0)
}

// recoverYAML turns a panic of the library into an error. It must be deferred directly.
func recoverYAML(err *error) {
	if cause := recover(); cause != nil {
		*err = fmt.Errorf("unreadable: %v", cause)
	}
}

// checkPaths bounds the nesting and the parser's memory. It stores the whole path with each value, and copies a mapping for each key.
func checkPaths(tokens token.Tokens, memory *Allowance) error {
	type level struct {
		column, path, keys int
		isFlow             bool
	}
	const tokenBytes, keysPerByte = 100, 4
	levels := []level{{}}
	for _, t := range tokens {
		top := &levels[len(levels)-1]
		switch t.Type {
		case token.SequenceStartType, token.MappingStartType:
			levels = append(levels, level{path: top.path + 1, isFlow: true})
		case token.SequenceEndType, token.MappingEndType:
			for isClosed := false; !isClosed && len(levels) > 1; levels = levels[:len(levels)-1] {
				isClosed = levels[len(levels)-1].isFlow
			}
		case token.CollectEntryType:
			for len(levels) > 1 && !levels[len(levels)-1].isFlow {
				levels = levels[:len(levels)-1]
			}
		case token.MappingValueType, token.SequenceEntryType, token.MappingKeyType:
			added := level{column: 2*t.Position.Column + 1, path: 4} // A list may stand in the column of its key.
			if t.Type == token.MappingValueType && t.Prev != nil {
				added = level{column: 2 * t.Prev.Position.Column, path: len(t.Prev.Value) + 1, keys: 1}
			}
			for ; len(levels) > 1 && !top.isFlow && top.column >= added.column; top = &levels[len(levels)-1] {
				if levels = levels[:len(levels)-1]; top.column == added.column {
					added.keys += top.keys
				}
			}
			added.path += top.path
			levels = append(levels, added)
		}
		if len(levels) > NestingMax {
			return ErrNesting
		}
		top = &levels[len(levels)-1]
		cost := tokenBytes + top.path
		if t.Type == token.MappingValueType {
			cost += top.keys / keysPerByte
		}
		if err := memory.Spend(cost); err != nil {
			return err
		}
	}
	return nil
}

// aliasMeter counts what aliases repeat, without expanding them.
type aliasMeter struct {
	repeated *Allowance
	sizes    map[string]int // of the anchors, with their aliases expanded
	isUsed   map[string]bool
	size     int // of all that has been visited
}

func (m *aliasMeter) Visit(node ast.Node) ast.Visitor {
	const nodeBytes = 8
	switch node := node.(type) {
	case nil:
		return nil
	case *ast.AnchorNode:
		name, before := node.Name.GetToken().Value, m.size
		ast.Walk(m, node.Value)
		m.sizes[name] = max(m.sizes[name], m.size-before)
		if m.isUsed[name] { // The library can apply an anchor to an earlier alias, or to one within it, at a cost that is unknown.
			_ = m.repeated.Spend(m.repeated.Limit() + 1) // ParseYAML reports it.
		}
		return nil
	case *ast.AliasNode:
		name := node.Value.GetToken().Value
		size := m.sizes[name]
		m.isUsed[name] = true
		if m.repeated.Spend(size) == nil {
			m.size += size
		}
		return nil
	}
	m.size += nodeBytes + len(node.GetToken().Value)
	return m
}
