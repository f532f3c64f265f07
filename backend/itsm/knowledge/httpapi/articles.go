package httpapi

import (
	"context"
	"net/http"

	"github.com/danielgtaylor/huma/v2"

	"holdfast/app/api"
	"holdfast/backend/itsm/knowledge"
)

// ArticleView is an article with its text rendered.
type ArticleView struct {
	api.RecordView
	HTML      string            `json:"html"`
	Next      []api.Step        `json:"next"`
	Helped    int               `json:"helped" doc:"tickets that were done with it"`
	ReviewDue bool              `json:"reviewDue" doc:"somebody has to see whether it is still right"`
	Remarks   []RemarkView      `json:"remarks" doc:"what readers said of it, the earliest first"`
	Approval  *api.ApprovalView `json:"approval,omitempty" doc:"who has to agree, and how it stands"`
}

func (s routes) registerArticles(router huma.API) {
	s.HandleList(router, "articles", "Articles", knowledge.Article)
	api.Handle(router, http.MethodGet, "/articles/{id}", "get-article", "One article, rendered", s.getArticle)
}

func (s routes) getArticle(ctx context.Context, in *api.ByID) (*api.Body[ArticleView], error) {
	v, state, err := s.LoadRecord(ctx, "api.getArticle", in.ID)
	if err != nil {
		return nil, err
	}
	steps, err := v.Desk.StepsAt(state, "status", v.Actor.Person, v.Now())
	if err != nil {
		return nil, err
	}
	helped, err := helped(v, state)
	return api.Respond(ArticleView{
		RecordView: v.RecordView(state), HTML: v.RenderMarkdown(state.Shown("body").AsText()), Next: v.StepViews(state.Kind, steps),
		Helped: helped, ReviewDue: knowledge.ReviewDue(state, v.Now().In(v.Zone())), Remarks: remarks(v, state), Approval: v.ApprovalView(state),
	}, err)
}
