// Package pdftest gives the text of documents that package paper wrote, for tests.
package pdftest

import (
	"bytes"
	"compress/zlib"
	"io"
	"strings"
	"unicode/utf16"
)

// Text gives all that is drawn as text, one stretch a line, in the order in which it was drawn.
func Text(pdf []byte) string {
	var all strings.Builder
	for _, part := range bytes.Split(pdf, []byte("\nstream\n"))[1:] {
		packed, _, _ := bytes.Cut(part, []byte("\nendstream"))
		reader, err := zlib.NewReader(bytes.NewReader(packed))
		if err != nil {
			continue // a picture
		}
		// A font ends here early: it is no text, and what was read of it has none.
		page, _ := io.ReadAll(reader)
		for _, drawn := range bytes.Split(page, []byte(" Td ("))[1:] {
			if stretch, _, is := bytes.Cut(drawn, []byte(") Tj ET")); is {
				all.WriteString(decoded(stretch) + "\n")
			}
		}
	}
	return all.String()
}

// decoded reads a string of a page: two bytes a character, with a backslash before those that mean something.
func decoded(escaped []byte) string {
	var raw []byte
	for i := 0; i < len(escaped); i++ {
		if escaped[i] == '\\' && i+1 < len(escaped) {
			i++
			if escaped[i] == 'r' {
				raw = append(raw, '\r')
				continue
			}
		}
		raw = append(raw, escaped[i])
	}
	units := make([]uint16, 0, len(raw)/2)
	for i := 0; i+1 < len(raw); i += 2 {
		units = append(units, uint16(raw[i])<<8|uint16(raw[i+1]))
	}
	return string(utf16.Decode(units))
}
