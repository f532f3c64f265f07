// Package vocabulary holds what table imports know besides the fields' labels: the presets of other tools, and English and German
// synonyms for headings and choices. It also has the French of GLPI.
package vocabulary

import (
	"maps"
	"regexp"
	"slices"
	"strings"
	"sync"
	"unicode"
	"unicode/utf8"

	"golang.org/x/text/unicode/norm"

	"holdfast/backend/engine/record"
)

// Normalise removes letter case, accents, punctuation, extra spaces and full-width forms from a text: "Date d'ouverture" becomes "date
// d ouverture".
func Normalise(text string) string { return joinWords(text, " ") }

// joinWords returns the words of Normalise with a separator between them. It runs for most cells, so it makes only one pass.
func joinWords(text, separator string) string {
	var plain strings.Builder
	plain.Grow(len(text))
	gap := ""
	for _, r := range norm.NFKD.String(strings.ToLower(text)) {
		switch {
		case r >= utf8.RuneSelf && unicode.Is(unicode.Mn, r):
		case r == 'ß':
			plain.WriteString(gap + "ss")
			gap = ""
		case unicode.IsLetter(r), unicode.IsDigit(r), r == '#':
			plain.WriteString(gap)
			plain.WriteRune(r)
			gap = ""
		case plain.Len() > 0:
			gap = separator
		}
	}
	return plain.String()
}

// indexSynonyms inverts a map from a key to its comma-separated synonyms, so that each normalised synonym leads to its key.
func indexSynonyms(lists map[string]string) map[string]string {
	index := map[string]string{}
	for meaning, words := range lists {
		for word := range strings.SplitSeq(words, ",") {
			index[Normalise(word)] = meaning
		}
	}
	return index
}

// indexAmbiguousSynonyms maps each joined heading in the lists to all the keys that it may stand for. The lists are long, so the
// index is built
// at its first use and not at every start.
func indexAmbiguousSynonyms(lists map[string]string) func() map[string][]string {
	return sync.OnceValue(func() map[string][]string {
		index := map[string][]string{}
		for _, meaning := range slices.Sorted(maps.Keys(lists)) {
			for word := range strings.SplitSeq(lists[meaning], ",") {
				index[compact(word)] = append(index[compact(word)], meaning)
			}
		}
		return index
	})
}

// booleans are the words for yes and no.
var booleans = indexSynonyms(map[string]string{
	"yes": `yes, y, true, ja, j, wahr, oui, vrai, x, 1, on`, "no": `no, n, false, nein, falsch, non, faux, 0, off`,
})

// ParseBool parses a word for yes or no; known is false for any other word.
func ParseBool(word string) (yes, known bool) {
	meaning := booleans[Normalise(word)]
	return meaning == "yes", meaning != ""
}

// nobody lists the words that mean no person or team.
var nobody = indexSynonyms(
	map[string]string{"nobody": `no agent, unassigned, not assigned, nobody, no one, none, n/a, na, not set, niemand, nicht zugewiesen, keine, keiner, offen,
	non assigné, non attribué, aucun, personne, unknown, unbekannt, inconnu, null, nil`})

// IsNobody reports whether a cell that should name a person or a team says that there is none.
func IsNobody(cell string) bool {
	plain := Normalise(cell)
	return plain == "" || nobody[plain] != "" || emptyWords[strings.ReplaceAll(plain, " ", "")] || noValue.MatchString(plain) ||
		IsNameTemplate(cell) || cell == record.Removed
}

var nameTemplate = regexp.MustCompile(`(?i)^[\[<{]+[a-z. _]*name[a-z. _]*[\]>}]+$`)

// IsNameTemplate reports whether a cell only shows where a name belongs, as "[FirstName]" does in the example row of a form.
func IsNameTemplate(cell string) bool { return nameTemplate.MatchString(cell) }

// totals lists the labels of a row of totals.
var totals = indexSynonyms(map[string]string{
	"total": `total, totals, grand total, sum, summe, gesamt, insgesamt, gesamtsumme, total général, somme`,
})

// IsTotal reports whether a cell begins a row of sums.
func IsTotal(cell string) bool { return totals[Normalise(cell)] != "" }

// indexHeadings is indexSynonyms for headings, which are compared without their spaces.
func indexHeadings(lists map[string]string) map[string]string {
	index := map[string]string{}
	for meaning, headings := range lists {
		for heading := range strings.SplitSeq(headings, ",") {
			index[compact(heading)] = meaning
		}
	}
	return index
}
