// Package charset converts text to UTF-8. It goes by what a text says about itself and by whether it is valid UTF-8, and never by its
// language.
package charset

import (
	"bytes"
	"regexp"
	"strings"
	"unicode/utf8"

	"golang.org/x/text/encoding"
	"golang.org/x/text/encoding/charmap"
	"golang.org/x/text/encoding/htmlindex"
	"golang.org/x/text/encoding/unicode/utf32"
)

// CodePages are the usual encodings besides Unicode.
var CodePages = []string{
	"windows-1252", "windows-1250", "windows-1251", "windows-1253", "windows-1254", "ibm850", "macintosh", "shift_jis", "euc-jp", "gb18030",
	"big5", "euc-kr",
}

// Lookup returns the encoding that has a name in browsers or is written by DOS or PowerShell, or nil.
func Lookup(name string) encoding.Encoding {
	switch strings.ToLower(name) {
	case "ibm850":
		return charmap.CodePage850
	case "utf-32":
		return utf32.UTF32(utf32.LittleEndian, utf32.UseBOM)
	}
	if found, err := htmlindex.Get(name); err == nil && found != encoding.Replacement {
		return found
	}
	return nil
}

// Marked returns the encoding that the first four bytes of a text show, or "". They are a byte order mark or two letters in UTF-16.
func Marked(start []byte) string {
	has := func(mark string) bool { return bytes.HasPrefix(start, []byte(mark)) }
	isWide := func(high int) bool {
		return len(start) >= 4 && start[high] == 0 && start[high+2] == 0 && start[1-high] != 0 && start[3-high] != 0
	}
	switch {
	case has("\ufeff"):
		return "utf-8"
	case has("\xff\xfe\x00\x00"), has("\x00\x00\xfe\xff"):
		return "utf-32"
	case has("\xff\xfe"), isWide(1):
		return "utf-16le"
	case has("\xfe\xff"), isWide(0):
		return "utf-16be"
	}
	return ""
}

var declaration = regexp.MustCompile(`(?i)<(?:meta[^>]+charset|\?xml[^>]+encoding)\s*=\s*["']?([\w-]+)`)

// Declared returns the encoding that the start of an HTML or XML file names, or "".
func Declared(start []byte) string {
	if found := declaration.FindSubmatch(start); found != nil {
		return string(found[1])
	}
	return ""
}

// Decode returns a file as UTF-8 without a byte order mark. The mark overrides the declared encoding, which may be "", and so does valid
// UTF-8, which does not arise by chance. isAssumed says that nothing named the encoding, so that the text is that of ToUTF8.
func Decode(content []byte, declared string) (text string, isAssumed bool) {
	name, isValid := Marked(content), utf8.Valid(content)
	if name == "" && (!isValid || strings.EqualFold(declared, "iso-2022-jp")) { // That encoding uses only ASCII.
		name, _ = htmlindex.Name(Lookup(declared)) // An unknown encoding has no name.
		if strings.HasPrefix(name, "utf-") {
			name = ""
		}
	}
	if name == "" || name == "utf-8" {
		return ToUTF8(strings.TrimPrefix(string(content), "\ufeff")), !isValid
	}
	return strings.TrimPrefix(From(name, content), "\ufeff"), false
}

// From converts text from a named encoding. If the name is unknown, it is like ToUTF8.
func From(name string, text []byte) string {
	if named := Lookup(name); named != nil {
		text, _ = named.NewDecoder().Bytes(text) // The decoders replace invalid input.
	}
	return ToUTF8(string(text))
}

// ToUTF8 reads the bytes that are not UTF-8 as Windows-1252. If such a byte precedes all UTF-8 in its line or tag, the rest of that follows
// it, because a pair such as "ß“" is valid UTF-8 by accident.
func ToUTF8(text string) string {
	if utf8.ValidString(text) {
		return text
	}
	var converted strings.Builder
	var isUTF8, isWindows bool
	for text != "" {
		char, size := utf8.DecodeRuneInString(text)
		switch {
		case char == '\n', char == '<':
			isUTF8, isWindows = false, false
		case isWindows, char == utf8.RuneError && size == 1:
			char, size, isWindows = charmap.Windows1252.DecodeByte(text[0]), 1, !isUTF8
		case size > 1:
			isUTF8 = true
		}
		converted.WriteRune(char)
		text = text[size:]
	}
	return converted.String()
}
