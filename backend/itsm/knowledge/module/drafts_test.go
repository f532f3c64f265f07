package module_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"holdfast/app/apptest"
	"holdfast/backend/core/waittest"
	"holdfast/backend/desk/erasure"
	"holdfast/backend/engine/record"
	"holdfast/backend/itsm/knowledge"
	knowledgeservice "holdfast/backend/itsm/knowledge/service"
	peopleservice "holdfast/backend/itsm/people/service"
	"holdfast/backend/site"
)

const steps = "One\n\nTwo\n\nThree"

func createArticle(t *testing.T, p *apptest.App, statuses ...string) string {
	t.Helper()
	id := p.Create(t, "article", apptest.Fields{"title": "Projector", "body": steps, "in_portal": true}, statuses...)
	p.WaitCommitted(t)
	return id
}

// replace edits a text as the page does: a first draft starts from the published text.
func replace(t *testing.T, p *apptest.App, id, field, old, text string) {
	t.Helper()
	state := p.Record(t, id)
	base := state.Shown(field)
	if len(base) == 0 {
		base = state.Shown("body")
	}
	m := state.SetMutation(field, record.Text(strings.Replace(base.AsText(), old, text, 1)))
	m.Op, m.Base = record.OpText, base
	p.Mutate(t, state.ID, m)
}

func settle(t *testing.T, p *apptest.App, id, action string) {
	t.Helper()
	apptest.Post[any](t, p, "/articles/"+id+"/draft", apptest.Fields{"action": action})
}

// assertVersions compares the words of the portal's text and of the draft. Each is empty if there is none.
func assertVersions(t *testing.T, p *apptest.App, id, published, draft string) {
	t.Helper()
	p.WaitCommitted(t)
	state, shown := p.CommittedRecord(t, id), ""
	if knowledge.IsInPortal(state) {
		shown = state.Text("body")
	}
	got := strings.ReplaceAll(shown+"|"+knowledge.Drafted(state, "body").AsText(), "\n\n", " ")
	if want := published + "|" + draft; got != want || knowledge.HasDraftConflict(state) {
		t.Fatalf("got %q, want %q; conflict: %v", got, want, knowledge.HasDraftConflict(state))
	}
}

func TestReadersSeeOnlyThePublishedVersion(t *testing.T) {
	p := apptest.New(t)
	id, me := createArticle(t, p, "published"), p.Actor().Person.String()
	phone := p.OnPhone(me)
	phone.Do(t, "article-choice", me, apptest.Fields{"article": id, "keep": true})
	picture := apptest.ImageMarkdown(id, p.AttachItem(t, id, "Unfinished.png", "image/png", apptest.PNG(t)))
	replace(t, p, id, "draft_body", "Two", "Unfinished "+picture)
	p.Set(t, id, "draft_title", "Unfinished")
	for _, step := range []func(){
		func() {}, func() { settle(t, p, id, "submit") }, func() { p.Transition(t, id, "draft") }, func() { settle(t, p, id, "discard") },
	} {
		step()
		p.Settle(t)
		for _, shown := range []string{
			p.Body(t, "/articles/fitting?text=projector"), p.PDFText(t, "/records/"+id+"/paper", "Projector"),
			fmt.Sprint(apptest.PhoneData[any](t, phone, "articles")), fmt.Sprint(apptest.PhoneData[any](t, phone, "article-titles")),
		} {
			apptest.AssertContains(t, shown, "Projector")
			apptest.AssertOmits(t, shown, "Unfinished")
		}
		if state := p.Record(t, id); !knowledge.IsInPortal(state) || len(knowledgeservice.PublishedFiles(p.Desk(), state)) > 0 {
			t.Fatalf("in the status %s, the portal lacks the article or has the picture", state.Text("status"))
		}
	}
	p.RequireStatus(t, id, "published")
	assertVersions(t, p, id, "One Two Three", "")
	replace(t, p, id, "draft_body", "Two", picture)
	p.Transition(t, id, "review", "published")
	assertVersions(t, p, id, "One "+picture+" Three", "")
	if len(knowledgeservice.PublishedFiles(p.Desk(), p.Record(t, id))) != 1 {
		t.Error("the picture was not published")
	}
	p.Transition(t, id, "review", "draft", "retired", "draft")
	p.Mutate(t, p.Record(t, id).ID, p.Record(t, id).SetMutation("stays_published", record.Flag(true)))
	assertVersions(t, p, id, "", "")
}

func TestOfflineDraftsMergeAndOnlyWhatWasSeenIsPublished(t *testing.T) {
	ana, ben, cem := apptest.NewOffice(t)
	for _, p := range []*apptest.App{ben, cem} {
		ana.CommitEdit(t, p.Actor().Person.String(), apptest.Fields{"op": "add", "field": "roles", "value": "service-manager"})
	}
	for _, order := range [][]*apptest.App{{ben, cem}, {cem, ben}} {
		merged, published, first := createArticle(t, ana, "published"), createArticle(t, ana, "published"), createArticle(t, ana)
		for _, p := range order {
			p.CatchUpWith(t, ana)
			p.GoOffline(t)
		}
		for _, id := range []string{merged, published} {
			replace(t, ben, id, "draft_body", "One", "Ben")
			replace(t, cem, id, "draft_body", "Three", "Cem")
		}
		settle(t, ben, published, "publish")
		replace(t, cem, first, "body", "Three", "Half")
		replace(t, cem, first, "body", "Half", "Cem")
		cem.Mutate(t, cem.Record(t, first).ID, cem.Record(t, first).SetMutation("title", record.Text("Late")))
		replace(t, ana, first, "body", "One", "Ana")
		ana.Transition(t, first, "published")
		ana.WaitCommitted(t)
		for _, p := range order {
			p.GoOnline(t)
			p.WaitCommitted(t)
		}
		assertVersions(t, ana, merged, "One Two Three", "Ben Two Cem")
		assertVersions(t, ana, published, "Ben Two Three", "Ben Two Cem")
		assertVersions(t, ana, first, "Ana Two Three", "Ana Two Cem")
		if state := ana.Record(t, first); state.Text("title") != "Projector" || state.Text("draft_title") != "Late" {
			t.Errorf("the title is %q, and its draft %q", state.Text("title"), state.Text("draft_title"))
		}
	}
}

func TestAScriptStillEditsThePublishedText(t *testing.T) {
	p := apptest.New(t)
	id := createArticle(t, p, "published")
	if history := p.Body(t, "/records/"+id+"/history"); strings.Count(history, `"field":"body"`) != 1 {
		t.Errorf("publishing shows as an edit of the text: %s", history)
	}
	replace(t, p, id, "draft_body", "One", "Draft")
	stale := apptest.Get[knowledgeservice.ArticleView](t, p, "/articles/"+id).Sight
	replace(t, p, id, "body", "Three", "Script")
	assertVersions(t, p, id, "One Two Script", "Draft Two Script")
	p.AssertRefused(t, "/articles/"+id+"/draft", apptest.Fields{"action": "publish", "sight": stale}, "in the meantime")
	settle(t, p, id, "publish")
	replace(t, p, id, "body", "Draft", "Again")
	assertVersions(t, p, id, "Again Two Script", "")
	p.Transition(t, id, "review")
	replace(t, p, id, "body", "Two", "Unreviewed")
	assertVersions(t, p, id, "", "")
}

func TestErasingATextErasesItsDraft(t *testing.T) {
	p := apptest.New(t)
	id := createArticle(t, p, "published")
	replace(t, p, id, "draft_body", "One", "Draft")
	p.WaitCommitted(t)
	rows, _ := p.Desk().History(p.Record(t, id).ID)
	if !slices.ContainsFunc(rows, func(row record.Change) bool { return row.Field == "body" && row.Action == record.ActionRewrite }) {
		t.Error("an erasure would not find the publication's copy of the text in the log")
	}
	erasing := erasure.Request{Field: "body", Why: "Secret"}
	if _, err := erasure.Erase(t.Context(), p.Desk(), p.Actor(), p.Record(t, id).ID, erasing); err != nil {
		t.Fatal(err)
	}
	p.WaitCommitted(t)
	apptest.AssertOmits(t, p.Body(t, "/articles/"+id)+p.Body(t, "/records/"+id+"/history"), "Three")
}

func TestReviewersAreToldUntilTheDraftIsPublished(t *testing.T) {
	p := apptest.New(t)
	id := createArticle(t, p, "published")
	tom := p.Create(t, "person", apptest.Fields{"title": "Tom", "roles": []string{"technician"}})
	author := p.As(tom)
	mia := p.Create(t, "person", apptest.Fields{"title": "Mia", "roles": []string{"service-manager"}})
	assertTold := func(want ...bool) {
		t.Helper()
		p.Settle(t)
		for i, person := range []*apptest.App{p, p.As(mia), author} {
			news := apptest.Get[peopleservice.Notifications](t, person, "/notifications").News
			if slices.ContainsFunc(news, func(n peopleservice.Notification) bool { return n.Record.ID == id }) != want[i] {
				t.Errorf("person %d has %+v", i, news)
			}
		}
	}
	p.Set(t, id, "owner", tom)
	author.Set(t, id, "draft_title", "Projectors")
	author.AssertRefused(t, "/articles/"+id+"/draft", apptest.Fields{"action": "publish"}, "do not allow")
	assertTold(false, false, false)
	settle(t, author, id, "submit")
	assertTold(true, true, false)
	p.Set(t, id, "owner", mia)
	assertTold(false, true, false)
	sight := apptest.Get[knowledgeservice.ArticleView](t, p, "/articles/"+id).Sight
	p.As(mia).Edit(t, id, apptest.Fields{"op": "transition", "to": "published", "sight": sight})
	assertTold(false, false, false)
	p.WaitForField(t, id, "title", "Projectors")

	author.Set(t, id, "draft_title", "Mistake")
	settle(t, author, id, "submit")
	settle(t, author, id, "discard")
	p.WaitForField(t, id, "draft_title", "Projectors")
}

func TestTheInboxTellsOfASubmissionAndOfItsReturn(t *testing.T) {
	p := apptest.New(t)
	id := createArticle(t, p, "published")
	author := p.As(p.Create(t, "person", apptest.Fields{"title": "Tom", "roles": []string{"technician"}}))
	assertUnread := func(want ...string) {
		t.Helper()
		p.Settle(t)
		for i, person := range []*apptest.App{p, author} {
			got := ""
			for _, item := range apptest.Get[peopleservice.Inbox](t, person, "/inbox").Items {
				if item.Unread && !item.At.IsZero() && item.By != "" {
					got += item.Occasion
				}
			}
			if got != want[i] {
				t.Errorf("person %d has %q, want %q", i, got, want[i])
			}
		}
	}
	author.Set(t, id, "draft_title", "Projectors")
	settle(t, author, id, "submit")
	assertUnread("approval", "")
	p.Edit(t, id, apptest.Fields{"op": "transition", "to": "draft"},
		apptest.Fields{"op": "append", "field": "feedback", "value": apptest.Fields{"text": "Dial *12* first"}})
	assertUnread("", "returned")
	apptest.AssertContains(t, author.Body(t, "/inbox"), "Dial *12* first")
	apptest.AssertContains(t, author.Body(t, "/articles/"+id), `"remarks":[]`, `"returned":{`, "Dial *12* first")
	p.Transition(t, id, "retired", "draft")
	apptest.AssertContains(t, author.Body(t, "/articles/"+id), `"remarks":[]`)
	apptest.AssertOmits(t, author.Body(t, "/articles/"+id), `"returned":{`)
	assertUnread("", "")
	author.Transition(t, id, "review", "draft")
	assertUnread("", "")
}

func TestANewArticleIsOwnedByItsAuthorAndDueInAYear(t *testing.T) {
	p := apptest.New(t)
	article := p.Record(t, createArticle(t, p))
	owner, due := article.Ref("owner"), article.Time("review_on")
	if owner != p.Actor().Person || due.Sub(p.Desk().Now().AddDate(1, 0, 0)).Abs() > 72*time.Hour {
		t.Errorf("the owner is %v, and the review is due on %v", owner, due)
	}
	timeless := p.Create(t, "article", apptest.Fields{"title": "Map", "review_on": ""})
	if len(p.Record(t, timeless).Shown("review_on")) > 0 {
		t.Error("a review date that was given as empty has been filled in")
	}
}

func TestAnArticleWithAReturnedRevisionIsListedAsPublished(t *testing.T) {
	p := apptest.New(t)
	id := createArticle(t, p, "review", "draft")
	assertListed := func(status, label string) {
		t.Helper()
		p.Settle(t)
		apptest.AssertContains(t, p.Body(t, "/records?kind=article&filter=status:"+status), id, `"statusLabel":"`+label+`"`)
		p.WaitForText(t, "/search?q=Projector", `"status":"`+label+`"`)
		for _, column := range apptest.Get[site.Board](t, p, "/board?kind=article&by=status").Columns {
			if (column.Count == 1) != (column.Key == status) {
				t.Errorf("the column %s has %d cards, and the article should be in %s", column.Key, column.Count, status)
			}
		}
	}
	assertListed("draft", "Draft")
	p.Transition(t, id, "published")
	replace(t, p, id, "draft_body", "Two", "Revised")
	settle(t, p, id, "submit")
	assertListed("review", "In review")
	p.Transition(t, id, "draft")
	assertListed("published", "Published")
	assertVersions(t, p, id, "One Two Three", "One Revised Three")
	p.Transition(t, id, "retired", "draft")
	assertListed("draft", "Draft")
}

func TestAParagraphAddedToAnErasedTextIsKept(t *testing.T) {
	for field, statuses := range map[string][]string{"body": nil, "draft_body": {"published"}} {
		t.Run(field, func(t *testing.T) {
			ana := apptest.New(t, apptest.Joinable())
			ben := ana.AddDesktop(t, "Ben")
			id := ana.Create(t, "article", apptest.Fields{"title": "Projector", "body": "Sign in with hunter22\n\nDone"}, statuses...)
			ana.Settle(t)
			ben.CatchUpWith(t, ana)
			ben.GoOffline(t)
			replace(t, ben, id, field, "Done", "Done\n\nIf hunter22 fails, press the red button")
			article, edit := ana.Record(t, id).ID, ben.Record(t, id).Origin(field).Edit
			erasing := erasure.Request{Field: "body", Why: "Secret"}
			if _, err := erasure.Erase(t.Context(), ana.Desk(), ana.Actor(), article, erasing); err != nil {
				t.Fatal(err)
			}
			ana.Settle(t)
			ben.GoOnline(t)
			ben.WaitCommitted(t)
			ben.WaitForText(t, "/articles/"+id, "If … fails, press the red button")
			waittest.For(t, "the erasure of the late edit", func() (any, bool) {
				stored, _ := ana.Store().Edit(edit)
				return stored, stored == nil || len(stored.Mutations) == 0
			})
			apptest.AssertOmits(t, ana.Body(t, "/articles/"+id)+ana.Body(t, "/records/"+id+"/history"), "hunter22")
		})
	}
}
