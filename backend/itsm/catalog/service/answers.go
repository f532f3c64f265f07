package service

import (
	"context"
	"maps"
	"slices"

	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/desk"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/engine/workflow"
	"holdfast/backend/service/form"
)

const opAnswers = "catalog.answers"

// ChangedForm returns a request's current form and what was submitted. It fails with fault.Conflict if no question is open.
func ChangedForm(d *desk.Desk, request *record.State) (*form.Form, *form.Submission, error) {
	submitted, current := d.FormOf(request), d.Rulebook().Form(request.Text(trait.FieldForm))
	if submitted == nil || current == nil || len(submitted.Open) == 0 || !d.IsActive(request) {
		return nil, nil, fault.New(fault.Conflict, opAnswers, i18n.T(
			"catalog.noOpenQuestions", "This request has no open questions. Check its description for the current answers.",
		))
	}
	return current, submitted, nil
}

// CompleteAnswers brings a request up to its current form, and returns it. The usual rules for edits after an approval apply.
func CompleteAnswers(
	ctx context.Context, d *desk.Desk, actor desk.Actor, request *record.State, entered map[string]string,
) (*record.State, error) {
	f, submitted, err := ChangedForm(d, request)
	if err != nil {
		return nil, err
	}
	given := submitted.KeptAnswers()
	maps.Copy(given, entered)
	if err := nameRecords(d.Records(), f, given, submitted.Answers); err != nil {
		return nil, err
	}
	filled := f.Fill(given)
	answers, err := StoredAnswers(opAnswers, f, &filled)
	if err != nil {
		return nil, err
	}
	text := submitted.Redescribe(request.Text(trait.FieldDescription), &filled)
	description := request.SetMutation(trait.FieldDescription, record.Text(text))
	description.Op, description.Base = record.OpText, request.Shown(trait.FieldDescription)
	mutations := []record.Mutation{request.SetMutation(trait.FieldAnswers, answers), description}
	if title := request.Text(trait.FieldTitle); title == submitted.Title && title != filled.Title {
		mutations = append(mutations, request.SetMutation(trait.FieldTitle, record.Text(filled.Title)))
	}
	for _, link := range assetLinks(f, &filled) {
		if !slices.ContainsFunc(desk.ElementsOf(request)(record.FieldLinks), link.Equal) {
			mutations = append(mutations, record.Mutation{Op: record.OpAdd, Field: record.FieldLinks, Value: link})
		}
	}
	return d.Edit(ctx, actor, desk.Intent{Record: request.ID, Mutations: mutations})
}

// StoredAnswers returns the value of trait.FieldAnswers. It fails with workflow.FieldMissing for an invalid answer.
func StoredAnswers(op string, f *form.Form, filled *form.Submission) (record.Value, error) {
	for _, q := range f.Questions {
		if filled.Errors[q.Key] != "" {
			return nil, fault.New(
				workflow.FieldMissing, op,
				i18n.T(
					"catalog.invalidAnswer", "The request was not submitted. Check “{{.question}}”: {{.error}}", "question", q.Label,
					"error", AnswerErrorMessage(filled.Errors[q.Key]),
				),
			)
		}
	}
	answers := map[string]record.Value{}
	for question, answer := range filled.Answers {
		answers[question] = record.Text(answer)
	}
	return record.Named(answers), nil
}

// AnswerErrorMessage returns the message for the code of an invalid answer, or the empty text for no code.
func AnswerErrorMessage(code form.AnswerError) i18n.Text {
	return map[form.AnswerError]i18n.Text{
		form.Missing:     i18n.T("catalog.answerMissing", "This field is required."),
		form.NoChoice:    i18n.T("catalog.answerNoChoice", "Select one of the options."),
		form.NoNumber:    i18n.T("catalog.answerNoNumber", "Enter a whole number."),
		form.OutOfBounds: i18n.T("catalog.answerOutOfRange", "The number is outside the allowed range."),
		form.NoDate:      i18n.T("catalog.answerNoDate", "Select a date."),
		form.TooLong:     i18n.T("catalog.answerTooLong", "The text is too long."),
	}[code]
}
