package recordtests_test

import (
	"net/url"
	"slices"
	"strings"
	"testing"
	"time"

	"holdfast/app/apptest"
	"holdfast/backend/core/waittest"
	"holdfast/backend/site"
)

func TestDateFiltersGroupsBoardsAndCalendars(t *testing.T) {
	p := apptest.New(t)
	titles := map[string]string{"Old text": "2026-03-10T22:30:00Z", "New text": "2026-04-01T08:00:00Z", "Timeless text": ""}
	for title, review := range titles {
		p.Create(t, "article", apptest.Fields{"title": title, "review_on": review, "tags": []string{"guide"}})
	}
	list := func(query string) (string, site.RecordList) {
		t.Helper()
		page := apptest.Get[site.RecordList](t, p, "/records?kind=article&sort=review_on&zone=Europe/Berlin&"+query)
		var found []string
		for _, row := range page.Records {
			found = append(found, row.Title)
		}
		return strings.Join(found, ", "), page
	}
	waittest.Equal(t, "the number of articles", len(titles), func() int {
		_, page := list("")
		return page.Total
	})
	for filter, want := range map[string]string{
		"review_on:2026-03-01..2026-03-31": "Old text",
		"review_on:2026-03-11..":           "New text", // half past eleven at night in Berlin is still the 10th
		"review_on:-":                      "Timeless text",
		"created:today-1..today":           "Old text, New text, Timeless text",
		"changed:..today-1":                "",
	} {
		if got, _ := list("filter=" + url.QueryEscape(filter)); got != want {
			t.Errorf("%s gives %q, want %q", filter, got, want)
		}
	}
	got, page := list("group=status&loose=true&fields=-&filter=shoe_size:43&filter=status:torn&filter=tags:guide")
	if got != "Old text, New text, Timeless text" || len(page.LeftOut) != 2 || len(page.Groups) != 1 || page.Groups[0].Count != 3 ||
		len(page.Records[0].Values) > 0 {
		t.Errorf("%s; %+v", got, page)
	}

	kinds := apptest.Get[site.KindList](t, p, "/kinds")
	for _, kind := range kinds.Kinds {
		if hasSLA := kind.Name == "incident" || kind.Name == "request"; slices.Contains(kind.Dates, "due") != hasSLA {
			t.Errorf("%s has the dates %v", kind.Name, kind.Dates)
		}
	}

	for _, shape := range []string{"list", "board", "calendar", "cards"} {
		p.Create(t, "view", apptest.Fields{"title": "Services", "kinds": "service", "for": "person", "shown": shape})
	}

	board := apptest.Get[site.Board](t, p, "/board?kind=article&by=status&limit=2")
	if len(board.Columns) < 2 || board.Columns[0].Count != 3 || len(board.Columns[0].Records) != 2 || board.Columns[1].Count != 0 {
		t.Errorf("the board is %+v", board)
	}
	calendar := apptest.Get[site.Calendar](t, p, "/calendar?kind=article&by=review_on&from=2026-03-10&days=30&zone=Europe/Berlin")
	at := time.Date(2026, 4, 1, 8, 0, 0, 0, time.UTC)
	if days := calendar.Days; len(days) != 30 || days[0].Count != 1 || days[22].Day != "2026-04-01" || len(days[22].Records) != 1 ||
		!days[22].Records[0].At.Equal(at) {
		t.Errorf("the calendar is %+v", calendar)
	}
}
