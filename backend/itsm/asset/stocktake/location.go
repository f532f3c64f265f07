package stocktake

import (
	"strings"
	"unicode"
	"unicode/utf8"
)

// IsWithin reports whether a location equals or lies inside a place: "Building 1, room 14" is within "Building 1", but "Building 12" is
// not. Nothing is within the empty place.
func IsWithin(location, place string) bool {
	location, place = normalizeLocation(location), normalizeLocation(place)
	rest, begins := strings.CutPrefix(location, place)
	if !begins || place == "" {
		return false
	}
	next, _ := utf8.DecodeRuneInString(rest)
	return rest == "" || !unicode.IsLetter(next) && !unicode.IsDigit(next)
}

// IsSamePlace reports whether two texts name one location.
func IsSamePlace(a, b string) bool { return normalizeLocation(a) == normalizeLocation(b) }

// normalizeLocation folds case and white space, which people do not type consistently.
func normalizeLocation(place string) string {
	return strings.ToLower(strings.Join(strings.Fields(place), " "))
}
