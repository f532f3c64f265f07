package search_test

import (
	"slices"
	"strings"
	"testing"
	"time"

	"holdfast/backend/engine/record"
	"holdfast/backend/engine/search"
)

// People type the number of a ticket as they say it, whichever tool gave it.
func TestNumbersAreFoundAsPeopleTypeThem(t *testing.T) {
	x := open(t, t.TempDir()+"/index", time.Millisecond)
	defer x.Close()
	x.Put(
		search.Document{ID: id(1), Kind: "incident", Title: "Slow", Names: []string{"INC-LYO-00896"}},
		search.Document{ID: id(2), Kind: "incident", Title: "Loud", Names: []string{"INC-LYO-00012", "PRINT-12"}},
		search.Document{ID: id(3), Kind: "incident", Title: "Hot", Names: []string{"INC-LYO-00013", "3421"}},
		search.Document{ID: id(4), Kind: "incident", Title: "Cold", Names: []string{"INC-LYO-10896", "000104"}},
		search.Document{ID: id(5), Kind: "incident", Title: "Wet", Names: []string{"INC-LYO-00014", "INC0000057"}},
		search.Document{ID: id(6), Kind: "incident", Title: "Dry", Names: []string{"INC-LYO-00015", "RITM0010003"}},
		search.Document{ID: id(7), Kind: "incident", Title: "server0058", Names: []string{"INC-LYO-00016"}},
	)
	if err := x.Flush(t.Context()); err != nil {
		t.Fatal(err)
	}
	for text, want := range map[string]record.ID{
		"896": id(1), "00896": id(1), "0896": id(1), "LYO-896": id(1), "INC-LYO-00896": id(1), "print-12": id(2), "PRINT 12": id(2),
		"3 421": id(3), "3421": id(3), "104": id(4), "000104": id(4),
		"57": id(5), "0057": id(5), "INC57": id(5), "inc 57": id(5), "inc0057": id(5), "INC0000057": id(5), "10003": id(6),
		"RITM10003": id(6), "ritm0010003": id(6),
	} {
		hits, err := x.Search(t.Context(), search.Request{Text: text, Limit: 20})
		if err != nil {
			t.Fatal(err)
		}
		if len(hits) != 1 || hits[0].ID != want {
			t.Errorf("%q finds %v, want %v alone", text, hits, want)
		}
	}
	if hits, err := x.Search(t.Context(), search.Request{Text: "58", Limit: 20}); err != nil || len(hits) > 0 {
		t.Errorf("58 finds %v (%v), and nothing has that number", hits, err)
	}
	marked := []string{}
	const text = "see INC-LYO-00896 and 00897"
	for from, to := range search.Highlights(text, "896") {
		marked = append(marked, text[from:to])
	}
	if !slices.Equal(marked, strings.Fields("00896")) {
		t.Errorf("%q is marked", marked)
	}
}

func TestANumberThatNoRecordHasFindsNoLongerOne(t *testing.T) {
	x := open(t, t.TempDir()+"/index", time.Millisecond)
	defer closeIndex(t, x)
	x.Put(search.Document{ID: id(70), Kind: "incident", Names: []string{"INC-LYO-00070"}})
	for text, want := range map[string]int{"INC-LYO-00007": 0, "LYO-00007": 0, "LYO-0007": 1, "LYO-070": 1, "INC-LYO-7": 1} {
		if got := searchIDs(t, x, text); len(got) != want {
			t.Errorf("%q finds %d, want %d", text, len(got), want)
		}
	}
}
