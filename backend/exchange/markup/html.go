// Package markup converts the text formats of other tools, HTML and Jira's wiki markup, to Markdown.
package markup

import (
	"cmp"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"golang.org/x/net/html"

	"holdfast/backend/format/markdown"
)

var tags = regexp.MustCompile(
	`(?i)</?(a|b|blockquote|br|code|div|em|h[1-6]|hr|i|img|li|ol|p|pre|s|span|strong|table|td|th|tr|u|ul|font|html|body)(\s[^<>]*=[^<>]*)?\s*/?>`,
)

// IsHTML reports whether a text is formatted with known HTML tags, and does not merely quote them. "<name>" is not one, and neither
// is the middle of "a<b and c>d".
func IsHTML(text string) bool {
	return strings.Contains(text, "<") && tags.MatchString(text) && !quotesHTML(text)
}

// IsEscapedHTML reports whether a whole text is HTML whose tags are written as character references, as in GLPI's database.
func IsEscapedHTML(text string) bool {
	return (strings.HasPrefix(text, "&lt;") || strings.HasPrefix(text, "&#60;")) && IsHTML(html.UnescapeString(text))
}

// ownPicture matches a picture that is not on the web.
var ownPicture = regexp.MustCompile(`(?i)(<|&lt;)img\s[^<>]*src=["']?(data:|cid:|/[^/])`)

// HasOwnPictures reports whether HTML shows pictures that are embedded or stored in its tool, which the conversion cannot keep.
func HasOwnPictures(text string) bool {
	return strings.Contains(text, "src=") && ownPicture.MatchString(text)
}

// hidden lists the elements whose text is not displayed.
var hidden = map[string]bool{"script": true, "style": true, "head": true, "title": true, "template": true}

// inline maps inline elements to their Markdown delimiters.
var inline = map[string]string{"b": "**", "strong": "**", "em": "_", "i": "_", "code": "`", "s": "~~", "del": "~~"}

// blocks are the elements that stand apart from the text around them and have no Markdown of their own.
var blocks = strings.Fields(`p div table blockquote address article aside caption center dd details dl dt fieldset figcaption figure
	footer form header legend main nav option section summary`)

// writer collects Markdown block by block.
type writer struct {
	out     strings.Builder
	lists   []int // for each open list: the next number, or 0 if it is unordered
	links   []string
	closed  map[string]bool // the elements that have an end tag
	hidden  int
	pre     int
	inCode  bool
	escapes bool
	isTyped bool // plain text with a few tags, in which line breaks and unknown tags are content
}

// FromHTML converts HTML to Markdown, keeping paragraphs, lists, links and emphasis.
func FromHTML(text string) string {
	text = journalHTML.ReplaceAllString(text, "$1")
	if blockTags.MatchString(text) {
		return (&writer{}).convert(text)
	}
	return (&writer{isTyped: true}).convert(doubledBreak.ReplaceAllString(text, "\n"))
}

var (
	// ServiceNow marks the HTML within a plain text.
	journalHTML  = regexp.MustCompile(`(?s)\[code\](\s*<.*?)\[/code\]`)
	blockTags    = regexp.MustCompile(`(?i)<(p|div|li|table|h[1-6]|html|body)[\s>]`)
	doubledBreak = regexp.MustCompile(`(?i)</?br\s*/?> *\r?\n`)
)

// FromStrictHTML is like FromHTML for a text that is known to be nothing but HTML. Characters that Markdown would interpret stay literal.
func FromStrictHTML(text string) string { return (&writer{escapes: true}).convert(text) }

// FromPlain converts a part of a plain text to Markdown, and keeps the white space that separates it from the other parts.
func FromPlain(text string) string {
	words := strings.TrimSpace(text)
	return strings.Replace(text, words, markdown.Escape(words), 1)
}

func (w *writer) convert(text string) string {
	w.closed = map[string]bool{}
	for _, end := range endTags.FindAllStringSubmatch(text, -1) {
		w.closed[strings.ToLower(end[1])] = true
	}
	tokens := html.NewTokenizer(strings.NewReader(text))
	for {
		switch tokens.Next() {
		case html.ErrorToken:
			if rest := string(tokens.Raw()); w.isTyped || !strings.Contains(rest, "=") { // Otherwise an export has cut a tag short.
				w.out.WriteString(markdown.Escape(rest))
			}
			return tidy(w.out.String())
		case html.TextToken:
			w.writeText(string(tokens.Text()))
		case html.StartTagToken, html.SelfClosingTagToken:
			raw := string(tokens.Raw())
			token := tokens.Token()
			if w.hidden == 0 && w.isText(&token) {
				tokens.NextIsNotRawText()
				w.out.WriteString(markdown.Escape(raw))
			} else {
				w.startTag(&token)
			}
		case html.EndTagToken:
			name, _ := tokens.TagName()
			w.endTag(string(name))
		}
	}
}

var endTags = regexp.MustCompile(`</([\w:-]+)`)

// openElements need no end tag.
var openElements = []string{"br", "dd", "dt", "hr", "img", "meta", "wbr"}

// isText reports whether what looks like a start tag is an address, a placeholder such as <server>, or a mention of a tag.
func (w *writer) isText(token *html.Token) bool {
	if strings.Contains(token.Data, "@") || strings.HasPrefix(token.Data, "http") || w.isTyped && token.DataAtom == 0 {
		return true
	}
	if w.isTyped && !w.closed[token.Data] && token.Type == html.StartTagToken && !slices.Contains(openElements, token.Data) {
		return true
	}
	hasValues := slices.ContainsFunc(token.Attr, func(a html.Attribute) bool { return a.Val != "" })
	if w.closed[token.Data] || hasValues || token.Type == html.SelfClosingTagToken || strings.Contains(token.Data, ":") {
		return false
	}
	return token.DataAtom == 0
}

var spaces = regexp.MustCompile(`[ \t\r\n]+`)

// writeText writes a text node, collapsing white space outside <pre> and dropping the text of hidden elements.
func (w *writer) writeText(raw string) {
	if w.hidden > 0 {
		return
	}
	text := raw
	if !w.escapes { // exported files often encode entities twice
		text = html.UnescapeString(raw)
	}
	if w.pre == 0 && !w.isTyped {
		text = spaces.ReplaceAllString(text, " ")
		if text == " " && strings.HasSuffix(w.out.String(), "\n") {
			return
		}
	}
	isAddress := len(w.links) > 0 && strings.Contains(text, "://") // A link must not contain an autolink.
	if w.pre == 0 && !w.inCode && !isAddress && (w.escapes || IsFragile(text)) {
		text = FromPlain(text)
	}
	w.out.WriteString(strings.ReplaceAll(text, "\u00a0", " "))
}

// attribute returns the value of a tag's attribute, or "" if it has none of that name.
func attribute(token *html.Token, name string) string {
	for _, a := range token.Attr {
		if a.Key == name {
			return a.Val
		}
	}
	return ""
}

// startTag writes the Markdown that opens an element, and tracks open lists, links and hidden elements. An image on the web becomes a link,
// and any other its alt text.
func (w *writer) startTag(token *html.Token) {
	if hidden[token.Data] && token.Type == html.StartTagToken {
		w.hidden++
	}
	w.inCode = w.inCode || token.Data == "code"
	if slices.Contains(blocks, token.Data) {
		w.out.WriteString("\n\n")
	}
	switch name := token.Data; name {
	case "br", "tr":
		w.out.WriteString("\n")
	case "td", "th":
		if written := strings.TrimRight(w.out.String(), " "); written != "" && !strings.HasSuffix(written, "\n") {
			w.out.WriteString(" | ")
		}
	case "hr":
		w.out.WriteString("\n\n---\n\n")
	case "h1", "h2", "h3", "h4", "h5", "h6":
		w.out.WriteString("\n\n" + strings.Repeat("#", int(name[1]-'0')) + " ")
	case "ul":
		w.lists = append(w.lists, 0)
		w.out.WriteString("\n")
	case "ol":
		w.lists = append(w.lists, 1)
		w.out.WriteString("\n")
	case "li":
		w.startListItem()
	case "pre":
		w.pre++
		w.out.WriteString("\n\n```\n")
	case "a":
		w.links = append(w.links, attribute(token, "href"))
		w.out.WriteString("[")
	case "img":
		label, address := attribute(token, "alt"), attribute(token, "src")
		if strings.HasPrefix(address, "http") && len(w.links) == 0 && attribute(token, "width") != "1" { // Tracking pixels say nothing.
			label = markdown.Link(cmp.Or(label, address), address)
		}
		w.out.WriteString(label)
	default:
		w.out.WriteString(inline[name])
	}
}

// startListItem writes the indented bullet or next number of the innermost list.
func (w *writer) startListItem() {
	if len(w.lists) == 0 {
		w.lists = append(w.lists, 0)
	}
	last := len(w.lists) - 1
	mark := "- "
	if number := w.lists[last]; number > 0 {
		mark = strconv.Itoa(number) + ". "
		w.lists[last]++
	}
	const levelsMax = 20 // Deeper lists are not indented further, or the output would grow quadratically.
	w.out.WriteString("\n" + strings.Repeat("  ", min(last, levelsMax)) + mark)
}

// endTag writes the Markdown that closes an element, and ends the list, link or hidden element that it opened.
func (w *writer) endTag(name string) {
	if hidden[name] && w.hidden > 0 {
		w.hidden--
	}
	w.inCode = w.inCode && name != "code"
	if slices.Contains(blocks, name) {
		w.out.WriteString("\n\n")
	}
	switch name {
	case "br": // Browsers read </br> as a line break.
		w.out.WriteString("\n")
	case "h1", "h2", "h3", "h4", "h5", "h6":
		w.out.WriteString("\n\n")
	case "ul", "ol":
		if len(w.lists) > 0 {
			w.lists = w.lists[:len(w.lists)-1]
		}
		w.out.WriteString("\n\n")
	case "pre":
		w.pre = max(0, w.pre-1)
		w.out.WriteString("\n```\n\n")
	case "a":
		if len(w.links) > 0 {
			w.out.WriteString("](" + w.links[len(w.links)-1] + ")")
			w.links = w.links[:len(w.links)-1]
		}
	default:
		w.out.WriteString(inline[name])
	}
}

var (
	lineEnd    = regexp.MustCompile(`[ \t]+\n`)
	emptyLines = regexp.MustCompile(`\n{3,}`)
)

// tidy trims trailing spaces and leaves one empty line between paragraphs.
func tidy(text string) string {
	text = lineEnd.ReplaceAllString(text, "\n")
	return strings.TrimSpace(emptyLines.ReplaceAllString(text, "\n\n"))
}
