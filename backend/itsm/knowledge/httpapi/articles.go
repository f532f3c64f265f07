package httpapi

import (
	"context"
	"net/http"

	"holdfast/app/api"
	"holdfast/backend/itsm/knowledge"
)

// ArticleView is an article with its text rendered.
type ArticleView struct {
	api.RecordView
	HTML      string            `json:"html"`
	Next      []api.Transition  `json:"next"`
	Helped    int               `json:"helped" doc:"the number of tickets resolved with it"`
	ReviewDue bool              `json:"reviewDue" doc:"the article is due for review"`
	Remarks   []ArticleFeedback `json:"remarks" doc:"reader feedback, oldest first"`
	Approval  *api.ApprovalView `json:"approval,omitempty" doc:"the approvers and their votes"`
}

// registerArticles adds the routes that list knowledge articles, and return one rendered.
func (s routes) registerArticles(router *api.Router) {
	s.HandleList(router, "articles", "Articles", knowledge.Article)
	api.Handle(router, http.MethodGet, "/articles/{id}", "get-article", "Get a rendered article", s.getArticle)
}

// getArticle returns an article with its rendered text, available transitions, feedback, approval and the number of tickets that it
// helped.
func (s routes) getArticle(ctx context.Context, in *api.ByID) (*api.Body[ArticleView], error) {
	v, state, err := s.LoadRecord(ctx, "api.getArticle", in.ID)
	if err != nil {
		return nil, err
	}
	steps, err := v.Desk.Transitions().OfferedTransitionsAt(state, "status", v.Actor.Person, v.Now())
	if err != nil {
		return nil, err
	}
	helped, err := countHelpedTickets(v, state)
	return api.Respond(ArticleView{
		RecordView: v.RecordView(state), HTML: v.RenderMarkdown(state.Shown("body").AsText()), Next: v.TransitionViews(state.Kind, steps),
		Helped: helped, ReviewDue: knowledge.IsReviewDue(state, v.Now().In(v.Zone())), Remarks: feedbackViews(v, state),
		Approval: v.ApprovalView(state),
	}, err)
}
