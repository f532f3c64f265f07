package stocktake

import (
	"strings"
	"unicode"
	"unicode/utf8"
)

// Within reports whether a location is a place or lies in it: "Building 1, room 14" lies in "Building 1", "Building 12" does not. Nothing lies nowhere.
func Within(location, place string) bool {
	location, place = plainly(location), plainly(place)
	rest, begins := strings.CutPrefix(location, place)
	if !begins || place == "" {
		return false
	}
	next, _ := utf8.DecodeRuneInString(rest)
	return rest == "" || !unicode.IsLetter(next) && !unicode.IsDigit(next)
}

// plainly gives a place as it is compared: nobody types spaces and capitals twice alike.
func plainly(place string) string { return strings.ToLower(strings.Join(strings.Fields(place), " ")) }
