package httpapi

import (
	"context"
	"net/http"

	routingservice "holdfast/backend/itsm/routing/service"
	"holdfast/backend/itsm/ticket"
	"holdfast/backend/web"
)

type accuracyInput struct {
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

// registerAccuracy adds the route that measures the suggestions on the organisation's own tickets.
func (s routes) registerAccuracy(router *web.Router) {
	web.Handle(
		router, http.MethodGet, "/ticket-suggestions/accuracy", "suggestion-accuracy",
		"Measure the suggestions on the newest tickets that the user may read, each against the tickets created before it", s.accuracy,
	)
}

func (s routes) accuracy(ctx context.Context, in *accuracyInput) (*web.Body[SuggestionAccuracy], error) {
	v, err := s.Services(ctx, "api.suggestionAccuracy")
	if err != nil {
		return nil, err
	}
	var result routingservice.ReplayResult
	err = v.WithCompleteIndex(ctx, func() (err error) {
		result, err = routingservice.Replay(ctx, v.Desk.Records(), v.Tables.For(ticket.Incident), v.Search, in.Limit)
		return err
	})
	if err != nil {
		return nil, err
	}
	view := SuggestionAccuracy{Replayed: result.Replayed}
	for _, field := range routingservice.SuggestedFields() {
		a := result.Fields[field]
		view.Fields = append(view.Fields, FieldAccuracy{
			Field: field, Evaluated: a.Evaluated, Suggested: a.Suggested, Correct: a.Correct, BaselineGuessed: a.BaselineGuessed,
			BaselineCorrect: a.BaselineCorrect, BaselineCorrectWhenSuggested: a.BaselineCorrectWhenSuggested,
		})
	}
	return web.Respond(view, nil)
}
