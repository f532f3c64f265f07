package i18n

import (
	"strings"
	"unicode/utf8"
)

// PseudoTag selects a pseudo-locale for tests: English with accents, brackets and a third more length. A text that appears without them was
// not passed through the translations.
const PseudoTag = "en-XA"

var accents = strings.NewReplacer("a", "á", "e", "é", "i", "í", "o", "ó", "u", "ú", "A", "Á", "E", "É", "I", "Í", "O", "Ó", "U", "Ú")

// pseudoTranslate adds accents, brackets and padding to an English template, so that tests can spot untranslated or cut-off texts. It
// leaves the placeholders as they are.
func pseudoTranslate(english string) string {
	var result strings.Builder
	names, length := placeholder.FindAllString(english, -1), 0
	for i, part := range placeholder.Split(english, -1) {
		result.WriteString(accents.Replace(part))
		length += utf8.RuneCountInString(part)
		if i < len(names) {
			result.WriteString(names[i])
		}
	}
	return "⟦" + result.String() + strings.Repeat(" ··", length/9) + "⟧"
}
