package httpapi

import (
	"cmp"
	"context"
	"net/http"
	"slices"
	"time"

	"holdfast/app/api"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/itsm/knowledge"
)

// ArticleFeedback is a reader's feedback on an article.
type ArticleFeedback struct {
	Item     string    `json:"item"`
	Text     string    `json:"text"`
	Helped   bool      `json:"helped"`
	By       *api.Ref  `json:"by"`
	At       time.Time `json:"at"`
	Answered bool      `json:"answered"`
	Answer   string    `json:"answer,omitempty" doc:"the reply to the feedback"`
	Answerer *api.Ref  `json:"answerer,omitempty"`
}

// ArticleToReview is an article that is due for review or has unanswered feedback.
type ArticleToReview struct {
	Article   api.Ref           `json:"article"`
	ReviewOn  *time.Time        `json:"reviewOn,omitempty" doc:"when the review became due"`
	Remarks   []ArticleFeedback `json:"remarks" doc:"unanswered feedback"`
	ChangedAt time.Time         `json:"changedAt"`
}

// ArticlesToReview lists the user's articles that need attention.
type ArticlesToReview struct {
	Articles []ArticleToReview `json:"articles"`
}

// registerFeedback adds the route to list the user's articles that are due for review or have reader feedback.
func (s routes) registerFeedback(router *api.Router) {
	api.Handle(
		router, http.MethodGet, "/articles/waiting", "waiting-articles",
		"List the user's articles that are due for review or have unanswered feedback", s.listArticlesToReview,
	)
}

// listArticlesToReview returns the user's articles that are due for review or have unanswered feedback, earliest review date first.
func (s routes) listArticlesToReview(ctx context.Context, _ *api.None) (*api.Body[ArticlesToReview], error) {
	v, err := s.Services(ctx, "api.waitingArticles")
	if err != nil {
		return nil, err
	}
	list := ArticlesToReview{Articles: []ArticleToReview{}}
	now := v.Now().In(v.Zone())
	for _, id := range v.Tables.For(knowledge.Article).Matching(map[string][]string{trait.FieldOwner: {v.Actor.Person.String()}}) {
		state, err := v.Store.View(id)
		if err != nil {
			return nil, err
		}
		if state == nil || !knowledge.NeedsAttention(state, now) {
			continue
		}
		entry := ArticleToReview{Article: *v.Ref(id), ChangedAt: state.Changed.When().Time()}
		if knowledge.IsReviewDue(state, now) {
			on := state.Shown(knowledge.FieldReviewOn).AsInstant().Time()
			entry.ReviewOn = &on
		}
		entry.Remarks = slices.DeleteFunc(feedbackViews(v, state), func(r ArticleFeedback) bool { return r.Answered })
		list.Articles = append(list.Articles, entry)
	}
	slices.SortFunc(list.Articles, func(a, b ArticleToReview) int {
		return cmp.Or(api.CompareDeadlines(a.ReviewOn, b.ReviewOn), cmp.Compare(a.Article.ID, b.Article.ID))
	})
	return api.Respond(list, nil)
}

// feedbackViews returns all reader feedback on an article, with any replies.
func feedbackViews(v *api.Services, article *record.State) []ArticleFeedback {
	views := []ArticleFeedback{}
	for _, feedback := range knowledge.FeedbackOf(article) {
		view := ArticleFeedback{
			Item: feedback.ID.String(), Text: feedback.Text, Helped: feedback.Helped, By: v.Ref(feedback.Author),
			At:       feedback.Origin.When().Time(),
			Answered: feedback.Answer != nil, Answer: feedback.AnswerText(),
		}
		if feedback.Answer != nil {
			view.Answerer = v.Ref(feedback.Answer.Author)
		}
		views = append(views, view)
	}
	return views
}
