package httpapi

import (
	"cmp"
	"context"
	"net/http"

	"holdfast/backend/engine/record"
	"holdfast/backend/itsm/routing"
	routingservice "holdfast/backend/itsm/routing/service"
	"holdfast/backend/site"
	"holdfast/backend/web"
)

type suggestionsInput struct {
	Text   string `query:"text" required:"true" maxLength:"2000" doc:"the ticket's title, followed by the start of its description"`
	Except string `query:"except" doc:"the id of the ticket itself, if it exists already"`
}

// FieldSuggestions lists a suggestion for each field on which similar tickets agree.
type FieldSuggestions struct {
	Suggestions []routingservice.FieldSuggestion `json:"suggestions"`
}

// registerSuggestions adds the route that suggests a ticket's category, service and team.
func (s routes) registerSuggestions(router *web.Router) {
	web.Handle(
		router, http.MethodGet, "/ticket-suggestions", "ticket-suggestions",
		"Suggest a category, service and team from the similar tickets that the user may read", s.suggest,
	)
}

func (s routes) suggest(ctx context.Context, in *suggestionsInput) (*web.Body[FieldSuggestions], error) {
	v, err := s.Services(ctx, "api.ticketSuggestions")
	if err != nil {
		return nil, err
	}
	var except record.ID
	if in.Except != "" {
		if except, err = site.ParseID(in.Except); err != nil {
			return nil, err
		}
	}
	records := v.Desk.Records()
	neighbours, err := routingservice.Neighbours(ctx, v.Search, in.Text, except, func(id record.ID) routing.Neighbour {
		return routingservice.Describe(records, id)
	})
	list := FieldSuggestions{Suggestions: []routingservice.FieldSuggestion{}}
	for _, field := range routingservice.SuggestedFields() {
		if suggestion := routing.Suggest(neighbours, field); suggestion.IsConfident {
			list.Suggestions = append(list.Suggestions, routingservice.SuggestionView(v, field, suggestion))
		}
	}
	return web.Respond(list, cmp.Or(err, records.Err()))
}
