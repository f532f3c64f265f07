package httpapi

import (
	"context"
	"net/http"

	"holdfast/backend/itsm/knowledge"
	knowledgeservice "holdfast/backend/itsm/knowledge/service"
	"holdfast/backend/site"
	"holdfast/backend/web"
)

type suggestionsInput struct {
	Text  string `query:"text" required:"true" doc:"the text for which to suggest articles"`
	Limit int    `query:"limit" default:"3" minimum:"1" maximum:"20"`
}

// SuggestedArticle is a published article that matches a text.
type SuggestedArticle struct {
	Article site.RecordSummary `json:"article"`
	Text    string             `json:"text" doc:"in Markdown"`
	Helped  int                `json:"helped" doc:"the number of tickets resolved with it"`
}

// SuggestedArticles lists suggestions, best match first.
type SuggestedArticles struct {
	Articles []SuggestedArticle `json:"articles"`
}

// registerSuggestions adds the route to suggest published articles for a text.
func (s routes) registerSuggestions(router *web.Router) {
	web.Handle(
		router, http.MethodGet, "/articles/fitting", "fitting-articles", "Suggest published articles for a text", s.suggestArticles,
	)
}

// suggestArticles returns the first in.Limit articles that are related to a text, and how many tickets each has helped.
func (s routes) suggestArticles(ctx context.Context, in *suggestionsInput) (*web.Body[SuggestedArticles], error) {
	v, err := s.Services(ctx, "api.fittingArticles")
	if err != nil {
		return nil, err
	}
	ids, err := knowledgeservice.RelatedArticles(ctx, v, in.Text)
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
		helped, err := knowledgeservice.CountHelpedTickets(v, state)
		if err != nil {
			return nil, err
		}
		list.Articles = append(list.Articles, SuggestedArticle{
			Article: v.RecordSummary(id), Text: state.Shown(knowledge.FieldBody).AsText(), Helped: helped,
		})
	}
	return web.Respond(list, nil)
}
