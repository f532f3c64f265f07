package document

import (
	"cmp"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"golang.org/x/net/html"

	"holdfast/backend/format/wordmarkup"
)

// field is one of Word's fields, which have an instruction and then a result. Only the result is shown.
type field struct {
	instruction strings.Builder
	inResult    bool
	address     string
}

var hyperlinkField = regexp.MustCompile(`(?i)^\s*HYPERLINK\s+(?:"([^"]*)"|([^\s\\]\S*))?(?:.*?\\l\s+"([^"]*)")?`)

// fieldAddress returns the address of a HYPERLINK field, and "" for other instructions.
func fieldAddress(instruction string) string {
	found := hyperlinkField.FindStringSubmatch(instruction)
	if found == nil {
		return ""
	}
	return strings.TrimSuffix(strings.ReplaceAll(found[1]+found[2], `\\`, `\`)+"#"+found[3], "#")
}

var (
	buttonField = regexp.MustCompile(`(?i)^\s*(?:MACRO|GOTO)BUTTON\s+\S+\s+(.*\S)`)
	symbolField = regexp.MustCompile(`(?i)^\s*SYMBOL\s+(\d+)(?:.*\\f\s+"([^"]*)")?`)
)

// fieldText returns what a field without a result shows: the prompt of a template, or a symbol.
func (w *word) fieldText(instruction string) string {
	if found := buttonField.FindStringSubmatch(instruction); found != nil {
		return found[1]
	}
	if found := symbolField.FindStringSubmatch(instruction); found != nil {
		return w.symbols(found[2], string(rune(number(found[1], 0))))
	}
	return ""
}

// inlines converts the content of a paragraph that has the style.
func (w *word) inlines(into, parent *html.Node, style string) {
	for _, node := range w.parts(parent) {
		w.inline(into, node, style)
	}
}

func (w *word) inline(into, node *html.Node, style string) {
	switch node.Data {
	case "r":
		w.run(into, node, style)
	case "hyperlink":
		address := strings.TrimSuffix(w.address(attribute(node, "id"))+"#"+attribute(node, "anchor"), "#")
		w.inlines(add(into, "a", "href", address), node, style)
	case "fldSimple":
		w.inlines(add(into, "a", "href", fieldAddress(attribute(node, "instr"))), node, style)
	case "oMath":
		w.warn(formulas)
		addText(into, w.formula(node))
	case "subDoc":
		w.attachObject(into, node)
	default:
		w.inlines(into, node, style)
	}
}

// formula writes an equation on one line.
func (w *word) formula(node *html.Node) string {
	var parts []string
	for _, inner := range w.parts(node) {
		parts = append(parts, w.formula(inner))
	}
	sign := func(name, otherwise string) string {
		return cmp.Or(value(child(node, node.Data+"Pr"), name), otherwise)
	}
	switch text := strings.Join(parts, ""); node.Data {
	case "t":
		return textOf(node)
	case "f":
		return "(" + strings.Join(parts, ")/(") + ")"
	case "sup", "sub", "deg":
		return shifted(node.Data, text)
	case "rad":
		return "√(" + text + ")"
	case "nary":
		return sign("chr", "∫") + text
	case "d":
		return sign("begChr", "(") + strings.Join(parts, ", ") + sign("endChr", ")")
	case "m", "mr", "eqArr", "func":
		return strings.Join(parts, " ")
	default:
		return text
	}
}

// run converts a piece of text with one format.
func (w *word) run(into, node *html.Node, style string) {
	properties := child(node, "rPr")
	ownStyle := value(properties, "rStyle")
	property := func(name string) *html.Node {
		return cmp.Or(child(properties, name), w.inherited(ownStyle, "rPr", name), w.inherited(style, "rPr", name))
	}
	font := attribute(property("rFonts"), "ascii")
	var formatted *html.Node
	for _, part := range w.parts(node) {
		switch {
		case is(part, "fldChar instrText"):
			w.followField(into, part)
			formatted = nil
		case slices.ContainsFunc(w.fields, func(f *field) bool { return !f.inResult }):
			w.excuse(part)
		case isOn(property("vanish")) || w.isWhiteAmidBlack(node, style):
			w.warn(hiddenText)
			w.excuse(part)
		case is(part, "footnoteReference endnoteReference"):
			key := strings.TrimSuffix(part.Data, "Reference") + attribute(part, "id")
			if w.noteNumbers[key] == 0 {
				w.notes = append(w.notes, key)
				w.noteNumbers[key] = len(w.notes)
			}
			addText(into, "["+strconv.Itoa(w.noteNumbers[key])+"]")
			formatted = nil
		default:
			if formatted == nil {
				formatted = w.addFormat(into, property, codeStyle.MatchString(w.nameOf(ownStyle)))
			}
			w.runContent(formatted, part, font)
		}
	}
}

// isWhiteAmidBlack reports whether a run is white text without a background in a paragraph of ordinary text, as a watermark is.
func (w *word) isWhiteAmidBlack(run *html.Node, style string) bool {
	colour := func(run *html.Node) string { return strings.ToUpper(value(child(run, "rPr"), "color")) }
	if colour(run) != "FFFFFF" || !is(run.Parent, "p") || !is(run.Parent.Parent, "body") || isBlank(run) ||
		find(run.Parent, "shd highlight drawing pict") != nil || w.inherited(style, "pPr", "shd") != nil {
		return false
	}
	for other := range children(run.Parent, "r") {
		if !isBlank(other) && (colour(other) == "" || colour(other) == "000000") {
			return true
		}
	}
	return false
}

// addFormat appends the elements for a run's link and format, and returns the innermost.
func (w *word) addFormat(into *html.Node, property func(name string) *html.Node, isCode bool) *html.Node {
	for _, f := range slices.Backward(w.fields) {
		if f.address != "" { // Links do not nest.
			into = add(into, "a", "href", f.address)
			break
		}
	}
	position := attribute(property("vertAlign"), "val")
	wrap := func(name string, applies bool) {
		if applies && is(into.LastChild, name) {
			into = into.LastChild
		} else if applies {
			into = add(into, name)
		}
	}
	if !among(cmp.Or(attribute(property("highlight"), "val"), "none"), "none white") {
		w.warn(highlightsRemoved)
	}
	wrap("code", isCode)
	wrap("b", isOn(property("b")))
	wrap("i", isOn(property("i")))
	wrap("s", isOn(property("strike")) || isOn(property("dstrike")))
	wrap("sup", position == "superscript")
	wrap("sub", position == "subscript")
	return into
}

// followField tracks the open fields, and writes the state of a form's check box or list, which have no result.
func (w *word) followField(into, node *html.Node) {
	switch kind, last := attribute(node, "fldCharType"), len(w.fields)-1; {
	case kind == "begin" && last >= NestingMax:
		w.err = invalid(tooDeep)
	case kind == "begin":
		w.fields = append(w.fields, &field{})
		if box := find(node, "checkBox"); box != nil {
			into.AppendChild(checkbox(isOn(cmp.Or(child(box, "checked"), child(box, "default")))))
		}
		if entries, at := findAll(node, "listEntry"), number(value(find(node, "ddList"), "result"), 0); at >= 0 && at < len(entries) {
			addText(into, attribute(entries[at], "val"))
		}
	case last < 0:
	case kind == "separate":
		w.fields[last].inResult, w.fields[last].address = true, fieldAddress(w.fields[last].instruction.String())
	case kind == "end":
		if !w.fields[last].inResult {
			addText(into, w.fieldText(w.fields[last].instruction.String()))
		}
		w.fields = w.fields[:last]
	default:
		w.fields[last].instruction.WriteString(textOf(node))
	}
}

func (w *word) runContent(into, node *html.Node, font string) {
	switch node.Data {
	case "t":
		typed := strings.ReplaceAll(textOf(node), "\n", " ")
		shown := w.symbols(font, typed)
		if addText(into, shown); shown != typed {
			w.excuse(node)
		}
	case "sym":
		code, _ := strconv.ParseUint(attribute(node, "char"), 16, 16) // It is zero if malformed, and then dropped.
		addText(into, w.symbols(attribute(node, "font"), string(rune(code))))
	case "tab", "ptab":
		addText(into, "\t")
	case "br", "cr":
		add(into, "br")
	case "noBreakHyphen":
		addText(into, "-")
	case "commentReference":
		w.warn(commentsRemoved)
	case "contentPart": // It is handwriting.
		w.losesShape = true
	case "ruby":
		w.inlines(into, child(node, "rubyBase"), "")
		addText(into, "("+oneLine(textOf(child(node, "rt")))+")")
	case "drawing", "pict", "object":
		w.graphic(into, node)
	}
}

// symbols converts text in a symbol font, and reports what it cannot.
func (w *word) symbols(font, text string) string {
	text, isComplete := wordmarkup.Symbols(font, text)
	if !isComplete {
		w.warn(unknownSymbols)
	}
	return text
}
