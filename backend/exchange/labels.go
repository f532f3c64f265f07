package exchange

import (
	"slices"
	"strings"
	"sync"

	"holdfast/backend/core/formerlabel"
	"holdfast/backend/core/i18n"
	"holdfast/backend/engine/config"
	"holdfast/backend/engine/record"
	"holdfast/backend/exchange/vocabulary"
)

// MatchChoice returns the key of the choice that word, a cell's text, names, or "". The site's own keys and labels come first, then their
// translations, and then the labels that earlier releases used for the choices of field.
func MatchChoice(choices []config.Choice, field, word string) string {
	for _, namesOf := range []func(config.Choice) []string{
		func(c config.Choice) []string { return []string{c.Key, c.Label} },
		func(c config.Choice) []string { return i18n.Translations(c.Label)[1:] },
		func(c config.Choice) []string { return formerlabel.OfChoice(field, c.Key) },
	} {
		for _, choice := range choices {
			if slices.ContainsFunc(namesOf(choice), func(name string) bool { return IsSameName(word, name) }) {
				return choice.Key
			}
		}
	}
	return ""
}

// joinedLabels caches joinedLabel, because each heading is compared with every label of every kind.
var joinedLabels sync.Map

// joinedLabel returns a field's name or label in the form in which it is compared with headings.
func joinedLabel(label string) string {
	if joined, known := joinedLabels.Load(label); known {
		return joined.(string)
	}
	joined := vocabulary.Joined(label)
	joinedLabels.Store(label, joined)
	return joined
}

// fieldByOtherLabel returns the importable field whose label in an earlier release or another language matches a column heading, or "".
func fieldByOtherLabel(kind *record.Kind, heading string) string {
	plain := vocabulary.Joined(heading)
	for _, field := range kind.Fields {
		if hasOtherLabel(kind, field, plain) && canImportField(kind, field.Name) {
			return field.Name
		}
	}
	return ""
}

// hasOtherLabel reports whether plain, a joined column heading, is the field's label in an earlier release or another language.
func hasOtherLabel(kind *record.Kind, field record.Definition, plain string) bool {
	isHeading := func(label string) bool { return label != field.Label && joinedLabel(label) == plain }
	return slices.ContainsFunc(formerlabel.OfField(kind.Name, field.Name), isHeading) ||
		slices.ContainsFunc(i18n.Translations(field.Label), isHeading)
}

// fieldByNameOrLabel returns the importable field whose name, label or configuration key equals the heading, or "".
func fieldByNameOrLabel(kind *record.Kind, column string) string {
	plain := vocabulary.Joined(column)
	for _, field := range kind.Fields {
		key := strings.TrimPrefix(field.Name, record.CustomFieldPrefix)
		if plain != "" && (plain == joinedLabel(key) || plain == joinedLabel(field.Name) ||
			plain == joinedLabel(field.Label)) &&
			canImportField(kind, field.Name) {
			return field.Name
		}
	}
	return ""
}

// isFieldOf reports whether a heading names any field of the kind, including fields that cannot be imported.
func isFieldOf(kind *record.Kind, heading string) bool {
	plain := vocabulary.Joined(heading)
	return slices.ContainsFunc(kind.Fields, func(field record.Definition) bool {
		return plain == joinedLabel(field.Name) || plain == joinedLabel(field.Label) ||
			hasOtherLabel(kind, field, plain)
	})
}
