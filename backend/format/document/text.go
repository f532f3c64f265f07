package document

import (
	"regexp"
	"strings"

	"holdfast/backend/format/charset"
	"holdfast/backend/format/markdown"
)

var newlines = strings.NewReplacer("\r\n", "\n", "\r", "\n")

func declaredCharset(page []byte) string { return charset.Declared(beginning(page)) }

// decode returns content as UTF-8 with LF line ends, and warns if nothing says which encoding it has.
func (d *draft) decode(content []byte, declared string) string {
	text, isAssumed := charset.Decode(content, declared)
	if isAssumed {
		d.warn(charsetGuessed)
	}
	return newlines.Replace(text)
}

// readText reads plain text, whose lines and spaces stay as they are.
func (d *draft) readText(text string) error {
	if len(text) > TextBytesMax {
		return invalid(documentTooLarge)
	}
	d.body = element("body")
	addText(add(d.body, verbatim), markdown.Escape(printable(text)))
	return nil
}

// wikiHeading matches a heading of DokuWiki or MediaWiki.
var wikiHeading = regexp.MustCompile(`(?m)^={2,6} ?\pL[^=\n]*={2,6}\s*$`)
