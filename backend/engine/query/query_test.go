package query_test

import (
	"cmp"
	"context"
	"fmt"
	"maps"
	"slices"
	"strings"
	"testing"

	"github.com/google/uuid"
	"pgregory.net/rapid"

	"holdfast/backend/core/clock"
	"holdfast/backend/core/testtier"
	"holdfast/backend/engine/query"
	"holdfast/backend/engine/record"
)

var kinds = record.Catalogue{{
	Name: "toy", Title: "title", Fields: []record.Definition{
		{Name: "title", Rule: record.RuleRegister, Type: record.TypeText},
		{Name: "status", Rule: record.RuleState, Type: record.TypeChoice, Facet: true},
		{Name: "team", Rule: record.RuleRegister, Type: record.TypeText, Facet: true},
		{Name: "tags", Rule: record.RuleSet, Type: record.TypeText, Facet: true},
		{Name: "caller", Rule: record.RuleRegister, Type: record.TypeText, Filter: true},
	},
}}

func phase(s *record.State) string {
	if s.Shown("status").AsText() == "closed" {
		return "closed"
	}
	return "open"
}

func newTable() *query.Table { return query.NewTable(query.SpecFor(kinds, phase), kinds) }

// toy is a simplified record for the naive reference model.
type toy struct {
	n            int
	title        string
	status, team string
	caller       string
	tags         []string
	archived     bool
}

func (t toy) source() query.Source {
	held := func(text string) record.Field {
		return record.Field{Values: []record.Held{{Value: record.Text(text)}}}
	}
	var tags record.Field
	for _, tag := range t.tags {
		tags.Elements = append(tags.Elements, record.Element{Value: record.Text(tag)})
	}
	return query.Source{State: &record.State{
		ID: id(t.n), Kind: "toy", Space: record.SiteSpace("LYO"), Archived: t.archived,
		Changed: record.Origin{At: clock.Stamp(t.n)}, Created: record.Origin{At: clock.Stamp(t.n)},
		Fields: map[string]record.Field{
			"title": held(t.title), "status": held(t.status), "team": held(t.team), "tags": tags, "caller": held(t.caller),
		},
	}}
}

func id(n int) record.ID { return uuid.NewSHA1(uuid.NameSpaceOID, []byte(fmt.Sprint(n))) }

func (t toy) keys(facet string) []string {
	switch facet {
	case "status":
		return []string{t.status}
	case "team":
		return []string{t.team}
	case "tags":
		return t.tags
	default:
		return []string{phase(t.source().State)}
	}
}

func (t toy) passes(filters map[string][]string, without string) bool {
	for facet, wanted := range filters {
		keys := t.keys(facet)
		if len(keys) == 0 {
			keys = []string{query.None}
		}
		if facet != without && len(wanted) > 0 && !slices.ContainsFunc(keys, func(k string) bool { return slices.Contains(wanted, k) }) {
			return false
		}
	}
	return true
}

func drawToy(t *rapid.T, n int) toy {
	return toy{
		n: n, title: rapid.StringMatching(`[a-d]{1,3}`).Draw(t, "title"),
		status:   rapid.SampledFrom([]string{"new", "held", "closed"}).Draw(t, "status"),
		team:     rapid.SampledFrom([]string{"red", "blue"}).Draw(t, "team"),
		tags:     rapid.SliceOfNDistinct(rapid.SampledFrom([]string{"vip", "vpn", "mail"}), 0, 3, rapid.ID).Draw(t, "tags"),
		archived: rapid.IntRange(0, 9).Draw(t, "archived") == 0,
	}
}

func TestListMatchesReferenceModel(t *testing.T) {
	testtier.Slow(t)
	rapid.Check(t, func(t *rapid.T) {
		table, model := newTable(), map[int]toy{}
		for range rapid.IntRange(1, 30).Draw(t, "rounds") {
			var sources []query.Source
			for range rapid.SampledFrom([]int{1, 3, 300}).Draw(t, "changed") {
				x := drawToy(t, rapid.IntRange(0, 400).Draw(t, "record"))
				model[x.n] = x
				sources = append(sources, x.source())
			}
			table.Put(sources...)
			removeSome(t, table, model)
			compare(t, table, model)
		}
	})
}

// removeSome removes some records, whether or not they exist.
func removeSome(t *rapid.T, table *query.Table, model map[int]toy) {
	var ids []record.ID
	want := 0
	for _, n := range rapid.SliceOfNDistinct(
		rapid.IntRange(0, 400), 0, rapid.SampledFrom([]int{1, 1, 2, 2, 300}).Draw(t, "forgotten at most"), rapid.ID,
	).Draw(t, "forgotten") {
		if x, known := model[n]; known && !x.archived {
			want++
		}
		delete(model, n)
		ids = append(ids, id(n))
	}
	if kinds := table.Remove(ids...); len(kinds) != want {
		t.Fatalf("%d rows were forgotten, want %d", len(kinds), want)
	}
}

func compare(t *rapid.T, table *query.Table, model map[int]toy) {
	filters := map[string][]string{}
	for facet, keys := range map[string][]string{
		"status": {"new", "held", "closed"}, "team": {"red", "none"}, "tags": {"vip", "vpn", query.None},
	} {
		filters[facet] = rapid.SliceOfNDistinct(rapid.SampledFrom(keys), 0, len(keys), rapid.ID).Draw(t, facet)
	}
	q := query.Request{
		Filters: filters, Order: rapid.SampledFrom([]string{"title", "changedAt", "status"}).Draw(t, "order"),
		Descending: rapid.Bool().Draw(t, "descending"), Limit: 200,
	}
	page, err := table.List(q)
	if err != nil {
		t.Fatal(err)
	}
	var want []toy
	for _, x := range model {
		if !x.archived && x.passes(filters, "") {
			want = append(want, x)
		}
	}
	if page.Total != len(want) || len(page.Rows) != min(len(want), 200) {
		t.Fatalf("total %d with %d rows, want %d", page.Total, len(page.Rows), len(want))
	}
	compareOrder(t, page.Rows, model, q)
	for _, facet := range []string{"status", "team", "tags", "phase"} {
		compareCounts(t, page.Facets[facet], model, filters, facet)
	}
}

func compareOrder(t *rapid.T, rows []query.Row, model map[int]toy, q query.Request) {
	byID := map[record.ID]toy{}
	for _, x := range model {
		byID[x.source().State.ID] = x
	}
	key := func(row query.Row) string {
		x := byID[row.ID]
		return map[string]string{"title": x.title, "changedAt": fmt.Sprintf("%09d", x.n), "status": x.status}[q.Order]
	}
	sorted := slices.IsSortedFunc(rows, func(a, b query.Row) int {
		if q.Descending {
			a, b = b, a
		}
		return strings.Compare(key(a), key(b))
	})
	if !sorted {
		t.Fatalf("rows are not in the order of %s", q.Order)
	}
}

func compareCounts(t *rapid.T, got []query.Count, model map[int]toy, filters map[string][]string, facet string) {
	tally := map[string]int{}
	for _, x := range model {
		if !x.archived && x.passes(filters, facet) {
			for _, key := range x.keys(facet) {
				tally[key]++
			}
		}
	}
	var want []query.Count
	for key, n := range maps.All(tally) {
		want = append(want, query.Count{Key: key, Count: n})
	}
	slices.SortFunc(want, func(a, b query.Count) int { return cmp.Or(b.Count-a.Count, strings.Compare(a.Key, b.Key)) })
	if !slices.Equal(got, want) {
		t.Fatalf("facet %s counts %v, want %v", facet, got, want)
	}
}

func TestPagesCoverEveryRowOnce(t *testing.T) {
	table := newTable()
	for n := range 5000 {
		table.Put(toy{n: n, title: fmt.Sprint(n % 7), status: []string{"new", "new", "closed"}[n%3], team: "red"}.source())
	}
	for want, filters := range map[int]map[string][]string{5000: nil, 3334: {"status": {"new"}}, 1666: {"status": {"closed"}}} {
		for _, descending := range []bool{false, true} {
			seen := map[record.ID]bool{}
			for offset := 0; offset < 5000; offset += 200 {
				page, err := table.List(query.Request{Order: "title", Offset: offset, Limit: 200, Filters: filters, Descending: descending})
				if err != nil {
					t.Fatal(err)
				}
				for _, row := range page.Rows {
					seen[row.ID] = true
				}
			}
			if len(seen) != want {
				t.Errorf("the pages with %v, descending %v, show %d records, want %d", filters, descending, len(seen), want)
			}
		}
	}
}

// fakeStore is a store from which tables can load.
type fakeStore map[int]toy

func (s fakeStore) EachView(_ context.Context, yield func(*record.State) error) error {
	for _, x := range s {
		if err := yield(x.source().State); err != nil {
			return err
		}
	}
	return nil
}

func TestReloadRemovesStaleRows(t *testing.T) {
	store := fakeStore{1: {n: 1, title: "stays", status: "new"}, 2: {n: 2, title: "goes", status: "new"}}
	tables := query.NewTables(query.TablesConfig{
		Store: store, Kinds: kinds, Phase: phase,
		Provisional: func(*record.State) string { return "" }, Parked: func(record.ID) int { return 0 },
	})
	for _, want := range []int{2, 1} {
		if gone, err := tables.Load(t.Context()); err != nil || len(gone) != 2-want {
			t.Fatalf("%d records were taken out: %v", len(gone), err)
		}
		if got := tables.Counts()["toy"]; got != want {
			t.Errorf("%d records are listed, want %d", got, want)
		}
		delete(store, 2)
	}
	if _, listed := tables.Row(id(2)); listed {
		t.Error("a record that is no more is listed")
	}
}

func TestMatchingAppliesFilters(t *testing.T) {
	table := newTable()
	for n := range 10 {
		table.Put(toy{n: n, status: []string{"new", "closed"}[n%2], team: []string{"red", "blue", "green"}[n%3]}.source())
	}
	got := table.Matching(map[string][]string{"team": {"red"}, "phase": {"open"}})
	if len(got) != 2 || !slices.Contains(got, id(0)) || !slices.Contains(got, id(6)) {
		t.Errorf("got %v, want the records 0 and 6", got)
	}
}

func TestFilterOnlyFacetCountsRequestedKeys(t *testing.T) {
	table := newTable()
	for n := range 10 {
		table.Put(toy{n: n, status: []string{"new", "closed"}[n%2], caller: []string{"ana", "ben", "eve"}[n%3]}.source())
	}
	page, err := table.List(query.Request{
		Order: "title", Limit: 10, Filters: map[string][]string{"caller": {"ana", "zoe"}, "phase": {"open"}},
	})
	if err != nil || page.Total != 2 || !slices.Equal(page.Facets["caller"], []query.Count{{Key: "ana", Count: 2}, {Key: "zoe"}}) {
		t.Errorf("%+v, %v", page, err)
	}
	page, err = table.List(query.Request{Order: "title", Limit: 10})
	if _, counted := page.Facets["caller"]; err != nil || counted || page.Total != 10 {
		t.Errorf("all callers are counted: %v, %v", page.Facets, err)
	}
}

func TestUnsetFlagIsNeitherYesNorNo(t *testing.T) {
	kinds := record.Catalogue{
		{
			Name: "toy", Title: "title",
			Fields: []record.Definition{{Name: "active", Rule: record.RuleRegister, Type: record.TypeFlag, Filter: true}},
		},
	}
	table := query.NewTable(query.SpecFor(kinds, phase), kinds)
	for n, value := range []record.Value{nil, record.Flag(true), record.Flag(false)} {
		source := toy{n: n}.source()
		source.State.Fields["active"] = record.Field{Values: []record.Held{{Value: value}}}
		table.Put(source)
	}
	for n, key := range []string{query.None, query.Yes, query.No} {
		if got := table.Matching(map[string][]string{"active": {key}}); len(got) != 1 || got[0] != id(n) {
			t.Errorf("%s: %v", key, got)
		}
	}
}

func TestAPageAroundARecord(t *testing.T) {
	table := newTable()
	for n := range 100 {
		table.Put(toy{n: n, status: []string{"new", "closed"}[n%2]}.source())
	}
	open := map[string][]string{"phase": {"open"}} // 98, 96, … 0
	for _, c := range []struct {
		n, offset, place int
	}{{98, 0, 0}, {60, 14, 5}, {0, 44, 5}, {61, 0, -1}} {
		page, err := table.List(query.Request{Order: "changedAt", Descending: true, Limit: 10, Filters: open, Around: id(c.n)})
		place := slices.IndexFunc(page.Rows, func(row query.Row) bool { return row.ID == id(c.n) })
		if err != nil || page.Offset != c.offset || place != c.place {
			t.Errorf("%d stands at %d of the page from %d on, %v; want %d from %d on", c.n, place, page.Offset, err, c.place, c.offset)
		}
	}
}

func TestInvalidListRequestsAreRejected(t *testing.T) {
	for name, q := range map[string]query.Request{
		"order":  {Order: "shoe size", Limit: 1},
		"filter": {Order: "title", Limit: 1, Filters: map[string][]string{"shoe size": {"43"}}},
		"limit":  {Order: "title", Limit: 201},
		"offset": {Order: "title", Limit: 1, Offset: -1},
	} {
		if _, err := newTable().List(q); err == nil {
			t.Errorf("a wrong %s was taken", name)
		}
	}
}
