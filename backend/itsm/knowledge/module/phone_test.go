package module_test

import (
	"slices"
	"testing"

	"holdfast/app/apptest"
	knowledgeservice "holdfast/backend/itsm/knowledge/service"
)

func assertPhoneArticles(t *testing.T, phone *apptest.Phone, want ...string) {
	t.Helper()
	var titles []string
	for _, article := range apptest.PhoneData[knowledgeservice.PhoneArticles](t, phone, "articles").Articles {
		titles = append(titles, article.Title)
	}
	if !slices.Equal(titles, want) {
		t.Errorf("the phone holds %q, want %q", titles, want)
	}
}

func TestChoiceOfPhoneArticlesIsPersonalAndReplicated(t *testing.T) {
	ana := apptest.New(t, apptest.Joinable())
	ben := ana.AddDesktop(t, "Ben")
	vpn := ana.Create(t, "article", apptest.Fields{"title": "VPN", "body": "Reconnect."}, "published")
	ana.Create(t, "article", apptest.Fields{"title": "Unfinished"})
	me := ben.Actor().Person.String()
	phone := ana.OnPhone(me)
	if titles := apptest.PhoneData[knowledgeservice.PhoneArticleTitles](t, phone, "article-titles").Titles; len(titles) != 1 {
		t.Errorf("want only the published article: %+v", titles)
	}
	keep := phone.Do(t, "article-choice", me, apptest.Fields{"article": vpn, "keep": true})
	ben.CatchUpWith(t, ana)
	assertPhoneArticles(t, ben.OnPhone(me), "VPN")
	assertPhoneArticles(t, ana.OnPhone(ana.Actor().Person.String()))

	phone.Send(t, phone.Do(t, "article-choice", me, apptest.Fields{"article": vpn, "keep": false}))
	phone.Send(t, keep) // a late repetition must not bring the article back
	assertPhoneArticles(t, phone)
}

func TestPhoneHoldsArticlesOfOwnUnrestrictedTickets(t *testing.T) {
	p := apptest.New(t)
	me, team := p.Actor().Person, p.CreateTeam(t, "Security", p)
	articles := map[string]string{}
	for title, fields := range map[string]apptest.Fields{
		"Mine": {"assignee": me}, "Unassigned": {}, "Secret": {"assignee": me, "restricted_to": team},
	} {
		fields["title"] = title
		articles[title] = p.Create(t, "article", apptest.Fields{"title": title, "body": "Text"}, "published")
		apptest.Post[any](
			t, p, "/records/"+p.CreateIncident(t, fields)+"/links", apptest.Fields{"as": "explained_in", "to": articles[title]},
		)
	}
	phone := p.OnPhone(me.String())
	assertPhoneArticles(t, phone, "Mine")
	p.Transition(t, articles["Mine"], "retired")
	assertPhoneArticles(t, phone)
}
