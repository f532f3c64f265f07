package module_test

import (
	"net/url"
	"slices"
	"testing"

	"holdfast/app/apptest"
	"holdfast/backend/exchange/imports"
	"holdfast/backend/site"
)

// A list of tickets can be searched by a person's name (also typed without umlauts), e-mail address or phone number.
func TestAListFindsTicketsByThePeopleOnThem(t *testing.T) {
	p := apptest.New(t)
	p.ImportTable(
		t, "person", "Name,E-mail,Phone\nJörg Weiß,joerg@lake.example,+49 30 5550147\nAna Lima,ana@lake.example,\n",
		imports.ImportCorrections{},
	)
	p.ImportDetected(
		t, "Title,Caller,Assignee,Priority\nScanner fails,Jörg Weiß,Ana Lima,High\nLamp breaks,Ana Lima,,Low\nAsk Weissmann,,,Low\n",
	)
	for text, want := range map[string][]string{
		"jorg weiss":       {"Scanner fails"},
		"Joerg":            {"Scanner fails"},
		"5550147":          {"Scanner fails"},
		"ana@lake.example": {"Lamp breaks", "Scanner fails"},
		"lima":             {"Lamp breaks", "Scanner fails"},
		"weiss":            {"Ask Weissmann", "Scanner fails"},
		"scanner":          {"Scanner fails"},
		"lamp":             {"Lamp breaks"},
		"nobody":           {},
	} {
		titles := []string{}
		for _, row := range apptest.Get[site.Page](t, p, "/tickets?view=all&q="+url.QueryEscape(text)).Rows {
			titles = append(titles, row.Title)
		}
		if slices.Sort(titles); !slices.Equal(titles, want) {
			t.Errorf("%q finds %q, want %q", text, titles, want)
		}
	}
}
