package program

import (
	"encoding/json"
	"log/slog"
	"net/http"
	"net/http/httptest"
	"net/url"
	"slices"
	"strings"
	"testing"
	"time"

	"holdfast/app/api"
)

// asker calls the API of a program as the interface does.
func asker(t *testing.T, p *Program) func(method, path, body string, into any) {
	handler := api.New(api.Config{Modules: APIModules(), Program: p, Log: slog.New(slog.DiscardHandler)})
	return func(method, path, body string, into any) {
		t.Helper()
		answer := httptest.NewRecorder()
		request := httptest.NewRequest(method, api.Base+path, strings.NewReader(body))
		request.Header.Set("Content-Type", "application/json")
		handler.ServeHTTP(answer, request)
		if answer.Code != http.StatusOK {
			t.Fatalf("%s %s: %d %.300s", method, path, answer.Code, answer.Body)
		}
		if err := json.Unmarshal(answer.Body.Bytes(), into); err != nil {
			t.Fatal(err)
		}
	}
}

func TestRecordsAreCutByDatesGroupedAndPutOnBoardsAndCalendars(t *testing.T) {
	p := founded(t, t.TempDir())
	defer shutAt(t, p)
	ask := asker(t, p)
	titles := map[string]string{"Old text": "2026-03-10T22:30:00Z", "New text": "2026-04-01T08:00:00Z", "Timeless text": ""}
	for title, review := range titles {
		fields, err := json.Marshal(map[string]any{"title": title, "review_on": review, "tags": []string{"guide"}})
		if err != nil {
			t.Fatal(err)
		}
		ask(http.MethodPost, "/records/article", `{"fields":`+string(fields)+`}`, &struct{}{})
	}
	list := func(query string) (string, api.RecordList) {
		t.Helper()
		var page api.RecordList
		ask(http.MethodGet, "/records?kind=article&sort=review_on&zone=Europe/Berlin&"+query, "", &page)
		var found []string
		for _, row := range page.Records {
			found = append(found, row.Title)
		}
		return strings.Join(found, ", "), page
	}
	until(t, p, func() bool { // the lists follow what is saved by themselves
		_, page := list("")
		return page.Total == len(titles)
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

	var kinds api.KindList
	ask(http.MethodGet, "/kinds", "", &kinds)
	for _, kind := range kinds.Kinds {
		if promised := kind.Name == "incident" || kind.Name == "request"; slices.Contains(kind.Dates, "due") != promised {
			t.Errorf("%s has the dates %v", kind.Name, kind.Dates)
		}
	}

	for _, shape := range []string{"list", "board", "calendar", "cards"} {
		view := `{"fields":{"title":"Services","kinds":"service","for":"person","shown":"` + shape + `"}}`
		ask(http.MethodPost, "/records/view", view, &struct{}{})
	}

	var board api.Board
	ask(http.MethodGet, "/board?kind=article&by=status&limit=2", "", &board)
	if len(board.Columns) < 2 || board.Columns[0].Count != 3 || len(board.Columns[0].Records) != 2 || board.Columns[1].Count != 0 {
		t.Errorf("the board is %+v", board)
	}
	var calendar api.Calendar
	ask(http.MethodGet, "/calendar?kind=article&by=review_on&from=2026-03-10&days=30&zone=Europe/Berlin", "", &calendar)
	at := time.Date(2026, 4, 1, 8, 0, 0, 0, time.UTC)
	if days := calendar.Days; len(days) != 30 || days[0].Count != 1 || days[22].Day != "2026-04-01" || len(days[22].Records) != 1 ||
		!days[22].Records[0].At.Equal(at) {
		t.Errorf("the calendar is %+v", calendar)
	}
}
