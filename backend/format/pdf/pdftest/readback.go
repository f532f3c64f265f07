// Package pdftest extracts the text of documents that package pdf wrote, for tests.
package pdftest

import (
	"bytes"
	"compress/zlib"
	"io"
	"strings"
	"unicode/utf16"
)

// Text returns all drawn text in drawing order, one segment per line.
func Text(pdf []byte) string {
	var all strings.Builder
	for _, part := range bytes.Split(pdf, []byte("\nstream\n"))[1:] {
		packed, _, _ := bytes.Cut(part, []byte("\nendstream"))
		reader, err := zlib.NewReader(bytes.NewReader(packed))
		if err != nil {
			continue // a picture
		}
		// A font stream may fail to decompress fully, but it contains no text.
		page, _ := io.ReadAll(reader)
		for _, drawn := range bytes.Split(page, []byte(" Td ("))[1:] {
			if stretch, _, is := bytes.Cut(drawn, []byte(") Tj ET")); is {
				all.WriteString(decodeString(stretch) + "\n")
			}
		}
	}
	return all.String()
}

// decodeString decodes a PDF string: UTF-16BE with backslash escapes.
func decodeString(escaped []byte) string {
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
