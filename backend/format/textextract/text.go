package textextract

import (
	"bytes"
	"html"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"unicode/utf8"

	"holdfast/backend/format/charset"
)

// decodeText returns a text as UTF-8, or nothing for binary content. If nothing names its encoding, its lines with other letters than ASCII
// follow in each usual code page, because a search must find their words and has nobody to ask.
func decodeText(content []byte) []string {
	text, isAssumed := charset.Decode(content, charset.Declared(content[:min(len(content), 1<<10)]))
	if strings.ContainsRune(text, 0) {
		return nil
	}
	texts := []string{text}
	if !isAssumed {
		return texts
	}
	var doubtful []byte
	for line := range bytes.Lines(content) {
		if !utf8.Valid(line) {
			doubtful = append(doubtful, line[:min(len(line), TextBytesMax-len(doubtful))]...)
		}
	}
	for _, name := range charset.CodePages {
		if other := charset.From(name, doubtful); !slices.Contains(texts, other) {
			texts = append(texts, other)
		}
	}
	return texts
}

var (
	// Word splits a paragraph into runs wherever typing paused, and other formats wherever the style changes.
	withinParagraph = regexp.MustCompile(
		`</?(?:(?:w|a):(?:r|t|rPr|rFonts|b|i|sz|szCs|lang|color|proofErr)|text:span|span|b|i|em|strong)\b[^>]*>`,
	)
	tag          = regexp.MustCompile(`<[^>]*>`)
	markupBegins = regexp.MustCompile(`\A\s*<[?!a-zA-Z]`)
)

// textVariants returns a text as written and, for HTML or XML, also without tags. Both matter, because an author's name may be in an
// attribute. RTF is returned only without markup. name is the file name, whose ending ".xml" marks the text as XML.
func textVariants(name, text string) []string {
	switch {
	case strings.HasPrefix(text, `{\rtf`):
		return []string{stripRTF(text)}
	case markupBegins.MatchString(text), strings.HasSuffix(name, ".xml"):
		return []string{
			html.UnescapeString(text), html.UnescapeString(tag.ReplaceAllString(withinParagraph.ReplaceAllString(text, ""), " ")),
		}
	}
	return []string{text}
}

var rtfControl = regexp.MustCompile(`\\u(-?\d{1,5}) ?(?:\\'[[:xdigit:]]{2}|\?)?|\\'([[:xdigit:]]{2})|\\([a-z]+)-?\d* ?|[{}\r\n]`)

// stripRTF returns the text of an RTF document, decoding escaped characters and removing control words and braces.
func stripRTF(text string) string {
	return rtfControl.ReplaceAllStringFunc(text, func(control string) string {
		parts := rtfControl.FindStringSubmatch(control)
		if number, err := strconv.Atoi(parts[1]); err == nil {
			return string(rune(uint16(number)))
		}
		if code, err := strconv.ParseUint(parts[2], 16, 8); err == nil {
			return charset.ToUTF8(string([]byte{byte(code)}))
		}
		switch parts[3] {
		case "par", "line", "tab", "cell", "row", "author", "operator", "title":
			return " "
		}
		return ""
	})
}

// compoundFileMagic starts Word, Excel and Outlook files from before 2007, and newer ones with a password.
var compoundFileMagic = []byte{0xd0, 0xcf, 0x11, 0xe0}

// decodeAllWays returns the bytes of a compound file (an old Office document) decoded as Windows-1252 and as UTF-16 at even and odd
// offsets. That exposes its texts without parsing its structure.
func decodeAllWays(content []byte) []string {
	return []string{charset.From("windows-1252", content), charset.From("utf-16le", content), charset.From("utf-16le", content[1:])}
}
