package document

import (
	"bytes"
	"regexp"
	"strings"
	"unicode/utf8"

	"golang.org/x/text/encoding/charmap"
	"golang.org/x/text/encoding/htmlindex"
	"golang.org/x/text/encoding/unicode"

	"holdfast/backend/format/markdown"
)

var (
	charsetDeclaration = regexp.MustCompile(`(?i)<(?:meta[^>]+charset|\?xml[^>]+encoding)\s*=\s*["']?([\w-]+)`)
	newlines           = strings.NewReplacer("\r\n", "\n", "\r", "\n")
)

func declaredCharset(page []byte) string {
	if found := charsetDeclaration.FindSubmatch(beginning(page)); found != nil {
		return string(found[1])
	}
	return ""
}

// wideCharset recognises UTF-16 by its byte order mark, or by two Latin characters at its start.
func wideCharset(content []byte) string {
	var start [4]byte
	copy(start[:], content)
	switch zeros := [4]bool{start[0] == 0, start[1] == 0, start[2] == 0, start[3] == 0}; {
	case bytes.HasPrefix(content, []byte("\xff\xfe")), zeros == [4]bool{false, true, false, true}:
		return "utf-16le"
	case bytes.HasPrefix(content, []byte("\xfe\xff")), zeros == [4]bool{true, false, true, false}:
		return "utf-16be"
	}
	return ""
}

// decode returns content as UTF-8 with LF line ends. Valid UTF-8 does not arise by chance, so it overrides the declared character set.
func (d *draft) decode(content []byte, charset string) string {
	charset = strings.ToLower(charset)
	if wide := wideCharset(content); wide != "" {
		charset = wide
	} else if utf8.Valid(content) && charset != "iso-2022-jp" {
		charset = "utf-8"
	} else if among(charset, "utf-8 utf8 utf-16 unicode") {
		charset = ""
	}
	encoding, err := htmlindex.Get(charset)
	if err != nil {
		d.warn(charsetGuessed)
		encoding = charmap.Windows1252
		if valid := bytes.ToValidUTF8(content, nil); len(valid)-utf8.RuneCount(valid) > len(content)-len(valid) {
			encoding = unicode.UTF8 // Only a few characters are damaged.
		}
	}
	content, _ = encoding.NewDecoder().Bytes(content) // The decoders replace invalid input.
	return newlines.Replace(strings.TrimPrefix(string(content), "\ufeff"))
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
