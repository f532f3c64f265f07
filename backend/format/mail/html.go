package mail

import (
	"net/url"
	"regexp"
	"slices"
	"strings"
	"unicode"
	"unicode/utf8"

	"golang.org/x/net/html"

	"holdfast/backend/format/budget"
	"holdfast/backend/format/markdown"
	"holdfast/backend/format/wordmarkup"
)

const (
	pageBytesMax = 4 << 20
	nestingMax   = 10 // of quotes and lists; deeper ones are not indented further
)

var (
	hiddenStyle = regexp.MustCompile(`(?i)display\s*:\s*none|visibility\s*:\s*hidden`)
	struckStyle = regexp.MustCompile(`(?i)text-decoration(-line)?\s*:[^;]*line-through`)
	linkScheme  = regexp.MustCompile(`(?i)^(https?://|mailto:|tel:)`)
	whiteSpace  = regexp.MustCompile(`[ \t\r\n\f\v]+`)
	// openAddress matches text that ends in a web address, which would take in the markup that follows it.
	openAddress = regexp.MustCompile(`(://|www\.)\S*$`)
	// inlinePicture matches the Markdown of a picture whose address is still a File.Placeholder.
	inlinePicture = regexp.MustCompile(`!\[(?:\\.|[^\]\\])*\]\(cid:[0-9a-f]+\)`)
	emphasis      = map[string]string{"b": "**", "strong": "**", "i": "*", "em": "*", "s": "~~", "del": "~~", "strike": "~~", "code": "`"}
)

// span is a piece of a line with one format.
type span struct {
	text, mark, link string
	picture          string            // the image's File.Placeholder
	shiftDepth       int               // how many raised or lowered elements enclose it
	addresses        *budget.Allowance // of the whole mail, because each line and format within a link repeats its address
}

// converter writes the Markdown of an HTML mail line by line.
type converter struct {
	placeholders map[string]string // by Content-ID
	out          strings.Builder
	line         []span
	prefix       []string // what the open quotes and list items put before each line
	marker       string   // what the next line has in place of the last prefix: a bullet or a number
	head         string   // the marker of the open heading
	gap          bool     // the next line starts a paragraph
	last         string   // the prefix of the previous line
	inCell       bool     // the lines become a table cell, which cannot hold a heading

	items      [nestingMax + 1]listItem // by the number of prefixes, the item whose list Markdown would continue
	label      string                   // what the next line starts with in a list that Markdown cannot express
	labelDepth int                      // how many items of such lists are open
}

// fromHTML converts the visible content of an HTML mail to Markdown. Only images that came with the mail are kept; placeholders maps the
// Content-ID of each to the temporary address that stands for it until the file is stored.
func fromHTML(page string, placeholders map[string]string) string {
	page = truncate(page, pageBytesMax)
	root, err := budget.ParseHTML(page)
	if err != nil {
		root = flattened(page)
	}
	wordmarkup.Normalise(root) // An unknown symbol shows as the replacement character.
	c := &converter{placeholders: placeholders}
	c.convertBlock(root, span{addresses: budget.Repeated(len(page))}, true)
	return strings.TrimSpace(c.out.String())
}

// flattened returns the words of a page that is nested too deeply to be parsed, with a line for each block.
func flattened(page string) *html.Node {
	root, isHidden := &html.Node{Type: html.DocumentNode}, false
	for tokens := html.NewTokenizer(strings.NewReader(page)); tokens.Next() != html.ErrorToken; {
		switch token := tokens.Token(); {
		case token.Type == html.TextToken && !isHidden:
			root.AppendChild(&html.Node{Type: html.TextNode, Data: token.Data})
		case token.Type != html.TextToken:
			isHidden = token.Type == html.StartTagToken && slices.Contains([]string{"script", "style", "title"}, token.Data)
			if slices.Contains([]string{"br", "div", "p", "li", "td", "th", "blockquote"}, token.Data) {
				root.AppendChild(&html.Node{Type: html.ElementNode, Data: "div"})
			}
		}
	}
	return root
}

// attribute returns the trimmed value of an element's attribute, or "" if it has none.
func attribute(node *html.Node, name string) string {
	if at := slices.IndexFunc(node.Attr, func(a html.Attribute) bool { return a.Key == name }); at >= 0 {
		return strings.TrimSpace(node.Attr[at].Val)
	}
	return ""
}

func isVisibleElement(node *html.Node) bool {
	return node.Type == html.ElementNode && !hiddenStyle.MatchString(attribute(node, "style"))
}

// convertChildren converts a node's text and visible child elements, numbering the items of an ordered list.
func (c *converter) convertChildren(node *html.Node, format span) {
	if struckStyle.MatchString(attribute(node, "style")) {
		format.mark = "~~"
	}
	number, step := numbering(node)
	for child := range node.ChildNodes() {
		switch {
		case child.Type == html.TextNode:
			format.text = child.Data
			c.add(format)
		case !isVisibleElement(child):
		case child.Data == "li":
			number = numberAttribute(child, "value", number)
			c.convertListItem(child, format, number)
			number += step
		default:
			c.convertElement(child, format)
		}
	}
}

// convertElement writes the Markdown for one element and its content, in the format inherited from its parents. Scripts, styles and the
// head are dropped.
func (c *converter) convertElement(node *html.Node, format span) {
	switch name := node.Data; name {
	case "head", "script", "style", "title", "template":
	case "br":
		c.gap = c.gap || len(c.line) == 0
		c.endLine()
	case "hr":
		c.convertBlock(node, format, true)
		c.write("---")
		c.gap = true
	case "img":
		id, _ := url.PathUnescape(strings.TrimPrefix(attribute(node, "src"), "cid:")) // a malformed one names no picture
		format.text, format.picture = attribute(node, "alt"), c.placeholders[id]
		c.add(format)
	case "a":
		if address := attribute(node, "href"); linkScheme.MatchString(address) {
			format.link = address
		}
		c.convertChildren(node, format)
	case "td", "th":
		c.add(span{text: " "})
		c.convertChildren(node, format)
	case "blockquote":
		c.endLine()
		c.gap = true
		c.withPrefix("> ", func() { c.convertBlock(node, format, true) })
	case "pre":
		c.convertPreformatted(node)
	case "h1", "h2", "h3", "h4", "h5", "h6":
		c.endLine()
		if !c.inCell {
			c.head = strings.Repeat("#", int(name[1]-'0')) + " "
		}
		c.convertBlock(node, format, true)
		c.head = ""
	case "table":
		c.convertTable(node, format)
	case "p", "ul", "ol", "dl":
		c.convertBlock(node, format, true)
	case "div", "tr", "dt", "dd", "caption", "section", "article", "header", "footer", "address", "center", "figure", "details", "summary":
		c.convertBlock(node, format, false)
	default:
		if mark := emphasis[name]; mark != "" && format.mark != "~~" { // Striking out changes the meaning, so it prevails.
			format.mark = mark
		}
		c.convertInline(node, format)
	}
}

// convertBlock converts a node's content on lines of its own, with an empty line before and after if paragraph is true.
func (c *converter) convertBlock(node *html.Node, format span, paragraph bool) {
	c.endLine()
	c.gap = c.gap || paragraph
	c.convertChildren(node, format)
	c.endLine()
	c.gap = c.gap || paragraph
}

// withPrefix calls write with one more quote or list prefix before each line, unless nestingMax is reached.
func (c *converter) withPrefix(prefix string, write func()) {
	if len(c.prefix) < nestingMax {
		c.prefix = append(c.prefix, prefix)
		defer func() { c.prefix = c.prefix[:len(c.prefix)-1] }()
	}
	write()
}

// convertPreformatted writes preformatted text as a code block, in which nothing needs escaping.
func (c *converter) convertPreformatted(node *html.Node) {
	var text strings.Builder
	for part := range node.Descendants() {
		if part.Type == html.TextNode {
			text.WriteString(part.Data)
		} else if part.Data == "br" || part.Data == "div" {
			text.WriteByte('\n')
		}
	}
	c.endLine()
	c.gap = true
	for line := range strings.SplitSeq(codeBlock(strings.Trim(text.String(), "\n")), "\n") {
		c.write(line)
	}
	c.gap = true
}

// codeBlock returns the Markdown that shows a text as it is, in a monospaced font.
func codeBlock(text string) string {
	fence := codeFence
	for strings.Contains(text, fence) {
		fence += fence
	}
	return fence + "\n" + text + "\n" + fence
}

// add appends a span to the current line, collapsing white space as a browser does.
func (c *converter) add(next span) {
	next.text = whiteSpace.ReplaceAllString(next.text, " ")
	if len(c.line) == 0 || strings.HasSuffix(c.line[len(c.line)-1].text, " ") {
		next.text = strings.TrimPrefix(next.text, " ")
	}
	if next.text != "" || next.picture != "" {
		if next.link != "" && next.addresses.Spend(len(next.link)) != nil {
			next.link = ""
		}
		next.text = strings.ReplaceAll(next.text, "\u00a0", " ")
		c.line = append(c.line, next)
	}
}

// endLine renders and writes the current line's spans. A line of only white space becomes a paragraph break.
func (c *converter) endLine() {
	if line := strings.TrimRightFunc(renderSpans(c.line), unicode.IsSpace); line != "" {
		if c.head != "" && strings.HasSuffix(line, "#") { // Markdown drops the last run of # from a heading
			line += " #"
		}
		words := strings.TrimLeft(line, " ")
		start := c.head + c.label
		c.label = ""
		c.write(start + strings.Repeat("\u00a0", len(line)-len(words)) + words) // they are rendered as ordinary spaces
	} else if len(c.line) > 0 {
		c.gap = true
	}
	c.line = nil
}

// write outputs one finished line after the current quote prefix or list marker, preceded by an empty line if a paragraph starts.
func (c *converter) write(line string) {
	c.endLabel()
	clear(c.items[len(c.prefix):])
	prefix := strings.Join(c.prefix, "")
	if c.gap {
		c.out.WriteString(strings.TrimRight(min(prefix, c.last), " ") + "\n") // the shorter one, so that a quote that ends is closed
	}
	if c.last = prefix; c.marker != "" {
		prefix = c.marker
	}
	c.out.WriteString(prefix + line + "\n")
	c.gap, c.marker = false, ""
}

// renderSpans returns the Markdown of one line. It drops a format that Markdown cannot express at its place, and never a character.
func renderSpans(spans []span) string {
	var out, plain strings.Builder
	markup := func(text string) {
		before := escapeFragment(plain.String())
		if strings.HasSuffix(before, "!") { // it would turn a link into a picture
			before = before[:len(before)-1] + `\!`
		}
		if openAddress.MatchString(before) {
			before += " "
		}
		out.WriteString(before + text)
		plain.Reset()
	}
	for len(spans) > 0 {
		var current span
		current, spans = firstRun(spans)
		words := strings.TrimSpace(current.text)
		lead, trail, _ := strings.Cut(current.text, words)
		plain.WriteString(lead)
		last, _ := utf8.DecodeLastRuneInString(words)
		opens := out.Len()+plain.Len() == 0 || strings.HasSuffix(plain.String(), " ")
		closes := trail != "" || len(spans) == 0 || strings.HasPrefix(spans[0].text, " ") ||
			(unicode.IsLetter(last) || unicode.IsDigit(last)) && !strings.Contains(spans[0].text, "@") // an address would take in the mark
		if current.mark == "~~" && words != "" && current.link == "" { // It is worth the spaces that Markdown needs around it.
			if !opens {
				plain.WriteString(" ")
			}
			if !closes {
				trail = " "
			}
			opens, closes = true, true
		}
		switch {
		case current.picture != "":
			markup("!" + markdown.Link(words, current.picture))
		case words != "" && current.link != "" && words != strings.TrimPrefix(current.link, "mailto:"):
			markup(markdown.Link(words, current.link))
		case words != "" && current.mark == "`" && opens && !strings.Contains(words, "`"):
			markup("`" + words + "`")
		case words != "" && current.mark != "" && current.mark != "`" && opens && closes && !strings.Contains(words, "~") &&
			!openAddress.MatchString(words):
			markup(current.mark + markdown.Escape(words) + current.mark)
		default:
			plain.WriteString(words)
		}
		plain.WriteString(trail)
	}
	return out.String() + escapeFragment(plain.String())
}

// firstRun joins the leading spans that have the same format.
func firstRun(spans []span) (run span, rest []span) {
	run = spans[0]
	if run.picture != "" {
		return span{text: run.text, picture: run.picture}, spans[1:]
	}
	var text strings.Builder
	for ; len(spans) > 0 && spans[0].picture == "" && spans[0].mark == run.mark && spans[0].link == run.link; spans = spans[1:] {
		text.WriteString(spans[0].text)
	}
	run.text = text.String()
	return run, spans
}

// escapeFragment escapes part of a line for Markdown. Its leading and trailing spaces are kept as they are, because they separate
// words.
func escapeFragment(text string) string {
	words := strings.TrimSpace(text)
	lead, trail, _ := strings.Cut(text, words)
	return lead + markdown.Escape(words) + trail
}
