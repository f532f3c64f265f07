package i18n

import "slices"

// Translations returns a label followed by its distinct translations into all languages. Use it to recognise a label that a person
// typed or exported in an unknown language.
func Translations(label string) []string {
	all := []string{label}
	for _, c := range catalogues() {
		if translated := (Locale{chosen: c}).Term(label); !slices.Contains(all, translated) {
			all = append(all, translated)
		}
	}
	return all
}

// IsLabelOf reports whether a stored label is the given one, or the English label that an earlier release gave the same term.
func IsLabelOf(stored, label string) bool {
	if stored == label {
		return true
	}
	english := catalogues()[0].terms()
	id, isTerm := english.ids[stored]
	return isTerm && english.labels[id] == label
}
