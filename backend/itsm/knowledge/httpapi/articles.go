package httpapi

import (
	"context"
	"net/http"

	"holdfast/backend/itsm/knowledge"
	knowledgeservice "holdfast/backend/itsm/knowledge/service"
	"holdfast/backend/site"
	"holdfast/backend/web"
)

// ArticleView is an article with its text rendered.
type ArticleView struct {
	site.RecordView
	HTML      string                             `json:"html"`
	Next      []site.Transition                  `json:"next"`
	Helped    int                                `json:"helped" doc:"the number of tickets resolved with it"`
	ReviewDue bool                               `json:"reviewDue" doc:"the article is due for review"`
	Remarks   []knowledgeservice.ArticleFeedback `json:"remarks" doc:"reader feedback, oldest first"`
	Approval  *site.ApprovalView                 `json:"approval,omitempty" doc:"the approvers and their votes"`
}

// registerArticles adds the routes that list knowledge articles, and return one rendered.
func (s routes) registerArticles(router *web.Router) {
	s.HandleList(router, "articles", "Articles", knowledge.Article)
	web.Handle(router, http.MethodGet, "/articles/{id}", "get-article", "Get a rendered article", s.getArticle)
}

// getArticle returns an article with its rendered text, available transitions, feedback, approval and the number of tickets that it
// helped.
func (s routes) getArticle(ctx context.Context, in *web.ByID) (*web.Body[ArticleView], error) {
	v, state, err := s.LoadRecord(ctx, "api.getArticle", in.ID)
	if err != nil {
		return nil, err
	}
	steps, err := v.Desk.OfferedTransitionsAt(state, "status", v.Actor.Person, v.Now())
	if err != nil {
		return nil, err
	}
	helped, err := knowledgeservice.CountHelpedTickets(v, state)
	return web.Respond(ArticleView{
		RecordView: v.RecordView(state), HTML: v.RenderMarkdown(state.Shown("body").AsText()), Next: v.TransitionViews(state.Kind, steps),
		Helped: helped, ReviewDue: knowledge.IsReviewDue(state, v.Now().In(v.Zone())), Remarks: knowledgeservice.FeedbackViews(v, state),
		Approval: v.ApprovalView(state),
	}, err)
}
