package service

import (
	"context"

	"holdfast/backend/engine/record"
	"holdfast/backend/itsm/routing"
	"holdfast/backend/itsm/ticket"
	"holdfast/backend/site"
)

// FieldSuggestion is the value of a field that most similar tickets have.
type FieldSuggestion struct {
	Field    string               `json:"field" enum:"category,service,team"`
	Value    string               `json:"value" doc:"the key of a category, or the id of a service or team"`
	Display  string               `json:"display"`
	Agreeing []site.RecordSummary `json:"agreeing" doc:"the similar tickets that have the value, most similar first"`
	Compared int                  `json:"compared" doc:"the number of similar tickets that have any value in the field"`
}

// suggestionView adds the label of the value and the summaries of the tickets to a suggestion.
func suggestionView(v *site.Services, field string, suggestion routing.Suggestion) FieldSuggestion {
	view := FieldSuggestion{Field: field, Value: suggestion.Value, Compared: suggestion.Compared}
	if field == ticket.FieldCategory {
		view.Display = v.Label(ticket.Incident, field, suggestion.Value)
	} else if id, err := site.ParseID(suggestion.Value); err == nil {
		view.Display = v.Desk.NameOf(id)
	}
	for _, id := range suggestion.Agreeing {
		view.Agreeing = append(view.Agreeing, v.RecordSummary(id))
	}
	return view
}

type SuggestionsInput struct {
	Text   string `query:"text" required:"true" maxLength:"2000" doc:"the ticket's title, followed by the start of its description"`
	Except string `query:"except" doc:"the id of the ticket itself, if it exists already"`
}

// FieldSuggestions lists a suggestion for each field on which similar tickets agree.
type FieldSuggestions struct {
	Suggestions []FieldSuggestion `json:"suggestions"`
}

// SuggestFields returns the category, service and team on which similar tickets agree.
func SuggestFields(ctx context.Context, r *site.ReadContext, in *SuggestionsInput) (none FieldSuggestions, err error) {
	except, err := site.ParseOptionalID(in.Except)
	if err != nil {
		return none, err
	}
	neighbours, err := Neighbours(ctx, r.Search, in.Text, except, func(id record.ID) routing.Neighbour {
		return Describe(r.Cache, id)
	})
	list := FieldSuggestions{Suggestions: []FieldSuggestion{}}
	for _, field := range suggestedFields() {
		if suggestion := routing.Suggest(neighbours, field); suggestion.IsConfident {
			list.Suggestions = append(list.Suggestions, suggestionView(r.Services, field, suggestion))
		}
	}
	return list, err
}
