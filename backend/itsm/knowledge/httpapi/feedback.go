package httpapi

import (
	"cmp"
	"context"
	"net/http"
	"slices"
	"time"

	"github.com/danielgtaylor/huma/v2"

	"holdfast/app/api"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/itsm/knowledge"
)

// RemarkView is what a reader said of an article.
type RemarkView struct {
	Item     string    `json:"item"`
	Text     string    `json:"text"`
	Helped   bool      `json:"helped"`
	By       *api.Ref  `json:"by"`
	At       time.Time `json:"at"`
	Answered bool      `json:"answered"`
	Answer   string    `json:"answer,omitempty" doc:"what was said to it"`
	Answerer *api.Ref  `json:"answerer,omitempty"`
}

// WaitingArticle is an article that waits for its owner.
type WaitingArticle struct {
	Article   api.Ref      `json:"article"`
	ReviewOn  *time.Time   `json:"reviewOn,omitempty" doc:"since when its review is due"`
	Remarks   []RemarkView `json:"remarks" doc:"those that nobody has answered"`
	ChangedAt time.Time    `json:"changedAt"`
}

// WaitingArticles are those that wait for you.
type WaitingArticles struct {
	Articles []WaitingArticle `json:"articles"`
}

func (s routes) registerFeedback(router huma.API) {
	api.Handle(router, http.MethodGet, "/articles/waiting", "waiting-articles", "Your articles whose review is due or that readers said something of", s.waitingArticles)
}

func (s routes) waitingArticles(_ context.Context, _ *api.None) (*api.Body[WaitingArticles], error) {
	v, err := s.Services("api.waitingArticles")
	if err != nil {
		return nil, err
	}
	list := WaitingArticles{Articles: []WaitingArticle{}}
	now := v.Now().In(v.Zone())
	for _, id := range v.Tables.For(knowledge.Article).Having(map[string][]string{trait.FieldOwner: {v.Actor.Person.String()}}) {
		state, err := v.Store.View(id)
		if err != nil {
			return nil, err
		}
		if state == nil || !knowledge.Waits(state, now) {
			continue
		}
		one := WaitingArticle{Article: *v.Ref(id), ChangedAt: state.Changed.When().Time()}
		if knowledge.ReviewDue(state, now) {
			on := state.Shown(knowledge.FieldReviewOn).AsInstant().Time()
			one.ReviewOn = &on
		}
		one.Remarks = slices.DeleteFunc(remarks(v, state), func(r RemarkView) bool { return r.Answered })
		list.Articles = append(list.Articles, one)
	}
	slices.SortFunc(list.Articles, func(a, b WaitingArticle) int {
		return cmp.Or(api.CompareDeadlines(a.ReviewOn, b.ReviewOn), cmp.Compare(a.Article.ID, b.Article.ID))
	})
	return api.Respond(list, nil)
}

func remarks(v *api.Services, article *record.State) []RemarkView {
	views := []RemarkView{}
	for _, remark := range knowledge.Remarks(article) {
		view := RemarkView{
			Item: remark.ID.String(), Text: remark.Text, Helped: remark.Helped, By: v.Ref(remark.Author), At: api.OriginTime(remark.Origin),
			Answered: remark.Answer != nil, Answer: remark.AnswerText(),
		}
		if remark.Answer != nil {
			view.Answerer = v.Ref(remark.Answer.Author)
		}
		views = append(views, view)
	}
	return views
}
