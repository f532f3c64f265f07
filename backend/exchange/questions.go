package exchange

import (
	"maps"
	"slices"
	"strings"
	"time"

	"holdfast/backend/core/i18n"
	"holdfast/backend/core/money"
	"holdfast/backend/exchange/dates"
	"holdfast/backend/exchange/vocabulary"
)

// Question is something about a table that the user can decide. It is open until it has an Answer, and nothing is stored before.
type Question struct {
	About  string
	Column string // the heading, if the question is about one column
	Answer string
	// Suggested is how the preview reads the table while the question is open. Without a suggestion there is no preview.
	Suggested string
	Choices   []QuestionChoice
}

// QuestionChoice is a possible answer, with a sample of how the file would then be read.
type QuestionChoice struct {
	Key    string
	Sample i18n.Text
}

// CanReadRows reports whether every question has an answer or a suggestion.
func (l *Layout) CanReadRows() bool {
	return !slices.ContainsFunc(l.Questions, func(q Question) bool { return q.Answer+q.Suggested == "" })
}

// addQuestion lists a question with its answer, which may be a default that guesses nothing.
func (t *Table) addQuestion(about, answer string, choices ...QuestionChoice) {
	t.Questions = append(t.Questions, Question{About: about, Answer: answer, Choices: choices})
}

// ask lists a question that only the mapping can answer. If that has no answer, it gets the suggested one, and the question stays open.
func (t *Table) ask(about, suggested string, choices ...QuestionChoice) {
	question, place := Question{About: about, Choices: choices}, t.Mapping.answerTo(about)
	if question.Answer = *place; question.Answer == "" {
		question.Suggested, *place = suggested, suggested
	}
	t.Questions = append(t.Questions, question)
}

func (t *Table) hasAsked(about string) bool {
	return slices.ContainsFunc(t.Questions, func(q Question) bool { return q.About == about && q.Column == "" })
}

func plainChoices(keys ...string) (choices []QuestionChoice) {
	for _, key := range keys {
		choices = append(choices, QuestionChoice{Key: key})
	}
	return choices
}

// fixedAnswers lists the answers to the questions that allow no others.
var fixedAnswers = map[string][]string{
	questionDates: {string(dates.DayFirst), string(dates.MonthFirst)}, "commas": {"separate", "belong"}, "inactive": {"stay", "leave"},
	"edited": {"keep", "replace"}, "cost": {"total", "seat"}, questionAmounts: {commaThousands, commaDecimals},
	QuestionValues: {answerSuggested, valuesUnmapped}, QuestionColumns: {answerSuggested, "confirmed"}, questionScale: vocabulary.Scales,
	questionUnreadable: {unreadableRejects, unreadableAsText}, questionEqualRows: {equalRowsAreEach, equalRowsAreOne},
	questionSeats: {seatsTogether, seatsApart}, questionChanged: {changedUpdate, changedAdd},
}

// checkAnswers returns an error for an answer that means nothing, which must not pass for the default.
func (m *TableMapping) checkAnswers() error {
	for _, about := range slices.Sorted(maps.Keys(fixedAnswers)) {
		if err := checkAnswer(about, *m.answerTo(about), fixedAnswers[about]); err != nil {
			return err
		}
	}
	for _, format := range append(slices.Collect(maps.Values(m.Formats)), ColumnFormat{Zone: m.Zone}) {
		if _, err := time.LoadLocation(format.Zone); err != nil {
			return invalidAnswerError(questionZone, format.Zone, "UTC", "Europe/Berlin")
		}
		if format.Currency != "" && !money.IsCode(format.Currency) {
			return invalidAnswerError(questionCurrency, format.Currency, "EUR", "USD")
		}
		if err := checkAnswer(questionDates, format.Dates, fixedAnswers[questionDates]); err != nil {
			return err
		}
	}
	for _, about := range slices.Sorted(maps.Values(symbolQuestions)) {
		if answer := *m.answerTo(about); answer != "" && !money.IsCode(money.Code(answer)) {
			return invalidAnswerError(about, answer, "EUR", "USD")
		}
	}
	if m.HeaderLine() <= 0 {
		if err := checkAnswer(QuestionHeadings, m.Headings, []string{headingsPresent, HeadingsAbsent, "2"}); err != nil {
			return err
		}
	}
	return checkRatingsAnswer(m.Ratings)
}

func checkAnswer(about, answer string, valid []string) error {
	if answer == "" || slices.Contains(valid, answer) {
		return nil
	}
	return invalidAnswerError(about, answer, valid...)
}

func invalidAnswerError(about, answer string, valid ...string) error {
	return invalidFileError(i18n.T(
		"exchange.invalidAnswer", "“{{.answer}}” is not valid for “{{.question}}”. Use a value such as these: {{.valid}}.",
		"answer", answer, "question", about, "valid", strings.Join(valid, ", "),
	), nil)
}
