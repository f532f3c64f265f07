package service

import (
	"time"

	"holdfast/backend/engine/record"
	"holdfast/backend/itsm/knowledge"
	"holdfast/backend/site"
)

// ArticleFeedback is a reader's feedback on an article.
type ArticleFeedback struct {
	Item     string    `json:"item"`
	Text     string    `json:"text"`
	Helped   bool      `json:"helped"`
	By       *site.Ref `json:"by"`
	At       time.Time `json:"at"`
	Answered bool      `json:"answered"`
	Answer   string    `json:"answer,omitempty" doc:"the reply to the feedback"`
	Answerer *site.Ref `json:"answerer,omitempty"`
}

// FeedbackViews returns all reader feedback on an article, with any replies.
func FeedbackViews(v *site.Services, article *record.State) []ArticleFeedback {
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
