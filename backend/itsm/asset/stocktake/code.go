package stocktake

import (
	"strings"
	"unicode"
)

// CodeMax bounds how many letters a scanned code has: longer ones are no labels.
const CodeMax = 200

// Code gives what a scanner typed without what it adds of itself.
func Code(typed string) string {
	return strings.TrimSpace(strings.Map(func(r rune) rune {
		if unicode.IsControl(r) {
			return -1
		}
		return r
	}, typed))
}

// german tells what a German keyboard makes of the keys that a scanner presses for an American one.
var german = strings.NewReplacer(
	"ß",
	"-",
	"z",
	"y",
	"y",
	"z",
	"Z",
	"Y",
	"Y",
	"Z",
	"-",
	"/",
	"ö",
	";",
	"Ö",
	":",
	"ü",
	"[",
	"ä",
	"'",
	"Ä",
	`"`,
	"?",
	"_",
	"´",
	"=",
)

// Spellings gives what a code may have been before it was typed, the likeliest first: hand scanners pretend to be an American keyboard until somebody sets them up.
func Spellings(code string) []string {
	if other := german.Replace(code); other != code {
		return []string{code, other}
	}
	return []string{code}
}
