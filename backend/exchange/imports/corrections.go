package imports

import (
	"cmp"
	"maps"
	"slices"

	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/exchange"
)

// applyCorrections returns the mapping with the user's corrections to its kind, key, values and answers. Choosing another kind discards
// everything but the answers, so that the mapping is suggested anew. An answer to an unknown question is fault.Invalid.
func applyCorrections(mapping exchange.TableMapping, corrections *ImportCorrections) (exchange.TableMapping, error) {
	if corrections.Kind != "" && corrections.Kind != mapping.Kind {
		mapping = exchange.TableMapping{Kind: corrections.Kind, Answers: mapping.Answers}
	}
	if corrections.Key != nil {
		mapping.Key = *corrections.Key
	}
	for field, words := range corrections.Words {
		for word, key := range words {
			mapping.SetWord(field, word, key)
		}
	}
	for about, answer := range corrections.Answers {
		if about == exchange.QuestionTitle {
			mapping.NamesByValues = answer == exchange.TitleFromValues
		} else if about != exchange.QuestionKind && !mapping.SetAnswer(about, answer) {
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

// tableInput is all that the user has said about a table. The suggestions are not part of it, so that only an answer confirms one.
type tableInput struct {
	mapping string
	ImportCorrections
}

// fileQuestions decide which columns a table has.
var fileQuestions = []string{"encoding", "separator", "sheet", exchange.QuestionHeadings}

// with returns the input after further corrections. A mapping replaces all that was said before. Another kind, or another reading of the
// file, leaves only the answers about the file.
func (in tableInput) with(mapping string, next ImportCorrections, shown *ImportTable) tableInput {
	next.Kind = cmp.Or(next.Answers[exchange.QuestionKind], next.Kind)
	if mapping != "" {
		return tableInput{mapping, next}
	}
	changes := func(q ImportQuestion) bool {
		return slices.Contains(fileQuestions, q.About) && next.Answers[q.About] != "" &&
			next.Answers[q.About] != cmp.Or(q.Answer, q.Suggested)
	}
	if in.Answers = maps.Clone(in.Answers); shown != nil &&
		(cmp.Or(next.Kind, shown.Kind) != shown.Kind || slices.ContainsFunc(shown.Questions, changes)) {
		in.ImportCorrections = ImportCorrections{Kind: in.Kind, Answers: in.Answers, IgnoreSaved: in.IgnoreSaved}
		maps.DeleteFunc(in.Answers, func(about, _ string) bool { return !slices.Contains(fileQuestions, about) })
	}
	if _, isRemapped := next.Columns[in.Answers[exchange.QuestionTitle]]; isRemapped {
		delete(in.Answers, exchange.QuestionTitle)
	}
	in.Kind, in.Key, in.IgnoreSaved = cmp.Or(next.Kind, in.Kind), cmp.Or(next.Key, in.Key), cmp.Or(next.IgnoreSaved, in.IgnoreSaved)
	in.Columns, in.Answers, in.Words = merged(in.Columns, next.Columns), merged(in.Answers, next.Answers), merged(in.Words, nil)
	for field, words := range next.Words {
		in.Words[field] = merged(in.Words[field], words)
	}
	return in
}

func merged[V any](earlier, later map[string]V) map[string]V {
	all := map[string]V{}
	maps.Copy(all, earlier)
	maps.Copy(all, later)
	return all
}

// requireAnswers returns an error if a table, which may be nil, has an open question.
func requireAnswers(table *ImportTable) error {
	if table == nil || !slices.ContainsFunc(table.Questions, func(q ImportQuestion) bool { return q.Answer == "" }) {
		return nil
	}
	return fault.New(fault.Invalid, "imports.Run", i18n.T(
		"imports.ambiguous", "The file can be read in more than one way. Answer the questions in the import preview and check the file again.",
	))
}

// readsTable reports whether the job's file has been found or declared to be a table.
func (j *job) readsTable() bool { return cmp.Or(j.format, j.request.As) == "csv" }
