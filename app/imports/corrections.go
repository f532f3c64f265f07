package imports

import (
	"maps"

	"holdfast/app/api"
	"holdfast/backend/core/fault"
	"holdfast/backend/exchange"
)

// applyCorrections returns the mapping with the user's corrections. Choosing another kind discards the column mapping, so that it is
// suggested anew.
func applyCorrections(mapping exchange.TableMapping, by *api.ImportCorrections) (exchange.TableMapping, error) {
	if by.Kind != "" && by.Kind != mapping.Kind {
		mapping = exchange.TableMapping{Kind: by.Kind, Answers: mapping.Answers}
	}
	if by.Key != nil {
		mapping.Key = *by.Key
	}
	for column, field := range by.Columns {
		mapping.Fields = withEntry(mapping.Fields, column, field)
	}
	maps.DeleteFunc(mapping.Fields, func(_, field string) bool { return field == "" })
	for field, words := range by.Words {
		for word, key := range words {
			mapping.Words = withEntry(mapping.Words, field, exchange.Words(withEntry(mapping.Words[field], word, key)))
		}
	}
	for about, answer := range by.Answers {
		if about != exchange.QuestionKind && !mapping.SetAnswer(about, answer) {
			return mapping, fault.Newf(
				fault.Invalid, "imports.corrected", "There is no question about %s. Those that there are stand in the plan.", about,
			)
		}
	}
	return mapping, nil
}

// withEntry returns a copy of a map with one entry set. Saved mappings are shared and must not be modified.
func withEntry[M ~map[string]V, V any](of M, key string, value V) M {
	next := maps.Clone(of)
	if next == nil {
		next = M{}
	}
	next[key] = value
	return next
}
