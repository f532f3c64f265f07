// Package linkbutton turns an address with placeholders into a link from an asset, a person or a ticket to another tool.
package linkbutton

import (
	"net/url"
	"regexp"
	"slices"
	"strings"
)

// The pages on which a button can appear.
const (
	OnAssets  = "assets"
	OnPeople  = "people"
	OnTickets = "tickets"
)

// Button is a link that an administrator has defined.
type Button struct {
	Label   string   `yaml:"label"`
	Address string   `yaml:"address"`
	On      []string `yaml:"show_on"`
}

// Settings holds the buttons, and the schemes that may be opened besides https.
type Settings struct {
	Schemes []string `yaml:"schemes"`
	Buttons []Button `yaml:"buttons"`
}

// unsafeSchemes would run a script in the page or open a local file, so no setting allows them.
var unsafeSchemes = []string{"javascript", "vbscript", "data", "blob", "file", "filesystem"}

var (
	schemePattern      = regexp.MustCompile(`^([A-Za-z][A-Za-z0-9+.-]+):`)
	placeholderPattern = regexp.MustCompile(`\{[^{}]*\}`)
)

// Scheme returns an address's scheme in lower case, or "" if it has none. A placeholder is never a part of it, and neither is a drive.
func Scheme(address string) string {
	return strings.ToLower(strings.TrimSuffix(schemePattern.FindString(address), ":"))
}

// IsUnsafe reports whether a scheme can never be allowed.
func IsUnsafe(scheme string) bool { return slices.Contains(unsafeSchemes, strings.ToLower(scheme)) }

// Allows reports whether an address may be opened.
func (s Settings) Allows(address string) bool {
	scheme := Scheme(address)
	isListed := slices.ContainsFunc(s.Schemes, func(listed string) bool { return strings.EqualFold(listed, scheme) })
	return scheme == "https" || scheme != "" && isListed && !IsUnsafe(scheme)
}

// Placeholders returns the names in an address's braces.
func Placeholders(address string) (names []string) {
	for _, placeholder := range placeholderPattern.FindAllString(address, -1) {
		names = append(names, strings.Trim(placeholder, "{}"))
	}
	return names
}

// HasLoneBrace reports whether an address has a brace that belongs to no placeholder.
func HasLoneBrace(address string) bool {
	return strings.ContainsAny(placeholderPattern.ReplaceAllString(address, ""), "{}")
}

// Fill replaces an address's placeholders with their escaped values. It fails if a value is empty, or if it could pass for an option of
// a command or for a step up in a path, which no escaping prevents.
func Fill(address string, valueOf func(placeholder string) string) (filled string, ok bool) {
	ok = true
	filled = placeholderPattern.ReplaceAllStringFunc(address, func(placeholder string) string {
		value := strings.TrimSpace(valueOf(strings.Trim(placeholder, "{}")))
		ok = ok && strings.Trim(value, ".") != "" && !strings.HasPrefix(value, "-")
		return strings.ReplaceAll(url.QueryEscape(value), "+", "%20")
	})
	return filled, ok
}
