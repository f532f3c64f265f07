package module_test

import (
	"encoding/json"
	"testing"
	"time"

	"holdfast/app/apptest"
	"holdfast/backend/core/waittest"
	knowledgeservice "holdfast/backend/itsm/knowledge/service"
)

func TestReviewsAndFeedbackReachTheOwner(t *testing.T) {
	p := apptest.New(t)
	read := func(method, path string, body, into any) {
		t.Helper()
		answer := p.Request(t, method, path, body)
		if answer.Code != 200 {
			t.Fatal(path, answer.Code, answer.Body)
		}
		if err := json.Unmarshal(answer.Body.Bytes(), into); err != nil {
			t.Fatal(err)
		}
	}
	var article struct{ ID string }
	read("POST", "/records/article", map[string]any{"fields": map[string]any{
		"title": "VPN drops", "body": "Turn it off and on.", "owner": p.Actor().Person.String(),
		"review_on": time.Now().Add(-time.Hour).Format(time.RFC3339),
	}}, &article)
	change := func(changes ...map[string]any) {
		t.Helper()
		read("POST", "/records/"+article.ID+"/changes", map[string]any{"changes": changes}, &struct{}{})
	}
	waiting := func() []knowledgeservice.ArticleToReview {
		t.Helper()
		var list knowledgeservice.ArticlesToReview
		read("GET", "/articles/waiting", nil, &list)
		return list.Articles
	}
	if all := waiting(); len(all) != 0 {
		t.Errorf("a draft waits: %+v", all)
	}
	change(map[string]any{"op": "transition", "to": "published"})
	change(map[string]any{"op": "append", "field": "feedback", "value": map[string]any{"text": "Step 2 is missing", "helped": false}})
	waittest.For(t, "one article that is due for review", func() (any, bool) {
		all := waiting()
		return all, len(all) == 1 && all[0].ReviewOn != nil
	})
	one := waiting()[0]
	if one.Article.ID != article.ID || one.ReviewOn == nil || len(one.Remarks) != 1 || one.Remarks[0].Text != "Step 2 is missing" ||
		one.Remarks[0].Helped {
		t.Fatalf("what waits is %+v", one)
	}
	change(map[string]any{"op": "append", "field": "feedback", "value": map[string]any{"text": "Added", "answers": one.Remarks[0].Item}})
	if all := waiting(); len(all) != 1 || len(all[0].Remarks) != 0 {
		t.Errorf("after the answer %+v waits", all)
	}
	var view knowledgeservice.ArticleView
	read("GET", "/articles/"+article.ID, nil, &view)
	if !view.ReviewDue || len(view.Remarks) != 1 || !view.Remarks[0].Answered || view.Remarks[0].Answer != "Added" {
		t.Errorf("the article says %+v, review due %v", view.Remarks, view.ReviewDue)
	}
	change(map[string]any{"op": "set", "field": "review_on", "value": time.Now().AddDate(0, 6, 0).Format(time.RFC3339)})
	if all := waiting(); len(all) != 0 {
		t.Errorf("after its review it waits still: %+v", all)
	}
}
