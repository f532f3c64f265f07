package mail

import (
	"bytes"
	"cmp"
	"fmt"
	"io"
	"regexp"
	"slices"
	"strings"
	"unicode/utf8"

	"github.com/jhillyerd/enmime/v2"
	"golang.org/x/text/encoding/charmap"

	"holdfast/backend/format/charset"
)

var (
	encodedWord = regexp.MustCompile(`=\?([^?\s*]*)(?:\*[\w-]*)?\?([bBqQ])\?([^?]*)\?=`)
	// namePiece matches a piece of a file name in the form of RFC 2231: its number, the star that says that it is encoded, and its value.
	namePiece  = regexp.MustCompile(`(?i);\s*(?:file)?name(\*\d+)?(\*)?=(?:"([^"]*)"|([^;]*))`)
	textParser = enmime.NewParser(enmime.DisableTextConversion(true))
	wordParser = enmime.NewParser(enmime.DisableCharacterDetection(true)) // detection is slow, and unreliable for a few words
)

// decodeHeader decodes the encoded words of RFC 2047, even those with the wrong padding or an unknown character set, and characters that
// are split between two words.
func decodeHeader(value string) string {
	var out strings.Builder
	var pending []byte
	declared, done := "", 0
	for _, at := range encodedWord.FindAllStringSubmatchIndex(value, -1) {
		between, next, text := value[done:at[0]], value[at[2]:at[3]], []byte(value[at[6]:at[7]])
		if done > 0 && strings.TrimSpace(between) == "" {
			between = ""
		}
		if between != "" || !strings.EqualFold(next, declared) {
			out.WriteString(decodeWords(pending, declared) + toUTF8(between))
			pending = nil
		}
		if declared, done = next, at[1]; strings.EqualFold(value[at[4]:at[5]], "q") {
			pending = appendUnescaped(pending, bytes.ReplaceAll(text, []byte("_"), []byte(" ")), '=')
		} else if decoded, damaged := decodeBase64(text); !damaged || utf8.Valid(decoded) {
			pending = append(pending, decoded...)
		} else {
			pending = append(pending, text...)
		}
	}
	return out.String() + decodeWords(pending, declared) + toUTF8(value[done:])
}

// extendedName returns the file name in a header if it states its character set (RFC 2231), or "". The parser knows only UTF-8 there.
func extendedName(header string) string {
	pieces := slices.DeleteFunc(namePiece.FindAllStringSubmatch(header, -1), func(piece []string) bool { return piece[1]+piece[2] == "" })
	slices.SortStableFunc(pieces, func(a, b []string) int { return cmp.Or(len(a[1])-len(b[1]), cmp.Compare(a[1], b[1])) })
	var name []byte
	for _, piece := range pieces {
		if value := piece[3] + strings.TrimSpace(piece[4]); piece[2] == "" {
			name = append(name, value...)
		} else {
			name = appendUnescaped(name, []byte(value), '%')
		}
	}
	if fields := bytes.SplitN(name, []byte("'"), 3); len(fields) == 3 && pieces[0][2] != "" {
		return decodeWords(fields[2], string(fields[0]))
	}
	return ""
}

// decodeWords converts a piece of a header to UTF-8.
func decodeWords(words []byte, declared string) string {
	if declared != "" && !strings.EqualFold(declared, "utf-8") {
		words = decodeText(wordParser, words, "text/plain", declared)
	}
	return toUTF8(string(words))
}

// decodeBody converts a mail's text to UTF-8. Scripts often send UTF-8 under the name of a Western code page, or under none.
func decodeBody(text []byte, media, declared string) []byte {
	_, isSingleByte := charset.Lookup(declared).(*charmap.Charmap)
	if (isSingleByte || declared == "") && utf8.Valid(text) && utf8.RuneCount(text) < len(text) {
		return text
	}
	return decodeText(textParser, text, media, declared)
}

// decodeText converts a text from the character set that it evidently has, or else from the declared one, or else from the one that an
// HTML page names itself. It leaves the text unchanged if none is known. The library offers this only for a whole message.
func decodeText(parser *enmime.Parser, text []byte, media, declared string) []byte {
	header := "Content-Type: " + cmp.Or(media, "text/plain")
	if declared != "" {
		header += fmt.Sprintf("; charset=%+q", declared)
	}
	e, err := parser.ReadEnvelope(io.MultiReader(strings.NewReader(header+"\n\n"), bytes.NewReader(text)))
	switch {
	case err != nil:
		return text
	case e.Root.Charset == "" && e.HTML != "":
		return []byte(e.HTML)
	}
	return e.Root.Content
}

// toUTF8 returns valid UTF-8 without NUL characters.
func toUTF8(text string) string { return charset.ToUTF8(strings.ReplaceAll(text, "\x00", "")) }
