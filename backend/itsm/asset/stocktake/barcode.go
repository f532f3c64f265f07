package stocktake

import (
	"strings"
	"unicode"
)

// MaxCodeLength is the maximum length of a scanned code. Anything longer is not an asset label.
const MaxCodeLength = 200

// CleanCode removes the control characters and surrounding spaces that a scanner adds.
func CleanCode(typed string) string {
	return strings.TrimSpace(strings.Map(func(r rune) rune {
		if unicode.IsControl(r) {
			return -1
		}
		return r
	}, typed))
}

// germanToUSLayout undoes the effect of a German keyboard layout on a scanner that emulates a US keyboard.
var germanToUSLayout = strings.NewReplacer(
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

// CodeCandidates returns a scanned code and, if that differs, its correction for a scanner that emulates a US keyboard on a computer
// with a German layout.
func CodeCandidates(code string) []string {
	if other := germanToUSLayout.Replace(code); other != code {
		return []string{code, other}
	}
	return []string{code}
}
