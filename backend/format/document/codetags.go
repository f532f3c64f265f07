package document

import (
	"regexp"
	"strings"

	"golang.org/x/net/html/atom"
)

var (
	// One expression for both would take quadratic time if end tags are missing.
	preElement  = regexp.MustCompile(`(?is)<pre[\s>].*?</pre>`)
	codeElement = regexp.MustCompile(`(?is)<code[\s>].*?</code>`)

	// tagInCode matches what a parser takes for the start of a tag, unless it has a prefix as those of Word do.
	tagInCode = regexp.MustCompile(`<(/?)([A-Za-z][\w.-]*)([^\w:<]|$)`)
	// generatedEnd matches the end tag of an icon or a custom element, which a highlighter or a framework writes.
	generatedEnd = regexp.MustCompile(`</(svg|[a-z]+-[a-z-]*)>`)
)

// escapeTagsInCode keeps the placeholders, here documents and XML that an author has typed into code without escaping them. A parser would
// drop them, and with "<<END" also all that follows up to the next tag. An unknown element that ends on its own line only colours a word.
func escapeTagsInCode(page string) string {
	if len(page) > MarkupBytesMax {
		return page // The parser refuses it.
	}
	return codeElement.ReplaceAllStringFunc(preElement.ReplaceAllStringFunc(page, escapeTypedTags), escapeTypedTags)
}

func escapeTypedTags(code string) string {
	isTyped := false
	for line := range strings.Lines(code) {
		open := 0
		for _, tag := range tagInCode.FindAllStringSubmatch(line, -1) {
			if !isHTMLName(tag[2]) {
				open += 1 - 2*len(tag[1])
			}
		}
		isTyped = isTyped || open > 0
	}
	if !isTyped || generatedEnd.MatchString(code) {
		return code
	}
	return tagInCode.ReplaceAllStringFunc(code, func(tag string) string {
		if isHTMLName(tagInCode.FindStringSubmatch(tag)[2]) {
			return tag
		}
		return "&lt;" + tag[1:]
	})
}

// isHTMLName is false for the names of attributes that are also common placeholders.
func isHTMLName(name string) bool {
	name = strings.ToLower(name)
	return atom.Lookup([]byte(name)) != 0 && !among(name, "title name value type template id")
}
