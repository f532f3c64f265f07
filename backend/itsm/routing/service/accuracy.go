package service

import (
	"context"

	"holdfast/backend/itsm/ticket"
	"holdfast/backend/site"
)

type AccuracyInput struct {
	Limit int `query:"limit" default:"200" minimum:"1" maximum:"500" doc:"how many of the newest tickets to replay"`
}

// FieldAccuracy compares the suggestions for one field with a baseline, which always guesses the commonest earlier value.
type FieldAccuracy struct {
	Field     string `json:"field" enum:"category,service,team"`
	Evaluated int    `json:"evaluated" doc:"the replayed tickets that have a value in the field"`
	Suggested int    `json:"suggested" doc:"the evaluated tickets that got a suggestion"`
	Correct   int    `json:"correct" doc:"the evaluated tickets that have the suggested value"`

	BaselineGuessed int `json:"baselineGuessed" doc:"the evaluated tickets before which any ticket has a value"`
	BaselineCorrect int `json:"baselineCorrect" doc:"the evaluated tickets that have the commonest earlier value"`

	BaselineCorrectWhenSuggested int `json:"baselineCorrectWhenSuggested" doc:"the same, among the tickets that got a suggestion"`
}

// SuggestionAccuracy is the result of replaying the newest tickets.
type SuggestionAccuracy struct {
	Replayed int             `json:"replayed"`
	Fields   []FieldAccuracy `json:"fields"`
}

// MeasureAccuracy replays the newest tickets, each against the tickets created before it.
func MeasureAccuracy(ctx context.Context, r *site.ReadContext, in *AccuracyInput) (none SuggestionAccuracy, err error) {
	var result ReplayResult
	err = r.WithCompleteIndex(ctx, func() (err error) {
		result, err = Replay(ctx, r.Desk.Records(), r.Tables.For(ticket.Incident), r.Search, in.Limit)
		return err
	})
	if err != nil {
		return none, err
	}
	view := SuggestionAccuracy{Replayed: result.Replayed}
	for _, field := range suggestedFields() {
		a := result.Fields[field]
		view.Fields = append(view.Fields, FieldAccuracy{
			Field: field, Evaluated: a.Evaluated, Suggested: a.Suggested, Correct: a.Correct, BaselineGuessed: a.BaselineGuessed,
			BaselineCorrect: a.BaselineCorrect, BaselineCorrectWhenSuggested: a.BaselineCorrectWhenSuggested,
		})
	}
	return view, nil
}
