package service

import (
	"context"

	"holdfast/backend/engine/record"
	"holdfast/backend/itsm/knowledge"
	"holdfast/backend/site"
)

// ArticleView is an article with its text rendered.
type ArticleView struct {
	site.RecordView
	HTML      string             `json:"html"`
	Next      []site.Transition  `json:"next"`
	Helped    int                `json:"helped" doc:"the number of tickets resolved with it"`
	ReviewDue bool               `json:"reviewDue" doc:"the article is due for review"`
	Remarks   []ArticleFeedback  `json:"remarks" doc:"reader feedback, oldest first"`
	Approval  *site.ApprovalView `json:"approval,omitempty" doc:"the approvers and their votes"`
}

// GetArticle returns an article with its rendered text, available transitions, feedback, approval and the number of tickets that it
// helped.
func GetArticle(_ context.Context, r *site.ReadContext, state *record.State) (none ArticleView, err error) {
	steps, err := r.Desk.OfferedTransitionsAt(state, "status", r.Actor.Person, r.Now())
	if err != nil {
		return none, err
	}
	helped, err := countHelpedTickets(r.Services, state)
	return ArticleView{
		RecordView: r.RecordView(state), HTML: r.RenderMarkdown(state.Shown("body").AsText()), Next: r.TransitionViews(state.Kind, steps),
		Helped: helped, ReviewDue: knowledge.IsReviewDue(state, r.Now().In(r.Zone())), Remarks: feedbackViews(r.Services, state),
		Approval: r.ApprovalView(state),
	}, err
}
