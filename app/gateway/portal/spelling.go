package portal

import (
	"slices"
	"strings"
	"unicode"

	"holdfast/backend/itsm/problem"
)

const (
	correctedWordsMax = 8
	stemRunesMin      = 4
	wordRunesMax      = 30
)

var (
	inflections    = []string{"s", "n", "e", "es", "en", "er", "ern", "ing", "ed"}
	withoutUmlauts = strings.NewReplacer("ä", "a", "ö", "o", "ü", "u")
)

// spellings returns what a word in lower case may stand for, the most likely first: the singular of a German plural with an umlaut, the
// word itself, the word with two neighbouring letters swapped, and its stems. The search index already tolerates other typos.
func spellings(word string) []string {
	letters := []rune(word)
	if len(letters) < stemRunesMin || len(letters) > wordRunesMax || strings.ContainsFunc(word, unicode.IsDigit) {
		return []string{word}
	}
	var singulars, swapped, stems []string
	for _, ending := range inflections {
		if stem, found := strings.CutSuffix(word, ending); found && len([]rune(stem)) >= stemRunesMin {
			if stems = append(stems, stem); withoutUmlauts.Replace(stem) != stem {
				singulars = append(singulars, withoutUmlauts.Replace(stem))
			}
		}
	}
	for i := 1; i < len(letters); i++ {
		variant := slices.Clone(letters)
		variant[i-1], variant[i] = variant[i], variant[i-1]
		swapped = append(swapped, string(variant))
	}
	return slices.Concat(singulars, []string{word}, swapped, stems)
}

// corrected returns the keywords of a text, each in its first spelling that is known. It returns "" if that changes none of them.
func corrected(text string, isKnown func(word string) bool) string {
	words, changed := problem.Keywords(text), false
	for i, word := range words[:min(len(words), correctedWordsMax)] {
		candidates := spellings(word)
		if at := slices.IndexFunc(candidates, isKnown); at >= 0 && candidates[at] != word {
			words[i], changed = candidates[at], true
		}
	}
	if !changed {
		return ""
	}
	return strings.Join(words, " ")
}
