package search_test

import (
	"slices"
	"testing"
	"time"

	"holdfast/backend/engine/record"
	"holdfast/backend/engine/search"
)

// Someone who searches years of tickets for "printer" usually wants the open ones.
func TestOpenRecordsRankAboveDoneOnes(t *testing.T) {
	dir := t.TempDir() + "/index"
	x := open(t, dir, time.Millisecond)
	day := time.Date(2026, 3, 2, 9, 0, 0, 0, time.UTC)
	closed := func(n int, title string, days int) search.Document {
		return search.Document{ID: id(n), Kind: "incident", Title: title, Changed: day.AddDate(0, 0, days), Done: true}
	}
	x.Put(
		search.Document{ID: id(1), Kind: "incident", Title: "Printer on floor 2 jams", Changed: day},
		search.Document{ID: id(2), Kind: "incident", Title: "Paper is late", Text: "The printer waits for it.", Changed: day},
		closed(3, "Printer of the cafeteria", 2),
		closed(4, "Printer of the archive", 1),
		closed(5, "Printer", -300),
		search.Document{ID: id(6), Kind: "incident", Title: "Door", Text: "Room 896", Changed: day},
		search.Document{ID: id(7), Kind: "incident", Title: "Lamp", Names: []string{"INC-LYO-00896"}, Done: true},
	)
	check := func(when, text string, want ...int) {
		hits, err := x.Search(t.Context(), search.Request{Text: text, Limit: 12})
		var got, wanted []record.ID
		for _, hit := range hits {
			got = append(got, hit.ID)
		}
		for _, n := range want {
			wanted = append(wanted, id(n))
		}
		if err != nil || !slices.Equal(got, wanted) {
			t.Errorf("%s, %q gives %v, want %v: %v", when, text, got, wanted, err)
		}
	}
	check("at once", "printer", 5, 1, 2, 3, 4) // the exact title comes first
	check("at once", "896", 7, 6)              // a number finds its record, open or not
	if err := x.Close(); err != nil {
		t.Fatal(err)
	}
	x = open(t, dir, time.Millisecond)
	defer x.Close()
	check("after a start", "printer", 5, 1, 2, 3, 4)
}
