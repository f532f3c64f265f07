package service

import (
	"context"
	"slices"

	"holdfast/backend/desk"
	"holdfast/backend/desk/approvals"
	"holdfast/backend/engine/query"
	"holdfast/backend/engine/record"
	"holdfast/backend/format/markdown"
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

	Published bool          `json:"published" doc:"readers see the title and text, which stays so during a second review"`
	Draft     *ArticleDraft `json:"draft,omitempty" doc:"present if edits belong in the draft"`
	Reviewers []site.Ref    `json:"reviewers,omitempty" doc:"who is asked to review it, if no approval round is open"`

	Returned *ArticleFeedback `json:"returned,omitempty" doc:"why a reviewer has returned the draft"`
}

// GetArticle returns an article with its rendered text, available transitions, feedback, approval and the number of tickets that it
// helped.
func GetArticle(_ context.Context, r *site.ReadContext, state *record.State) (none ArticleView, err error) {
	steps, err := approvals.OfferedTransitionsAt(r.Desk, state, "status", r.Actor.Person, r.Now())
	if err != nil {
		return none, err
	}
	draft, err := draftView(r, state)
	if err != nil {
		return none, err
	}
	var reviewers []site.Ref
	for _, person := range Reviewers(r.Desk, state) {
		reviewers = append(reviewers, *r.Ref(person))
	}
	remarks, returned := feedbackViews(r.Services, state)
	helped, err := countHelpedTickets(r.Services, state)
	return ArticleView{
		RecordView: r.RecordView(state), HTML: markdown.WithAnchors(r.RenderMarkdown(state.Shown("body").AsText())),
		Next:   r.TransitionViews(state.Kind, steps),
		Helped: helped, ReviewDue: knowledge.IsReviewDue(state, r.Now().In(r.Zone())), Remarks: remarks, Returned: returned,
		Approval: r.ApprovalView(state), Published: knowledge.IsPublished(state), Draft: draft, Reviewers: reviewers,
	}, err
}

// isPublishedRow is knowledge.IsPublished for a list row. It reads the record only if the status does not tell.
func isPublishedRow(v *site.Services, records *desk.RecordCache, row *query.Row) bool {
	if slices.Contains(v.Tables.For(knowledge.Article).Values(row, knowledge.FieldStatus), knowledge.Published) {
		return true
	}
	state := records.Get(row.ID)
	return state != nil && knowledge.IsPublished(state)
}
