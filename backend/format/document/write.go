package document

import (
	"bytes"
	"regexp"
	"strings"

	"github.com/JohannesKaufmann/html-to-markdown/v2/converter"
	"github.com/JohannesKaufmann/html-to-markdown/v2/marker"
	"github.com/JohannesKaufmann/html-to-markdown/v2/plugin/base"
	"github.com/JohannesKaufmann/html-to-markdown/v2/plugin/commonmark"
	"github.com/JohannesKaufmann/html-to-markdown/v2/plugin/strikethrough"
	"golang.org/x/net/html"

	"holdfast/backend/format/markdown"
)

// verbatim is an element whose text is already Markdown. No parsed element can have its name.
const verbatim = "<markdown>"

// write converts the simplified body to the page's text.
func (d *draft) write() error {
	if is(d.body.FirstChild, verbatim) { // Plain text keeps its spaces.
		d.text = strings.Trim(textOf(d.body), "\n")
		return nil
	}
	d.fitTables(d.body)
	separateLists(d.body)
	settleEmphasis(d.body)
	joinTexts(d.body)
	writer := converter.NewConverter(converter.WithEscapeMode(converter.EscapeModeDisabled), converter.WithPlugins(
		base.NewBasePlugin(), strikethrough.NewStrikethroughPlugin(),
		commonmark.NewCommonmarkPlugin(commonmark.WithListEndComment(false), commonmark.WithHorizontalRule("---")),
	))
	writer.Register.PreRenderer(func(_ converter.Context, body *html.Node) { escapeTexts(body, false) }, converter.PriorityLate+1000)
	writer.Register.Renderer(writeElement, converter.PriorityEarly)
	text, err := writer.ConvertNode(d.body)
	d.text, d.body = string(text), nil
	return err
}

// writeElement writes the elements for which the Markdown of records differs from the library's.
func writeElement(ctx converter.Context, out converter.Writer, node *html.Node) converter.RenderStatus {
	switch node.Data {
	case verbatim:
		return emit(out, textOf(node))
	case "br":
		return emit(out, "\n")
	case "img":
		return emit(out, "!"+markdown.Link(attribute(node, "alt"), attribute(node, "src")))
	case "code":
		return emit(out, codeSpan(textOf(node)))
	case "blockquote": // The library omits the marker before the lines of a code block.
		var content bytes.Buffer
		ctx.RenderChildNodes(ctx, &content, node)
		return emit(out, "\n\n> "+quoteLines.Replace(emptyLines.ReplaceAllString(strings.TrimSpace(content.String()), "\n\n"))+"\n\n")
	case "table":
		return writeTable(ctx, out, node)
	}
	return converter.RenderTryNext
}

var (
	emptyLines  = regexp.MustCompile(`\n{3,}`)
	lineWrap    = regexp.MustCompile(`\s*\n\s*`)
	backticks   = regexp.MustCompile("`+")
	codeNewline = string(marker.BytesMarkerCodeBlockNewline)
	quoteLines  = strings.NewReplacer("\n", "\n> ", codeNewline, codeNewline+"> ")
)

// codeSpan keeps the runs of spaces in a command, which the library would collapse.
func codeSpan(code string) string {
	fence, padding := "`", ""
	for _, run := range backticks.FindAllString(code, -1) {
		fence, padding = max(fence, run+"`"), " "
	}
	return fence + padding + lineWrap.ReplaceAllString(code, " ") + padding + fence
}

func emit(out converter.Writer, text string) converter.RenderStatus {
	_, _ = out.WriteString(text) // It is a buffer.
	return converter.RenderSuccess
}

// joinTexts joins neighbouring texts. The library would take quadratic time for that.
func joinTexts(parent *html.Node) {
	for node := range parent.ChildNodes() {
		if isText(node) {
			parts := []string{node.Data}
			for ; isText(node.NextSibling); remove(node.NextSibling) {
				parts = append(parts, node.NextSibling.Data)
			}
			node.Data = strings.Join(parts, "")
		}
		joinTexts(node)
	}
}

// escapeTexts escapes as the editor does, which leaves paths and addresses readable and searchable.
func escapeTexts(parent *html.Node, inLink bool) {
	for node := range parent.ChildNodes() {
		if !isText(node) {
			if !is(node, "code "+verbatim) {
				escapeTexts(node, inLink || is(node, "a"))
			}
			continue
		}
		text := escaped(node, inLink)
		node.Type, node.Data = html.ElementNode, verbatim
		addText(node, text)
	}
}

var (
	leadingEmail = regexp.MustCompile(`^([^\s<@/]*)@`)
	// addressInProse matches an address that runs into a language without spaces, whose next words would become part of the link.
	// After an equals sign, they are the value of a parameter.
	addressInProse = regexp.MustCompile(`(https?://[!-~]*[!-<>-~])([\p{Han}\p{Hiragana}\p{Katakana}\p{Thai}])`)
	openAddress    = regexp.MustCompile(`(://|www\.)[^\s>]*$`)
)

// escaped returns the Markdown of a text, in a form that does not run into the markup of its neighbours.
func escaped(node *html.Node, inLink bool) string {
	words := strings.TrimSpace(node.Data)
	before, after, _ := strings.Cut(node.Data, words)
	outer := node
	for is(outer.Parent, emphases) {
		outer = outer.Parent
	}
	text := markdown.Escape(addressInProse.ReplaceAllString(words, "$1 $2"))
	switch {
	case inLink:
		text = strings.TrimSuffix(markdown.Link(words, "")[1:], "]()")
	case before == " " && is(node.PrevSibling, "a code "+emphases): // Within a line, a dash or a number starts no list.
		text = strings.TrimPrefix(markdown.Escape("x " + words)[1:], " ")
	case touches(outer.PrevSibling, outer): // An email address would take in the delimiters before it.
		text = leadingEmail.ReplaceAllString(text, `$1\@`)
	}
	if rest, found := strings.CutPrefix(text, `\|`); found { // A table would escape it again.
		text = "&#124;" + rest
	}
	if strings.HasSuffix(text, `\~`) && (is(outer, "del") || is(node.NextSibling, "del")) {
		text = strings.TrimSuffix(text, `\~`) + "&#126;"
	}
	// An exclamation mark would turn a link into a picture, and a heading would lose a last #.
	if strings.HasSuffix(text+after, "!") && is(node.NextSibling, "a") ||
		is(node.Parent, headings) && strings.HasSuffix(text, "#") && text != `\#` {
		text = text[:len(text)-1] + `\` + text[len(text)-1:]
	}
	if after == "" && is(node.NextSibling, "a img") && openAddress.MatchString(text) {
		after = " "
	}
	return before + text + after
}
