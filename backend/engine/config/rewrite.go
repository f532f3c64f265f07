package config

import (
	"cmp"
	"encoding/json"
	"reflect"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"github.com/goccy/go-yaml/ast"

	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/format/budget"
)

// ParseYAML parses a YAML file into the types that encoding/json uses.
func ParseYAML(text string) (any, error) {
	var value any
	if err := decode(quoteHours(text), &value); err != nil {
		return nil, fault.Wrap(
			err, fault.Invalid, "config.Value",
			i18n.T("config.fixYAMLFirst", "The file cannot be read as YAML. Correct it in the text editor first."),
		)
	}
	return normalizeJSON(value), nil
}

// normalizeJSON passes a value through JSON, so that two values can be compared. It returns nil if that fails.
func normalizeJSON(value any) any {
	raw, err := json.Marshal(value)
	if err != nil {
		return nil
	}
	var same any
	if json.Unmarshal(raw, &same) != nil {
		return nil
	}
	return same
}

// Rewrite changes the text of a YAML file so that it holds the given value. It preserves comments and the lines whose meaning is
// unchanged, and adds new entries in the order of the shape.
func Rewrite(text string, value map[string]any, shape Shape) (string, error) {
	const op = "config.Rewrite"
	value, _ = normalizeJSON(value).(map[string]any)
	if strings.TrimSpace(text) == "" {
		return strings.Join(renderMap(value, shape, ""), "\n") + "\n", nil
	}
	file, err := budget.ParseYAML(quoteHours(text))
	if err != nil || len(file.Docs) != 1 {
		return "", fault.New(
			fault.Invalid, op, i18n.T("config.fixYAMLFirst", "The file cannot be read as YAML. Correct it in the text editor first."),
		)
	}
	entries, isMap := blockEntries(file.Docs[0].Body)
	if !isMap {
		return "", fault.New(
			fault.Invalid, op,
			i18n.T("config.notAMapping", "The file does not contain names and values. Correct it in the text editor first."),
		)
	}
	w := rewriter{lines: strings.Split(strings.TrimRight(text, "\n"), "\n")}
	written := strings.Join(w.rewriteMapping(entries, value, shape, 0, len(w.lines)), "\n") + "\n"
	if now, err := ParseYAML(written); err != nil || !reflect.DeepEqual(now, any(value)) {
		return "", fault.New(
			fault.Invalid, op,
			i18n.T("config.formUnsupported", "This file uses YAML syntax that the form cannot edit. Use the text editor instead."),
		)
	}
	return written, nil
}

type rewriter struct{ lines []string }

// blockEntries returns the entries of a YAML node that is a mapping. The boolean is false for other nodes and for flow style ({…}).
func blockEntries(node ast.Node) ([]*ast.MappingValueNode, bool) {
	switch n := node.(type) {
	case *ast.MappingNode:
		return n.Values, !n.IsFlowStyle
	case *ast.MappingValueNode:
		return []*ast.MappingValueNode{n}, true
	}
	return nil, false
}

// lineOf returns the line, counted from 0, of a mapping entry's key.
func lineOf(entry *ast.MappingValueNode) int { return entry.Key.GetToken().Position.Line - 1 }

// firstLine returns the line, counted from 0, on which a list item starts.
func firstLine(item ast.Node) int {
	if entries, isBlock := blockEntries(item); isBlock && len(entries) > 0 {
		return lineOf(entries[0])
	}
	if flow, isMap := item.(*ast.MappingNode); isMap && flow.Start != nil {
		return flow.Start.Position.Line - 1
	}
	return item.GetToken().Position.Line - 1
}

// leadingCommentStart returns the first of the comment and blank lines directly above a line, but no line before from.
func (r *rewriter) leadingCommentStart(line, from int) int {
	for line > from && (strings.TrimSpace(r.lines[line-1]) == "" || strings.HasPrefix(strings.TrimSpace(r.lines[line-1]), "#")) {
		line--
	}
	return line
}

// rewriteMapping returns the lines from the index from up to but excluding to, which hold the YAML mapping with these entries, changed so
// that it holds value. Entries that value lacks are dropped with their comments, and new ones are appended in the order of shape.
func (r *rewriter) rewriteMapping(entries []*ast.MappingValueNode, value map[string]any, shape Shape, from, to int) []string {
	var out []string
	indent, known := "", map[string]bool{}
	for i, entry := range entries {
		name, line := entry.Key.String(), lineOf(entry)
		end := to
		if i+1 < len(entries) {
			end = r.leadingCommentStart(lineOf(entries[i+1]), line+1)
		}
		above := r.leadingCommentStart(line, from)
		if i == 0 {
			indent = r.lines[line][:len(r.lines[line])-len(strings.TrimLeft(r.lines[line], " -"))]
			indent = strings.ReplaceAll(indent, "-", " ")
			above = from
		}
		known[name] = true
		wanted, kept := value[name]
		if !kept {
			continue
		}
		out = append(out, r.lines[above:line]...)
		field, _ := shape.field(name)
		out = append(out, r.rewriteEntry(entry, wanted, field, indent, line, end)...)
	}
	var fresh []string
	for _, name := range namesInOrder(value, shape) {
		if !known[name] {
			field, _ := shape.field(name)
			fresh = append(fresh, renderEntry(name, value[name], field, indent)...)
		}
	}
	return append(out, fresh...)
}

// rewriteEntry returns the lines of one YAML mapping entry, from line to end, changed so that it holds wanted. An unchanged entry keeps its
// text, and block mappings and lists are rewritten member by member. Any other value is rendered anew, and keeps its trailing comment if it
// fits on one line.
func (r *rewriter) rewriteEntry(entry *ast.MappingValueNode, wanted any, shape Shape, indent string, line, end int) []string {
	var old any
	if decode(entry.Value.String(), &old) == nil && reflect.DeepEqual(normalizeJSON(old), wanted) {
		return r.lines[line:end]
	}
	if entries, isBlock := blockEntries(entry.Value); isBlock {
		if inner, isMap := wanted.(map[string]any); isMap && len(inner) > 0 {
			return append([]string{r.lines[line]}, r.rewriteMapping(entries, inner, shape, line+1, end)...)
		}
	}
	if list, isList := entry.Value.(*ast.SequenceNode); isList && !list.IsFlowStyle {
		if items, still := wanted.([]any); still && len(items) > 0 {
			return append([]string{r.lines[line]}, r.rewriteSequence(list, items, shape, indent, line+1, end)...)
		}
	}
	rendered := renderEntry(entry.Key.String(), wanted, shape, indent)
	if lead := r.lines[line][:len(indent)]; strings.Contains(lead, "-") { // the first entry of a list's item
		rendered[0] = lead + rendered[0][len(indent):]
	}
	if comment := trailingComment.FindString(r.lines[line]); comment != "" && len(rendered) == 1 {
		rendered[0] += comment
	}
	tail := end
	for tail > line+1 && strings.TrimSpace(r.lines[tail-1]) == "" {
		tail--
	}
	return append(rendered, r.lines[tail:end]...)
}

var trailingComment = regexp.MustCompile(` +#[^"']*$`)

// identityKeys are the entries that identify a list item when its other entries change.
var identityKeys = []string{"date", "priority", "key", "team", "from", "clock"}

// isSameItem reports whether two items of a YAML list are versions of the same item: both are mappings, and they agree in the first
// identifying entry that a has, such as "date", "priority" or "key" (see identityKeys).
func isSameItem(a, b any) bool {
	one, isMap := a.(map[string]any)
	other, both := b.(map[string]any)
	if !isMap || !both {
		return false
	}
	for _, name := range identityKeys {
		if value, has := one[name]; has {
			return reflect.DeepEqual(value, other[name])
		}
	}
	return false
}

// rewriteSequence returns the lines between from and to, changed so that the YAML list holds items in their order. Unchanged items keep
// their text and comments even if they move, and a changed item keeps the comments above it. New items follow the style of the list's first
// item.
func (r *rewriter) rewriteSequence(list *ast.SequenceNode, items []any, shape Shape, indent string, from, to int) []string {
	type item struct {
		node             ast.Node
		value            any
		above, line, end int
		used             bool
	}
	old := make([]item, len(list.Values))
	for i, node := range list.Values {
		var value any
		if decode(node.String(), &value) != nil {
			value = nil
		}
		line := firstLine(node)
		old[i] = item{node: node, value: normalizeJSON(value), above: r.leadingCommentStart(line, from), line: line, end: to}
		if i > 0 {
			old[i-1].end = old[i].above
		}
	}
	lead, flow := indent+"  ", false
	if len(old) > 0 {
		first := r.lines[old[0].line]
		lead = first[:strings.Index(first, "-")]
		flow = strings.HasPrefix(strings.TrimLeft(first, " -"), "{")
	}
	element := Shape{}
	if shape.Item != nil {
		element = *shape.Item
	}
	find := func(fits func(any) bool) *item {
		at := slices.IndexFunc(old, func(o item) bool { return !o.used && fits(o.value) })
		if at < 0 {
			return nil
		}
		old[at].used = true
		return &old[at]
	}
	found := make([]*item, len(items))
	for i, wanted := range items {
		found[i] = find(func(value any) bool { return reflect.DeepEqual(value, wanted) })
	}
	var out []string
	for i, wanted := range items {
		if found[i] != nil {
			out = append(out, r.lines[found[i].above:found[i].end]...)
			continue
		}
		changed := find(func(value any) bool { return isSameItem(value, wanted) })
		inner, isMap := wanted.(map[string]any)
		if changed != nil {
			out = append(out, r.lines[changed.above:changed.line]...)
			if entries, isBlock := blockEntries(changed.node); isBlock && isMap {
				out = append(out, r.rewriteMapping(entries, inner, element, changed.line, changed.end)...)
				continue
			}
		}
		out = append(out, renderItem(wanted, element, lead, flow)...)
	}
	return out
}

// namesInOrder returns the names of a mapping in the order of the shape, followed by any others.
func namesInOrder(value map[string]any, shape Shape) []string {
	place := func(name string) int {
		if at := slices.Index(shape.names(), name); at >= 0 {
			return at
		}
		return len(shape.Fields)
	}
	names := sortedKeys(value)
	slices.SortStableFunc(names, func(a, b string) int { return cmp.Compare(place(a), place(b)) })
	return names
}

// renderMap renders the entries of a mapping as YAML lines in block style, in the order of the shape.
func renderMap(value map[string]any, shape Shape, indent string) []string {
	var out []string
	for _, name := range namesInOrder(value, shape) {
		field, _ := shape.field(name)
		out = append(out, renderEntry(name, value[name], field, indent)...)
	}
	return out
}

// renderEntry renders one name and its value as YAML lines. Mappings, lists of mappings and multi-line texts get block style;
// everything else stays on one line.
func renderEntry(name string, value any, shape Shape, indent string) []string {
	key := indent + renderText(name, false) + ":"
	switch v := value.(type) {
	case map[string]any:
		if len(v) > 0 {
			return append([]string{key}, renderMap(v, shape, indent+"  ")...)
		}
	case []any:
		if len(v) == 0 || !slices.ContainsFunc(v, func(one any) bool { _, isMap := one.(map[string]any); return isMap }) {
			break
		}
		element := Shape{}
		if shape.Item != nil {
			element = *shape.Item
		}
		out := []string{key}
		for _, one := range v {
			out = append(out, renderItem(one, element, indent+"  ", false)...)
		}
		return out
	case string:
		if lines := renderBlockScalar(key, v, indent); lines != nil {
			return lines
		}
	}
	return []string{key + " " + renderInline(value, shape, 0)}
}

// renderBlockScalar renders a multi-line text as a literal block. It returns nil for a single line, and for text that has to be quoted.
func renderBlockScalar(key, text, indent string) []string {
	body, ends := strings.CutSuffix(text, "\n")
	if !strings.Contains(body, "\n") {
		return nil
	}
	mark := "|-"
	if ends {
		mark = "|"
	}
	lines := []string{key + " " + mark}
	for _, line := range strings.Split(body, "\n") {
		if line != "" {
			line = indent + "  " + line
		}
		lines = append(lines, line)
	}
	var back map[string]string
	if decode(strings.Join(lines, "\n")+"\n", &back) != nil || len(back) != 1 {
		return nil
	}
	for _, read := range back {
		if read != text {
			return nil
		}
	}
	return lines
}

// renderItem renders one list item as YAML lines, indented by lead. A mapping gets block style unless flow is true.
func renderItem(value any, shape Shape, lead string, flow bool) []string {
	inner, isMap := value.(map[string]any)
	if !isMap || flow || len(inner) == 0 {
		return []string{lead + "- " + renderInline(value, shape, 0)}
	}
	lines := renderMap(inner, shape, lead+"  ")
	lines[0] = lead + "- " + lines[0][len(lead)+2:]
	return lines
}

// renderInline returns a value as one line of YAML in flow style, ordering keys as in shape. depth is the number of open brackets.
func renderInline(value any, shape Shape, depth int) string {
	var parts []string
	switch v := value.(type) {
	case map[string]any:
		for _, name := range namesInOrder(v, shape) {
			field, _ := shape.field(name)
			parts = append(parts, renderText(name, true)+": "+renderInline(v[name], field, depth+1))
		}
		return "{" + strings.Join(parts, ", ") + "}"
	case []any:
		for _, one := range v {
			parts = append(parts, renderInline(one, Shape{}, depth+1))
		}
		return "[" + strings.Join(parts, ", ") + "]"
	case string:
		if depth > 1 && strings.Contains(v, ":") { // the parser of released versions would take hours here for a mapping
			return strconv.Quote(v)
		}
		return renderText(v, depth > 0)
	}
	raw, err := json.Marshal(value)
	if err != nil {
		return "null"
	}
	return string(raw)
}

var (
	timeRange       = regexp.MustCompile(`^\d\d:\d\d-\d\d:\d\d$`)
	plainText       = regexp.MustCompile(`^[\p{L}\p{N}][\p{L}\p{N} .,/%_'’()&+-]*$`)
	nonStringScalar = regexp.MustCompile(`(?i)^(true|false|yes|no|on|off|null|y|n|[0-9.]+(e[0-9]+)?|0x[0-9a-f]+|0o[0-7]+|\.?inf|\.?nan)$`)
)

// renderText renders a string, quoting it unless YAML reads it unchanged. inFlow says that it is inside brackets.
func renderText(text string, inFlow bool) string {
	if timeRange.MatchString(text) {
		return text
	}
	if !plainText.MatchString(text) || nonStringScalar.MatchString(text) || strings.HasSuffix(text, " ") ||
		inFlow && strings.Contains(text, ",") {
		raw, err := json.Marshal(text)
		if err != nil {
			return strconv.Quote(text)
		}
		return string(raw)
	}
	return text
}
