package exchange

import (
	"bytes"
	"encoding/json"
	"strconv"
	"unicode/utf8"

	"github.com/google/uuid"

	"holdfast/backend/engine/record"
)

// plainReader reads lines in the form that Write gives them, in a fraction of the time that encoding/json takes. It is strict: whatever it is not sure to read
// as encoding/json does, it leaves to that.
type plainReader struct {
	rest    []byte
	unsure  bool
	authors map[string]record.ID // by their text: few people write many values
	words   map[string]string    // names of fields, rules, devices and instants, each of which a file has many times
}

// wordsMax and wordBytesMax bound what a reader remembers.
const (
	wordsMax     = 4096
	wordBytesMax = 64
)

func newPlainReader() *plainReader {
	return &plainReader{authors: map[string]record.ID{}, words: map[string]string{}}
}

// read gives what a line says; false: let encoding/json say it.
func (p *plainReader) read(raw []byte) (l line, sure bool) {
	p.rest, p.unsure = raw, false
	p.members(func(name string) uint {
		switch name {
		case "format":
			l.Format = int(p.integer())
			return 1 << 0
		case "kind":
			l.Kind = p.word()
			return 1 << 1
		case "id":
			l.ID = p.id()
			return 1 << 2
		case "space":
			l.Space = record.Space(p.word())
			return 1 << 3
		case "archived":
			l.Archived = p.flag()
			return 1 << 4
		case "created":
			l.Created = p.created()
			return 1 << 5
		case "values":
			l.Values = []valueLine{}
			p.elements(func() { l.Values = append(l.Values, p.valueLine()) })
			return 1 << 6
		case "members":
			l.Members = grouped(p, func() any { return p.any(0) })
			return 1 << 7
		case "items":
			l.Items = grouped(p, p.entry)
			return 1 << 8
		}
		return 0
	})
	p.space()
	return l, !p.unsure && len(p.rest) == 0
}

func (p *plainReader) created() (o origin) {
	p.members(func(name string) uint { return p.origin(name, &o) })
	return o
}

func (p *plainReader) valueLine() (v valueLine) {
	p.members(func(name string) uint {
		switch name {
		case "field":
			v.Field = p.word()
			return 1 << 8
		case "value":
			v.Value = p.any(0)
			return 1 << 9
		case "rule":
			v.Rule = p.word()
			return 1 << 10
		}
		return p.origin(name, &v.origin)
	})
	return v
}

func (p *plainReader) entry() (e entry) {
	p.members(func(name string) uint {
		switch name {
		case "id":
			e.ID = p.id()
			return 1 << 8
		case "value":
			e.Value = p.any(0)
			return 1 << 9
		}
		return p.origin(name, &e.origin)
	})
	return e
}

// origin takes a member that says who did something, when and where.
func (p *plainReader) origin(name string, o *origin) uint {
	switch name {
	case "by":
		o.By = p.author()
		return 1 << 0
	case "at":
		o.At = p.word()
		return 1 << 1
	case "device":
		o.Device = p.word()
		return 1 << 2
	}
	return 0
}

// grouped reads lists by their names.
func grouped[T any](p *plainReader, read func() T) map[string][]T {
	groups := map[string][]T{}
	p.each(func(name []byte) {
		group := []T{}
		p.elements(func() { group = append(group, read()) })
		if _, twice := groups[string(name)]; twice {
			p.unsure = true
		}
		groups[p.wordOf(name)] = group
	})
	return groups
}

// members reads an object. take reads the value of a member that it knows and gives that member's own bit; 0: it knows none of that name.
func (p *plainReader) members(take func(name string) uint) {
	var seen uint
	p.each(func(name []byte) {
		bit := take(p.wordOf(name))
		if bit == 0 || seen&bit != 0 {
			p.unsure = true
		}
		seen |= bit
	})
}

// each reads an object; value reads what stands behind a name.
func (p *plainReader) each(value func(name []byte)) {
	p.expect('{')
	if p.next('}') {
		return
	}
	for !p.unsure {
		name := p.plain()
		p.expect(':')
		if p.unsure {
			return
		}
		if value(name); p.next('}') {
			return
		}
		p.expect(',')
	}
}

// elements reads an array.
func (p *plainReader) elements(value func()) {
	p.expect('[')
	if p.next(']') {
		return
	}
	for !p.unsure {
		if value(); p.next(']') {
			return
		}
		p.expect(',')
	}
}

func (p *plainReader) space() {
	for len(p.rest) > 0 && (p.rest[0] == ' ' || p.rest[0] == '\t' || p.rest[0] == '\r' || p.rest[0] == '\n') {
		p.rest = p.rest[1:]
	}
}

// next passes over a character if it comes next.
func (p *plainReader) next(c byte) bool {
	p.space()
	if p.unsure || len(p.rest) == 0 || p.rest[0] != c {
		return false
	}
	p.rest = p.rest[1:]
	return true
}

func (p *plainReader) expect(c byte) {
	if !p.next(c) {
		p.unsure = true
	}
}

// nestingMax is how deep the values go that are read here.
const nestingMax = 4

// any reads a value as encoding/json gives it.
func (p *plainReader) any(depth int) any {
	p.space()
	switch {
	case len(p.rest) == 0 || depth > nestingMax:
	case p.rest[0] == '"':
		return p.text()
	case p.rest[0] == '{':
		group := map[string]any{}
		p.each(func(name []byte) {
			if _, twice := group[string(name)]; twice {
				p.unsure = true
			}
			group[p.wordOf(name)] = p.any(depth + 1)
		})
		return group
	case p.rest[0] == 't' || p.rest[0] == 'f':
		return p.flag()
	case p.rest[0] == '-' || p.rest[0] >= '0' && p.rest[0] <= '9':
		return json.Number(p.digits())
	case p.literal("null"):
		return nil
	}
	p.unsure = true
	return nil
}

func (p *plainReader) literal(word string) bool {
	if !bytes.HasPrefix(p.rest, []byte(word)) {
		return false
	}
	p.rest = p.rest[len(word):]
	return true
}

func (p *plainReader) flag() bool {
	p.space()
	if p.literal("true") {
		return true
	}
	if !p.literal("false") {
		p.unsure = true
	}
	return false
}

// digits reads a whole number; others are not sure.
func (p *plainReader) digits() string {
	p.space()
	n := 0
	for n < len(p.rest) && (p.rest[n] >= '0' && p.rest[n] <= '9' || n == 0 && p.rest[n] == '-') {
		n++
	}
	digits := string(p.rest[:n])
	p.rest = p.rest[n:]
	number, err := strconv.ParseInt(digits, 10, 64)
	if err != nil || strconv.FormatInt(number, 10) != digits || len(p.rest) > 0 && (p.rest[0] == '.' || p.rest[0] == 'e' || p.rest[0] == 'E') {
		p.unsure = true
	}
	return digits
}

func (p *plainReader) integer() int64 {
	number, err := strconv.ParseInt(p.digits(), 10, 64)
	if err != nil {
		p.unsure = true
	}
	return number
}

// plain reads a text without escapes.
func (p *plainReader) plain() []byte {
	raw, escaped := p.quoted()
	if escaped {
		p.unsure = true
	}
	if p.unsure {
		return nil
	}
	return raw[1 : len(raw)-1]
}

// quoted reads a text with its quotes, and says whether it has escapes.
func (p *plainReader) quoted() (raw []byte, escaped bool) {
	p.space()
	if p.unsure || len(p.rest) == 0 || p.rest[0] != '"' {
		p.unsure = true
		return nil, false
	}
	for i := 1; i < len(p.rest); i++ {
		switch c := p.rest[i]; {
		case c == '"':
			raw, p.rest = p.rest[:i+1], p.rest[i+1:]
			if !utf8.Valid(raw) {
				p.unsure = true
			}
			return raw, escaped
		case c == '\\':
			escaped = true
			i++
		case c < ' ':
			p.unsure = true
			return nil, false
		}
	}
	p.unsure = true
	return nil, false
}

// text reads any text.
func (p *plainReader) text() string {
	raw, escaped := p.quoted()
	if p.unsure {
		return ""
	}
	if !escaped {
		return string(raw[1 : len(raw)-1])
	}
	var text string
	if json.Unmarshal(raw, &text) != nil {
		p.unsure = true
	}
	return text
}

// word reads a text that other lines have too.
func (p *plainReader) word() string { return p.wordOf(p.plain()) }

func (p *plainReader) wordOf(raw []byte) string {
	if word, known := p.words[string(raw)]; known {
		return word
	}
	word := string(raw)
	if len(word) > wordBytesMax {
		return word
	}
	if len(p.words) >= wordsMax {
		clear(p.words)
	}
	p.words[word] = word
	return word
}

// idBytes is the length of an id as Write writes it.
const idBytes = 36

func (p *plainReader) id() record.ID { return p.idOf(p.plain()) }

func (p *plainReader) idOf(raw []byte) record.ID {
	id, err := uuid.ParseBytes(raw)
	if err != nil || len(raw) != idBytes {
		p.unsure = true
	}
	return id
}

func (p *plainReader) author() record.ID {
	raw := p.plain()
	if id, known := p.authors[string(raw)]; known {
		return id
	}
	id := p.idOf(raw)
	if len(p.authors) >= wordsMax {
		clear(p.authors)
	}
	if !p.unsure {
		p.authors[string(raw)] = id
	}
	return id
}
