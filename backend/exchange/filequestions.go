package exchange

import (
	"cmp"
	"io"
	"slices"

	"holdfast/backend/core/i18n"
	"holdfast/backend/exchange/shape"
	"holdfast/backend/format/tabular"
)

// QuestionSheet is the question which sheet of a workbook holds the table.
const QuestionSheet = "sheet"

// askAboutFile adds a question of the file's reader, and returns its assumed answer or "". A sheet that has the name of the file is assumed
// without confirmation. The question stays listed, so that the user can choose another answer.
func (t *Table) askAboutFile(from io.ReadSeeker, question *tabular.Question) (answer string) {
	switch question.About {
	case "encoding":
		slices.SortStableFunc(question.Choices, func(a, b tabular.Choice) int {
			return shape.Oddities(a.Sample) - shape.Oddities(b.Sample)
		})
	case QuestionSheet:
		t.rankSheets(question.Choices)
		if first := question.Choices[0]; t.isNamedLikeFile(first.Key) && !isHelperSheet(first) {
			answer = first.Key
		} else {
			preferWordsToCodes(from, question.Choices)
		}
	}
	var choices []QuestionChoice
	for _, choice := range question.Choices {
		choices = append(choices, QuestionChoice{choice.Key, i18n.Verbatim(choice.Sample)})
	}
	if answer == "" {
		answer = cmp.Or(t.propose(choices[0].Key), question.Default)
	}
	t.addQuestion(question.About, answer, choices...)
	return answer
}

// propose returns the likeliest answer to a question if the user will confirm it with the columns, and otherwise "".
func (t *Table) propose(likeliest string) string {
	if !t.options.Proposes {
		return ""
	}
	t.Mapping.Unconfirmed, t.hasProposal = true, true
	return likeliest
}
