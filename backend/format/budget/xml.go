package budget

import (
	"bytes"
	"encoding/xml"
	"regexp"

	"golang.org/x/net/html/charset"
)

// NewXMLDecoder returns a decoder for XML in UTF-8, unless that is nested too deeply or has too many attributes in a tag.
func NewXMLDecoder(content []byte) (*xml.Decoder, error) {
	if err := ScanXML(content, func(*Tag) {}); err != nil {
		return nil, err
	}
	return xml.NewDecoder(bytes.NewReader(content)), nil
}

// Tag is the start or the end of an XML element. An empty element has both.
type Tag struct {
	Name  []byte // without its prefix
	IsEnd bool
	Depth int    // 1 for the root
	Rest  []byte // all that follows the tag

	attributes []byte
}

// Attribute returns the value of an attribute with any prefix, as it is written. Of several, it returns the last.
func (t *Tag) Attribute(name string) (value []byte) {
	for rest := t.attributes; ; {
		key, quoted, _ := bytes.Cut(rest, []byte("="))
		if quoted = bytes.TrimSpace(quoted); len(quoted) == 0 {
			return value
		}
		var written []byte
		written, rest, _ = bytes.Cut(quoted[1:], quoted[:1])
		if string(localName(bytes.TrimSpace(key))) == name {
			value = written
		}
	}
}

func localName(name []byte) []byte { return name[bytes.IndexByte(name, ':')+1:] }

// ScanXML calls visit for the tags that package xml would find, and checks their nesting and attributes. It is many times faster than
// that package and allocates nothing, so it can precede a library that has no limits. It leaves syntax errors to that library.
func ScanXML(content []byte, visit func(*Tag)) error {
	var tag Tag
	for depth, isDecoded := 0, false; ; {
		at := bytes.IndexByte(content, '<')
		if at < 0 || at+1 == len(content) {
			return nil
		}
		switch content = content[at+1:]; content[0] {
		case 0: // It is UTF-16 without a declaration, or no text at all.
			return nil
		case '!':
			content = afterDirective(content)
		case '?':
			var instruction []byte
			instruction, content, _ = bytes.Cut(content[1:], []byte("?>"))
			if found := otherEncoding.FindSubmatch(instruction); found != nil && isDecoded {
				return ErrNesting // Each further declaration would wrap the decoder once more.
			} else if found != nil {
				content, isDecoded = decoded(content, string(found[1])), true
			}
		default:
			nameEnd, end, attributes := measureTag(content)
			if end == len(content) {
				return nil
			} else if attributes > AttributesMax {
				return ErrAttributes
			}
			tag = Tag{Name: localName(content[:nameEnd]), Rest: content[end+1:], attributes: content[nameEnd:end]}
			if content[0] == '/' {
				tag.Name = localName(content[1:nameEnd])
			} else if depth++; depth > NestingMax {
				return ErrNesting
			} else {
				tag.Depth = depth
				visit(&tag)
			}
			if depth > 0 && (content[0] == '/' || end > 0 && content[end-1] == '/') {
				tag.IsEnd, tag.Depth, depth = true, depth, depth-1
				visit(&tag)
			}
			content = content[end+1:]
		}
	}
}

// otherEncoding matches the declaration of an encoding whose name does not say that it contains ASCII.
var otherEncoding = regexp.MustCompile(`(?is)^xml.*?encoding=["']\s*((?:utf-16|ucs|unicode|cs|iso-10646|iso-2022)[\w-]*)`)

func decoded(content []byte, label string) []byte {
	if encoding, _ := charset.Lookup(label); encoding != nil {
		content, _ = encoding.NewDecoder().Bytes(content) // It replaces what is invalid.
	}
	return content
}

// measureTag returns where a tag's name ends, where the tag ends, and the number of its attributes. text begins after the "<".
func measureTag(text []byte) (nameEnd, end, attributes int) {
	for end = 1; end < len(text) && text[end] > ' ' && text[end] != '>' && text[end] != '/'; {
		end++
	}
	for nameEnd = end; end < len(text) && text[end] != '>'; end++ {
		if char := text[end]; char == '"' || char == '\'' {
			length := bytes.IndexByte(text[end+1:], char)
			if length < 0 {
				return nameEnd, len(text), attributes
			}
			end, attributes = end+length+1, attributes+1
		}
	}
	return nameEnd, end, attributes
}

// afterDirective returns what follows the comment, CDATA section or declaration with whose "!" text begins.
func afterDirective(text []byte) (rest []byte) {
	if inner, is := bytes.CutPrefix(text, []byte("!--")); is {
		_, rest, _ = bytes.Cut(inner, []byte("-->"))
		return rest
	}
	if bytes.HasPrefix(text, []byte("![")) {
		_, rest, _ = bytes.Cut(text, []byte("]]>"))
		return rest
	}
	rest = text[min(2, len(text)):]
	for open := 1; open > 0 && len(rest) > 0; {
		char := rest[:1]
		switch rest = rest[1:]; {
		case char[0] == '"' || char[0] == '\'':
			_, rest, _ = bytes.Cut(rest, char)
		case char[0] == '<' && bytes.HasPrefix(rest, []byte("!--")):
			_, rest, _ = bytes.Cut(rest[3:], []byte("-->"))
		case char[0] == '<':
			open++
		case char[0] == '>':
			open--
		}
	}
	return rest
}
