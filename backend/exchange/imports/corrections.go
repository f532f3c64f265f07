package imports

import (
	"maps"

	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/exchange"
)

// applyCorrections returns the mapping with the user's corrections to its kind, key, columns, values and answers; an empty field name
// unmaps a column. Choosing another kind discards everything but the answers, so that the mapping is suggested anew. An answer to an
// unknown question is fault.Invalid.
func applyCorrections(mapping exchange.TableMapping, corrections *ImportCorrections) (exchange.TableMapping, error) {
	if corrections.Kind != "" && corrections.Kind != mapping.Kind {
		mapping = exchange.TableMapping{Kind: corrections.Kind, Answers: mapping.Answers}
	}
	if corrections.Key != nil {
		mapping.Key = *corrections.Key
	}
	for column, field := range corrections.Columns {
		mapping.Fields = withEntry(mapping.Fields, column, field)
	}
	maps.DeleteFunc(mapping.Fields, func(_, field string) bool { return field == "" })
	for field, words := range corrections.Words {
		for word, key := range words {
			mapping.Words = withEntry(mapping.Words, field, exchange.Words(withEntry(mapping.Words[field], word, key)))
		}
	}
	for about, answer := range corrections.Answers {
		if about != exchange.QuestionKind && !mapping.SetAnswer(about, answer) {
			return mapping, fault.New(
				fault.Invalid, "imports.corrected",
				i18n.T(
					"imports.unknownQuestion", "There is no question about {{.about}}. The import preview lists the open questions.",
					"about", about,
				),
			)
		}
	}
	return mapping, nil
}

// withEntry returns a copy of a map with one entry set. Saved mappings are shared and must not be modified.
func withEntry[M ~map[string]V, V any](original M, key string, value V) M {
	next := maps.Clone(original)
	if next == nil {
		next = M{}
	}
	next[key] = value
	return next
}
