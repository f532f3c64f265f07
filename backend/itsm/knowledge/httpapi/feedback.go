package httpapi

import (
	"cmp"
	"context"
	"net/http"
	"slices"
	"time"

	"holdfast/backend/engine/trait"
	"holdfast/backend/itsm/knowledge"
	knowledgeservice "holdfast/backend/itsm/knowledge/service"
	"holdfast/backend/site"
	"holdfast/backend/web"
)

// ArticleToReview is an article that is due for review or has unanswered feedback.
type ArticleToReview struct {
	Article   site.Ref                           `json:"article"`
	ReviewOn  *time.Time                         `json:"reviewOn,omitempty" doc:"when the review became due"`
	Remarks   []knowledgeservice.ArticleFeedback `json:"remarks" doc:"unanswered feedback"`
	ChangedAt time.Time                          `json:"changedAt"`
}

// ArticlesToReview lists the user's articles that need attention.
type ArticlesToReview struct {
	Articles []ArticleToReview `json:"articles"`
}

// registerFeedback adds the route to list the user's articles that are due for review or have reader feedback.
func (s routes) registerFeedback(router *web.Router) {
	web.Handle(
		router, http.MethodGet, "/articles/waiting", "waiting-articles",
		"List the user's articles that are due for review or have unanswered feedback", s.listArticlesToReview,
	)
}

// listArticlesToReview returns the user's articles that are due for review or have unanswered feedback, earliest review date first.
func (s routes) listArticlesToReview(ctx context.Context, _ *web.None) (*web.Body[ArticlesToReview], error) {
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
		entry.Remarks = slices.DeleteFunc(knowledgeservice.FeedbackViews(v, state), func(r knowledgeservice.ArticleFeedback) bool {
			return r.Answered
		})
		list.Articles = append(list.Articles, entry)
	}
	slices.SortFunc(list.Articles, func(a, b ArticleToReview) int {
		return cmp.Or(site.CompareDeadlines(a.ReviewOn, b.ReviewOn), cmp.Compare(a.Article.ID, b.Article.ID))
	})
	return web.Respond(list, nil)
}
