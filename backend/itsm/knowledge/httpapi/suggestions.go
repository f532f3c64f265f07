package httpapi

import (
	"cmp"
	"context"
	"net/http"
	"slices"

	"github.com/danielgtaylor/huma/v2"

	"holdfast/app/api"
	"holdfast/backend/engine/link"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/search"
	"holdfast/backend/itsm/knowledge"
	"holdfast/backend/itsm/problem"
	"holdfast/backend/itsm/ticket"
)

type fittingInput struct {
	Text  string `query:"text" required:"true" doc:"what is being written about"`
	Limit int    `query:"limit" default:"3" minimum:"1" maximum:"20"`
}

// FittingArticle is a published article that may help with what somebody writes about.
type FittingArticle struct {
	Article api.LinkedView `json:"article"`
	Text    string         `json:"text" doc:"Markdown"`
	Helped  int            `json:"helped" doc:"tickets that were done with it"`
}

// FittingArticles are those, the likeliest first.
type FittingArticles struct {
	Articles []FittingArticle `json:"articles"`
}

func (s routes) registerSuggestions(router huma.API) {
	api.Handle(router, http.MethodGet, "/articles/fitting", "fitting-articles", "Published articles that may help with a text", s.fittingArticles)
}

// helped counts the tickets that were done with an article. It may explain a problem, too, which helped nobody yet.
func helped(v *api.Services, article *record.State) (count int, err error) {
	links, err := v.Desk.Links(article)
	for _, one := range links {
		if of := v.Ref(one.To); one.As == link.Explains && of != nil && ticket.Is(of.Kind) {
			count++
		}
	}
	return count, err
}

const (
	fittingWords = 8  // of a text are looked for
	fittingFound = 50 // articles of each are weighed
)

// fittingArticles weighs articles by how many words of the text they have; a word that only few have counts for more.
func (s routes) fittingArticles(ctx context.Context, in *fittingInput) (*api.Body[FittingArticles], error) {
	v, err := s.Services("api.fittingArticles")
	if err != nil {
		return nil, err
	}
	words := problem.Words(in.Text)
	asked := min(len(words), fittingWords)
	weights, matches := map[record.ID]float64{}, map[record.ID]int{}
	for _, word := range words[:asked] {
		hits, err := v.Search.Search(ctx, search.Request{Text: `"` + word + `"`, Kinds: []string{knowledge.Article}, Limit: fittingFound})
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
	list := FittingArticles{Articles: []FittingArticle{}}
	table := v.Tables.For(knowledge.Article)
	for _, id := range ids {
		row, there := table.Row(id)
		if len(list.Articles) == in.Limit {
			break
		}
		// A few words in passing tell nothing, unless the article is about one of them.
		about := matches[id] > 1 && matches[id]*3 > asked || len(problem.Common(words, problem.Words(row.Title))) > 0
		if !there || !about || !slices.Equal(table.Values(&row, knowledge.FieldStatus), []string{knowledge.Published}) {
			continue
		}
		state, err := v.Store.View(id)
		if err != nil {
			return nil, err
		}
		if state == nil || state.Archived {
			continue
		}
		helped, err := helped(v, state)
		if err != nil {
			return nil, err
		}
		list.Articles = append(list.Articles, FittingArticle{Article: v.LinkedView(id), Text: state.Shown(knowledge.FieldBody).AsText(), Helped: helped})
	}
	return api.Respond(list, nil)
}
