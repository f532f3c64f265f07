package recordtests_test

import (
	"net/http"
	"slices"
	"strings"
	"testing"

	"holdfast/app/apptest"
	"holdfast/backend/core/waittest"
	"holdfast/backend/site"
)

// A board card shows the user of an asset, and a link from a problem to an incident defaults to "causes".
func TestCardsAndLinkDefaultsDependOnTheKind(t *testing.T) {
	p := apptest.New(t)
	me := p.Actor().Person.String()
	laptop := apptest.Post[site.RecordView](t, p, "/records/asset", apptest.CreateBody("name", "nb-1", "class", "laptop", "user", me))
	var card *site.Row
	waittest.For(t, "the laptop's card", func() (any, bool) {
		board := apptest.Get[site.Board](t, p, "/board?kind=asset&by=status")
		for _, column := range board.Columns {
			for i := range column.Records {
				if column.Records[i].ID == laptop.ID {
					card = &column.Records[i]
				}
			}
		}
		return board, card != nil
	})
	if card.User == nil || card.User.ID != me {
		t.Errorf("the card names %+v", card.User)
	}
	problem := apptest.Post[site.RecordView](t, p, "/records/problem", apptest.CreateBody("title", "Batteries swell"))
	for _, meaning := range apptest.Get[site.LinkList](t, p, "/records/"+problem.ID+"/links").Meanings {
		if slices.Contains(meaning.UsualWith, "incident") != (meaning.As == "causes") {
			t.Errorf("%+v", meaning)
		}
	}
}

// An invalid choice is a client error whose message lists the valid choices.
func TestInvalidChoiceErrorListsValidChoices(t *testing.T) {
	p := apptest.New(t)
	wrong := apptest.CreateBody("title", "Pump", "impact", "medium")
	answer := p.Request(t, http.MethodPost, "/records/problem", wrong)
	if answer.Code != http.StatusUnprocessableEntity || !strings.Contains(answer.Body.String(), "2 (Medium)") {
		t.Errorf("answered with %d %s", answer.Code, answer.Body)
	}
}
