package query_test

import (
	"slices"
	"strings"
	"testing"
	"time"

	"holdfast/backend/core/clock"
	"holdfast/backend/engine/query"
	"holdfast/backend/engine/record"
)

var visits = record.Catalogue{{Name: "visit", Title: "title", Fields: []record.Definition{
	{Name: "title", Rule: record.RuleRegister, Type: record.TypeText},
	{Name: "status", Rule: record.RuleState, Type: record.TypeChoice, Facet: true},
	{Name: "planned", Rule: record.RuleRegister, Type: record.TypeInstant},
}}}

func march(day int) clock.Stamp { return clock.At(time.Date(2026, 3, day, 9, 0, 0, 0, time.UTC)) }

// visitTable returns the visits a to e. The first four are planned on days 1 to 4, and e has no date.
func visitTable() *query.Table {
	table := query.NewTable(query.SpecFor(visits, phase), visits)
	for i, status := range []string{"new", "done", "new", "done", "new"} {
		state := &record.State{ID: record.ID{byte(i + 1)}, Kind: "visit", Fields: map[string]record.Field{}}
		put := func(name string, value record.Value) {
			state.Fields[name] = record.Field{Values: []record.Held{{Value: value}}}
		}
		put("title", record.Text(string(rune('a'+i))))
		put("status", record.Text(status))
		if i < 4 {
			put("planned", record.Instant(march(i+1)))
		}
		table.Put(query.Source{State: state})
	}
	return table
}

func titles(rows []query.Row) string {
	all := ""
	for _, row := range rows {
		all += row.Title
	}
	return all
}

func TestDateFieldsSortAndFilterByRange(t *testing.T) {
	table := visitTable()
	if !slices.Contains(table.Dates(), "planned") {
		t.Fatalf("dates are %v", table.Dates())
	}
	for _, c := range []struct {
		ranges []query.Range
		want   string
	}{
		{nil, "abcde"},
		{[]query.Range{{From: march(2), To: march(4)}}, "bc"},
		{[]query.Range{{To: march(2)}}, "a"},
		{[]query.Range{{From: march(3)}}, "cd"},
		{[]query.Range{{To: march(2)}, query.Undated}, "ae"},
	} {
		q := query.Request{Order: "planned", Limit: 10}
		if c.ranges != nil {
			q.Ranges = map[string][]query.Range{"planned": c.ranges}
		}
		page, err := table.List(q)
		if err != nil || titles(page.Rows) != c.want || page.Total != len(c.want) {
			t.Errorf("%v gives %v, %v; want %s", c.ranges, page, err, c.want)
		}
	}
}

func TestGroupsContinueAcrossPages(t *testing.T) {
	table := visitTable()
	q := query.Request{Order: "title", Limit: 2, GroupBy: "status", Groups: []string{"done", "held", "new"}}
	all := ""
	for ; q.Offset < 5; q.Offset += 2 {
		page, err := table.List(q)
		if err != nil {
			t.Fatal(err)
		}
		if len(page.Groups) != 2 || page.Groups[0].Count != 2 || page.Groups[1].Count != 3 {
			t.Fatalf("groups are %+v", page.Groups)
		}
		all += titles(page.Rows)
	}
	if all != "bdace" {
		t.Errorf("the pages together are %s", all)
	}
	q.Offset, q.Limit, q.Around = 0, 1, record.ID{3}
	if page, err := table.List(q); err != nil || titles(page.Rows) != "c" || page.Offset != 3 {
		t.Errorf("around c: %+v, %v", page, err)
	}
}

func TestBoardAndDaysCountAllRowsAndReturnTheFirst(t *testing.T) {
	table := visitTable()
	board, err := table.Board(query.Request{Order: "title", Descending: true, Limit: 1}, "status", []string{"new", "done", "held"})
	if err != nil || board[0].Count != 3 || titles(board[0].Rows) != "e" || board[1].Count != 2 || board[2].Count != 0 {
		t.Errorf("the board is %+v, %v", board, err)
	}
	q := query.Request{Limit: 1, Filters: map[string][]string{"status": {"new"}}}
	days, err := table.Days(q, "planned", []clock.Stamp{march(1), march(3), march(5)})
	if err != nil || len(days) != 2 || days[0].Count != 1 || titles(days[0].Rows) != "a" || titles(days[1].Rows) != "c" {
		t.Errorf("the days are %+v, %v", days, err)
	}
	if _, err = table.Days(q, "title", []clock.Stamp{march(1), march(3)}); err == nil {
		t.Error("a title is taken for a date")
	}
}

func TestNumbersSortAndFilterByRange(t *testing.T) {
	parts := record.Catalogue{{Name: "part", Title: "title", Fields: []record.Definition{
		{Name: "title", Rule: record.RuleRegister, Type: record.TypeText},
		{Name: "price", Rule: record.RuleRegister, Type: record.TypeMoney},
	}}}
	table := query.NewTable(query.SpecFor(parts, phase), parts)
	for i, price := range []int64{1250, -300, 0, 90} {
		table.Put(query.Source{State: &record.State{ID: record.ID{byte(i + 1)}, Kind: "part", Fields: map[string]record.Field{
			"title": {Values: []record.Held{{Value: record.Text(string(rune('a' + i)))}}},
			"price": {Values: []record.Held{{Value: record.Integer(price)}}},
		}}})
	}
	table.Put(query.Source{State: &record.State{ID: record.ID{9}, Kind: "part", Fields: map[string]record.Field{
		"title": {Values: []record.Held{{Value: record.Text("e")}}},
	}}})
	if !slices.Equal(table.NumericFields(), []string{"price"}) || slices.Contains(table.Dates(), "price") {
		t.Fatalf("numbers %v, dates %v", table.NumericFields(), table.Dates())
	}
	for _, c := range []struct {
		ranges []query.Range
		want   string
	}{
		{nil, "ebcda"},
		{[]query.Range{{From: query.NumericStamp(0), To: query.NumericStamp(90) + 1}}, "cd"},
		{[]query.Range{{From: query.MinNumericStamp, To: query.NumericStamp(0)}}, "b"},
		{[]query.Range{{From: query.NumericStamp(91)}}, "a"},
		{[]query.Range{query.NoNumber}, "e"},
	} {
		q := query.Request{Order: "price", Limit: 10}
		if c.ranges != nil {
			q.Ranges = map[string][]query.Range{"price": c.ranges}
		}
		page, err := table.List(q)
		if err != nil || titles(page.Rows) != c.want {
			t.Errorf("%v: %q, %v; want %q", c.ranges, titles(page.Rows), err, c.want)
		}
	}
}

// Choices and flags, such as impact and "major", can be filtered by even if their definition does not ask for it.
func TestChoiceAndFlagFieldsAreAlwaysFacets(t *testing.T) {
	kinds := record.Catalogue{{Name: "fault", Title: "title", Fields: []record.Definition{
		{Name: "title", Rule: record.RuleRegister, Type: record.TypeText},
		{Name: "impact", Rule: record.RuleRegister, Type: record.TypeChoice},
		{Name: "major", Rule: record.RuleRegister, Type: record.TypeFlag},
	}}}
	table := query.NewTable(query.SpecFor(kinds, phase), kinds)
	for i, impact := range []string{"high", "low", "high"} {
		table.Put(query.Source{State: &record.State{ID: record.ID{byte(i + 1)}, Kind: "fault", Fields: map[string]record.Field{
			"title":  {Values: []record.Held{{Value: record.Text(string(rune('a' + i)))}}},
			"impact": {Values: []record.Held{{Value: record.Text(impact)}}},
			"major":  {Values: []record.Held{{Value: record.Flag(i == 2)}}},
		}}})
	}
	for filter, want := range map[string]string{"impact:high": "ac", "major:yes": "c"} {
		field, key, _ := strings.Cut(filter, ":")
		page, err := table.List(query.Request{Filters: map[string][]string{field: {key}}, Order: "title", Limit: 10})
		if err != nil || titles(page.Rows) != want {
			t.Errorf("%s gives %v, %v; want %s", filter, page, err, want)
		}
	}
	if page, err := table.List(query.Request{Order: "impact", Descending: true, Limit: 1}); err != nil || titles(page.Rows) != "b" {
		t.Errorf("by impact: %v, %v", page, err)
	}
}
