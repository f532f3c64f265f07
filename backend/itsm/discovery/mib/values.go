package mib

import (
	"cmp"
	"encoding/hex"
	"fmt"
	"slices"
	"strconv"
	"strings"
	"unicode"
	"unicode/utf8"

	"golang.org/x/text/encoding/charmap"
)

// Values maps OIDs to what an agent returned: the bytes of a string, a number in decimal, or an OID. No OID has a leading dot.
type Values map[string]string

const textRunesMax = 255

// text returns a value as one printable line. Agents pad with NUL bytes, and older ones do not use UTF-8.
func (v Values) text(oid string) string {
	raw := v[oid]
	if !utf8.ValidString(raw) {
		raw, _ = charmap.Windows1252.NewDecoder().String(raw) // every byte has a character
	}
	line := []rune(strings.Join(strings.FieldsFunc(raw, func(r rune) bool { return r == ' ' || !unicode.IsPrint(r) }), " "))
	return string(line[:min(len(line), textRunesMax)])
}

// factoryTexts are what agents report for an object that nobody has set.
var factoryTexts = []string{
	"", "unknown", "uninitialized", "none", "(none)", "n/a", "na", "not set", "not specified", "localhost", "localhost.localdomain",
	"sitting on the dock of the bay", "me <me@example.org>",
}

// first returns the first of the objects' texts that is not a factory default.
func (v Values) first(oids ...string) string {
	for _, oid := range oids {
		if text := v.text(oid); !slices.Contains(factoryTexts, strings.ToLower(text)) && !strings.Contains(text, "/etc/snmp/") {
			return text
		}
	}
	return ""
}

// number returns an integer value, or -1 if there is none.
func (v Values) number(oid string) int64 {
	n, err := strconv.ParseInt(v[oid], 10, 64)
	if err != nil {
		return -1
	}
	return n
}

var macSeparators = strings.NewReplacer(":", "", "-", "", ".", "", " ", "")

// mac returns a MAC address that an agent reports as six bytes or as text, or "".
func (v Values) mac(oid string) string {
	raw := []byte(v[oid])
	if len(raw) != 6 {
		raw, _ = hex.DecodeString(macSeparators.Replace(v[oid])) // anything else has the wrong length
	}
	if len(raw) != 6 || slices.Min(raw) == slices.Max(raw) { // agents fill an unknown address with zeros, ones or spaces
		return ""
	}
	return strings.ReplaceAll(fmt.Sprintf("% x", raw), " ", ":")
}

// rows returns the indexes of a column in order, each with its leading dot.
func (v Values) rows(column string) (indexes []string) {
	prefix := column + "."
	for oid := range v {
		if strings.HasPrefix(oid, prefix) {
			indexes = append(indexes, oid[len(column):])
		}
	}
	slices.SortFunc(indexes, CompareOIDs)
	return indexes
}

// CompareOIDs orders OIDs as an agent does.
func CompareOIDs(a, b string) int {
	return slices.CompareFunc(strings.Split(a, "."), strings.Split(b, "."), func(x, y string) int {
		return cmp.Or(cmp.Compare(len(x), len(y)), cmp.Compare(x, y))
	})
}
