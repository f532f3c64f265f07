package service

import (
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

// SuggestionView adds the label of the value and the summaries of the tickets to a suggestion.
func SuggestionView(v *site.Services, field string, suggestion routing.Suggestion) FieldSuggestion {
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
