package attachment

import (
	"archive/zip"
	"bytes"
	"errors"
	"html"
	"io"
	"regexp"
	"strings"
	"unicode/utf8"

	"golang.org/x/text/encoding/charmap"
	"golang.org/x/text/encoding/unicode"
	"golang.org/x/text/transform"
)

// WordsBytesMax bounds what is read of a file for its words, packed or unpacked.
const WordsBytesMax = 32 << 20

var (
	// Word cuts a paragraph into runs wherever somebody stopped typing.
	withinParagraph = regexp.MustCompile(`</?w:(r|t|rPr|rFonts|b|i|sz|szCs|lang|color|proofErr)\b[^>]*>`)
	tag             = regexp.MustCompile(`<[^>]*>`)
)

// Words gives the text of a text file, or of those in an office document or ZIP. whole is false where there is more, as in a picture or a PDF.
func Words(content []byte) (words string, whole bool) {
	packed, err := zip.NewReader(bytes.NewReader(content), int64(len(content)))
	if err != nil {
		return plainWords(content)
	}
	var all strings.Builder
	room, whole := int64(WordsBytesMax), true
	for _, file := range packed.File {
		part, err := file.Open()
		if err != nil {
			return all.String(), false
		}
		raw, err := io.ReadAll(io.LimitReader(part, room))
		room -= int64(len(raw))
		text, plain := plainWords(raw)
		if strings.HasSuffix(file.Name, ".xml") {
			text = html.UnescapeString(tag.ReplaceAllString(withinParagraph.ReplaceAllString(text, ""), " "))
		}
		all.WriteString(file.Name + "\n" + text + "\n")
		whole = errors.Join(err, part.Close()) == nil && whole && plain && room > 0
	}
	return all.String(), whole
}

func plainWords(content []byte) (string, bool) {
	decoder := charmap.Windows1252.NewDecoder()
	if utf8.Valid(content) {
		decoder = unicode.UTF8.NewDecoder()
	}
	text, _, err := transform.Bytes(unicode.BOMOverride(decoder), content)
	if err != nil || bytes.ContainsRune(text, 0) || bytes.HasPrefix(text, []byte("%PDF")) {
		return "", false
	}
	return string(text), true
}
