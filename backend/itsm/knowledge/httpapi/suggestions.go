package httpapi

import (
	"cmp"
	"context"
	"net/http"
	"slices"

	"holdfast/app/api"
	"holdfast/backend/engine/link"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/search"
	"holdfast/backend/itsm/knowledge"
	"holdfast/backend/itsm/problem"
	"holdfast/backend/itsm/ticket"
)

type suggestionsInput struct {
	Text  string `query:"text" required:"true" doc:"the text for which to suggest articles"`
	Limit int    `query:"limit" default:"3" minimum:"1" maximum:"20"`
}

// SuggestedArticle is a published article that matches a text.
type SuggestedArticle struct {
	Article api.RecordSummary `json:"article"`
	Text    string            `json:"text" doc:"in Markdown"`
	Helped  int               `json:"helped" doc:"the number of tickets resolved with it"`
}

// SuggestedArticles lists suggestions, best match first.
type SuggestedArticles struct {
	Articles []SuggestedArticle `json:"articles"`
}

// registerSuggestions adds the route to suggest published articles for a text.
func (s routes) registerSuggestions(router *api.Router) {
	api.Handle(
		router, http.MethodGet, "/articles/fitting", "fitting-articles", "Suggest published articles for a text", s.suggestArticles,
	)
}

// countHelpedTickets counts the tickets that are linked as explained by an article. Linked problems do not count.
func countHelpedTickets(v *api.Services, article *record.State) (count int, err error) {
	links, err := v.Desk.Links(article)
	for _, linked := range links {
		if of := v.Ref(linked.To); linked.As == link.Explains && of != nil && ticket.IsTicket(of.Kind) {
			count++
		}
	}
	return count, err
}

const (
	maxSearchWords = 8  // words of the text that are searched for
	maxHitsPerWord = 50 // articles scored for each word
)

// RelatedArticles returns the published articles that best match a text's keywords, with rare words counting for more. An article qualifies
// only if it has a keyword in its title, or contains several keywords and more than a third of those searched for.
func RelatedArticles(ctx context.Context, v *api.Services, text string) ([]record.ID, error) {
	words := problem.Keywords(text)
	asked := min(len(words), maxSearchWords)
	weights, matches := map[record.ID]float64{}, map[record.ID]int{}
	for _, word := range words[:asked] {
		hits, err := v.Search.Search(ctx, search.Request{Text: `"` + word + `"`, Kinds: []string{knowledge.Article}, Limit: maxHitsPerWord})
		if err != nil {
			return nil, err
		}
		for _, hit := range hits {
			weights[hit.ID] += 1 / float64(len(hits)+1)
			matches[hit.ID]++
		}
	}
	var ids []record.ID
	for id := range weights {
		ids = append(ids, id)
	}
	slices.SortFunc(ids, func(a, b record.ID) int {
		return cmp.Or(cmp.Compare(weights[b], weights[a]), cmp.Compare(a.String(), b.String()))
	})
	table := v.Tables.For(knowledge.Article)
	return slices.DeleteFunc(ids, func(id record.ID) bool {
		row, there := table.Row(id)
		// A few incidental matches mean nothing, unless one of them is in the title.
		relevant := matches[id] > 1 && matches[id]*3 > asked || len(problem.CommonWords(words, problem.Keywords(row.Title))) > 0
		return !there || !relevant || !slices.Equal(table.Values(&row, knowledge.FieldStatus), []string{knowledge.Published})
	}), nil
}

// suggestArticles returns the first in.Limit articles that are related to a text, and how many tickets each has helped.
func (s routes) suggestArticles(ctx context.Context, in *suggestionsInput) (*api.Body[SuggestedArticles], error) {
	v, err := s.Services(ctx, "api.fittingArticles")
	if err != nil {
		return nil, err
	}
	ids, err := RelatedArticles(ctx, v, in.Text)
	if err != nil {
		return nil, err
	}
	list := SuggestedArticles{Articles: []SuggestedArticle{}}
	for _, id := range ids {
		if len(list.Articles) == in.Limit {
			break
		}
		state, err := v.Store.View(id)
		if err != nil {
			return nil, err
		}
		if state == nil || state.Archived {
			continue
		}
		helped, err := countHelpedTickets(v, state)
		if err != nil {
			return nil, err
		}
		list.Articles = append(list.Articles, SuggestedArticle{
			Article: v.RecordSummary(id), Text: state.Shown(knowledge.FieldBody).AsText(), Helped: helped,
		})
	}
	return api.Respond(list, nil)
}
