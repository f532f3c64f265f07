package service

import (
	"context"
	"regexp"
	"strings"

	"holdfast/backend/desk"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/search"
	"holdfast/backend/engine/trait"
	"holdfast/backend/itsm/problem"
	"holdfast/backend/itsm/routing"
	"holdfast/backend/itsm/ticket"
)

// suggestedFields returns the fields whose values are suggested, in the order in which they are shown.
func suggestedFields() []string {
	return []string{ticket.FieldCategory, trait.FieldService, trait.FieldTeam}
}

// Searcher is the search index as one reader sees it.
type Searcher interface {
	Search(ctx context.Context, q search.Request) ([]search.Hit, error)
}

// maxNeighbours is the number of tickets that are read for one text. It exceeds the number that vote, because some lack a value.
const maxNeighbours = 60

// datesAndTimes matches numbers that say when something happened. They would make unrelated tickets of the same day look alike.
var datesAndTimes = regexp.MustCompile(`\b(\d{4}-\d\d-\d\d(T[\d:]+Z?)?|\d\d?[./-]\d\d?[./-]20\d\d|\d\d?:\d\d(:\d\d)?)\b`)

// Neighbours returns the tickets that share the most words with a text, apart from the one with the id except. describe supplies the
// length and values of each.
func Neighbours(
	ctx context.Context, index Searcher, text string, except record.ID, describe func(record.ID) routing.Neighbour,
) ([]routing.Neighbour, error) {
	words := problem.KeywordsAndNumbers(datesAndTimes.ReplaceAllString(text, " "))
	hits, err := index.Search(ctx, search.Request{
		Text: strings.Join(words, " "), Kinds: []string{ticket.Incident, ticket.Request}, Limit: maxNeighbours, Similar: true,
	})
	var neighbours []routing.Neighbour
	for _, hit := range hits {
		if hit.ID != except {
			neighbour := describe(hit.ID)
			neighbour.Ticket, neighbour.Overlap = hit.ID, hit.Score
			neighbours = append(neighbours, neighbour)
		}
	}
	return neighbours, err
}

// Describe returns a ticket's length, and those of its values that another ticket could be given. An archived or unknown service or team
// is left out.
func Describe(records *desk.RecordCache, id record.ID) routing.Neighbour {
	state := records.Get(id)
	if state == nil {
		return routing.Neighbour{}
	}
	document := records.Desk().SearchDocument(state)
	values := map[string]string{ticket.FieldCategory: state.Text(ticket.FieldCategory)}
	for _, field := range []string{trait.FieldService, trait.FieldTeam} {
		if target := records.Get(state.Ref(field)); canBeSuggested(target) {
			values[field] = target.ID.String()
		}
	}
	return routing.Neighbour{Length: len(document.Title) + len(document.Text), Values: values}
}

// canBeSuggested reports whether a service or team is known to the reader and not archived.
func canBeSuggested(target *record.State) bool {
	return target != nil && !target.Archived && !target.IsPlaceholder()
}
