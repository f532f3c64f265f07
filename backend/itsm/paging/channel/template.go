package channel

import (
	"encoding/json"
	"encoding/xml"
	"net/url"
	"regexp"
	"strings"
)

// Values fill the placeholders in an HTTP provider's URL, header and request body. They are indexed by the names in Placeholders.
type Values map[string]string

var placeholderPattern = regexp.MustCompile(`\{\{\s*(\w+)\s*\}\}`)

// Placeholders returns the names that an HTTP provider's URL, header and request body may use in double braces.
func Placeholders() []string {
	return []string{"to", "digits", "from", "text", "link", "language", "id", "account", "secret"}
}

// Expand replaces the placeholders in a template with their values, escaped for format: JSON (inside a string), XML, or Form, which also
// suits a URL. Any other format escapes nothing. Values are not searched for further placeholders.
func (v Values) Expand(template, format string) string {
	return placeholderPattern.ReplaceAllStringFunc(template, func(placeholder string) string {
		return Escape(v[placeholderPattern.FindStringSubmatch(placeholder)[1]], format)
	})
}

// Escape returns text as it must be written in a JSON string, in XML, or in a Form or URL. Any other format escapes nothing.
func Escape(text, format string) string {
	switch format {
	case JSON:
		quoted, _ := json.Marshal(text) // a text always encodes
		return string(quoted[1 : len(quoted)-1])
	case XML:
		var escaped strings.Builder
		_ = xml.EscapeText(&escaped, []byte(text)) // a strings.Builder never fails
		return escaped.String()
	case Form:
		return strings.ReplaceAll(url.QueryEscape(text), "+", "%20")
	}
	return text
}

// UsedPlaceholders returns the names of the placeholders in an HTTP provider's URL, header and request body.
func (c Config) UsedPlaceholders() (names []string) {
	for _, match := range placeholderPattern.FindAllStringSubmatch(c.URL+"\n"+c.Header+"\n"+c.Template, -1) {
		names = append(names, match[1])
	}
	return names
}
