package httpapi

import (
	"cmp"
	"context"
	"net/http"

	"holdfast/app/api"
	"holdfast/backend/engine/record"
	"holdfast/backend/itsm/routing"
	routingservice "holdfast/backend/itsm/routing/service"
	"holdfast/backend/itsm/ticket"
)

type suggestionsInput struct {
	Text   string `query:"text" required:"true" maxLength:"2000" doc:"the ticket's title, followed by the start of its description"`
	Except string `query:"except" doc:"the id of the ticket itself, if it exists already"`
}

// FieldSuggestion is the value of a field that most similar tickets have.
type FieldSuggestion struct {
	Field    string              `json:"field" enum:"category,service,team"`
	Value    string              `json:"value" doc:"the key of a category, or the id of a service or team"`
	Display  string              `json:"display"`
	Agreeing []api.RecordSummary `json:"agreeing" doc:"the similar tickets that have the value, most similar first"`
	Compared int                 `json:"compared" doc:"the number of similar tickets that have any value in the field"`
}

// FieldSuggestions lists a suggestion for each field on which similar tickets agree.
type FieldSuggestions struct {
	Suggestions []FieldSuggestion `json:"suggestions"`
}

// registerSuggestions adds the route that suggests a ticket's category, service and team.
func (s routes) registerSuggestions(router *api.Router) {
	api.Handle(
		router, http.MethodGet, "/ticket-suggestions", "ticket-suggestions",
		"Suggest a category, service and team from the similar tickets that the user may read", s.suggest,
	)
}

func (s routes) suggest(ctx context.Context, in *suggestionsInput) (*api.Body[FieldSuggestions], error) {
	v, err := s.Services(ctx, "api.ticketSuggestions")
	if err != nil {
		return nil, err
	}
	var except record.ID
	if in.Except != "" {
		if except, err = api.ParseID(in.Except); err != nil {
			return nil, err
		}
	}
	records := v.Desk.Records()
	neighbours, err := routingservice.Neighbours(ctx, v.Search, in.Text, except, func(id record.ID) routing.Neighbour {
		return routingservice.Describe(records, id)
	})
	list := FieldSuggestions{Suggestions: []FieldSuggestion{}}
	for _, field := range routingservice.SuggestedFields() {
		if suggestion := routing.Suggest(neighbours, field); suggestion.IsConfident {
			list.Suggestions = append(list.Suggestions, suggestionView(v, field, suggestion))
		}
	}
	return api.Respond(list, cmp.Or(err, records.Err()))
}

// suggestionView adds the label of the value and the summaries of the tickets to a suggestion.
func suggestionView(v *api.Services, field string, suggestion routing.Suggestion) FieldSuggestion {
	view := FieldSuggestion{Field: field, Value: suggestion.Value, Compared: suggestion.Compared}
	if field == ticket.FieldCategory {
		view.Display = v.Label(ticket.Incident, field, suggestion.Value)
	} else if id, err := api.ParseID(suggestion.Value); err == nil {
		view.Display = v.Desk.NameOf(id)
	}
	for _, id := range suggestion.Agreeing {
		view.Agreeing = append(view.Agreeing, v.RecordSummary(id))
	}
	return view
}
