package tickettest_test

import (
	"reflect"
	"strings"
	"testing"

	"holdfast/backend/engine/record"
	"holdfast/backend/itsm/ticket/tickettest"
)

func TestTicketsHaveTheSizeOfRealOnes(t *testing.T) {
	const count = 2000
	words, notes, size := 0, 0, 0
	ids := map[record.ID]bool{}
	for n := range count {
		made := tickettest.Make(n)
		if !reflect.DeepEqual(made, tickettest.Make(n)) {
			t.Fatalf("ticket %d is another one when it is made again", n)
		}
		if strings.Contains(made.Title+made.Description, "%!") {
			t.Fatalf("ticket %d has a sentence without its words: %s", n, made.Description)
		}
		ids[made.ID] = true
		words += len(strings.Fields(made.Description))
		notes += len(made.Notes)
		draft := made.Draft(record.SiteSpace("LYO"), record.ID{1})
		for _, m := range draft.Mutations {
			size += len(m.Value) + len(m.Field) + len(m.Record)
		}
	}
	if len(ids) != count {
		t.Errorf("%d tickets have %d ids", count, len(ids))
	}
	if words/count < 60 || words/count > 85 || notes/count < 1 || notes/count > 2 || size/count < 900 || size/count > 1500 {
		t.Errorf("a ticket has %d words, %d notes and %d bytes", words/count, notes/count, size/count)
	}
}

func TestQueriesFindTheirTicket(t *testing.T) {
	kinds := map[string]int{}
	for _, q := range tickettest.Queries(1000, 400) {
		kinds[q.Kind]++
		made := tickettest.Make(q.Ticket)
		text := strings.ToLower(made.Title + " " + made.Description)
		for _, word := range q.Words {
			if !strings.Contains(text, word) {
				t.Errorf("%q is not in ticket %d", word, q.Ticket)
			}
		}
		if len(q.Words) == 0 {
			t.Errorf("a query of kind %s asks for nothing", q.Kind)
		}
	}
	if len(kinds) != 4 || kinds["rare"] != 100 {
		t.Errorf("the kinds are %v", kinds)
	}
}
