package query_test

import (
	"slices"
	"testing"

	"holdfast/backend/engine/link"
	"holdfast/backend/engine/query"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
)

// A problem manager starts with the problem that causes the most incidents. Either side may store the link, and a link on both counts
// once.
func TestSortByLinkCount(t *testing.T) {
	incidents := link.Counted("incidents", "Incidents", link.Causes, "incident")
	kinds := record.Catalogue{
		trait.Compose(record.Kind{Name: "incident", Title: "title"}, trait.Titled, trait.Linked),
		trait.Compose(record.Kind{Name: "problem", Title: "title", Counted: []record.Counted{incidents}}, trait.Titled, trait.Linked),
	}
	tables := query.NewTables(query.TablesConfig{
		Kinds: kinds, Phase: phase,
		Provisional: func(*record.State) string { return "" }, Parked: func(record.ID) int { return 0 },
	})
	state := func(kind string, id byte, archived bool, links ...record.Link) *record.State {
		s := &record.State{ID: record.ID{id}, Kind: kind, Archived: archived, Fields: map[string]record.Field{
			"title": {Values: []record.Held{{Value: record.Text(string(rune(id)))}}},
		}}
		field := record.Field{}
		for _, l := range links {
			field.Elements = append(field.Elements, record.Element{Value: l.Value()})
		}
		s.Fields[record.FieldLinks] = field
		return s
	}
	to := func(as string, id byte) record.Link { return record.Link{As: as, To: record.ID{id}} }
	tables.Refresh(
		state("incident", 1, false), state("incident", 2, false, to(link.CausedBy, 'b')),
		state("incident", 3, false, to(link.CausedBy, 'b')),
		state("problem", 'a', false, to(link.Causes, 1), to(link.RelatesTo, 2), to(link.RelatesTo, 3)),
		state("problem", 'b', false, to(link.Causes, 2)), state("problem", 'c', false),
	)
	list := func() (titles string, counts []int) {
		page, err := tables.For("problem").List(query.Request{Order: "incidents", Descending: true, Limit: 10})
		if err != nil {
			t.Fatal(err)
		}
		for i := range page.Rows {
			titles += page.Rows[i].Title
			counts = append(counts, tables.For("problem").CountLinked(page.Rows[i].ID, &incidents))
		}
		return titles, counts
	}
	if titles, counts := list(); titles != "bac" || !slices.Equal(counts, []int{2, 1, 0}) {
		t.Errorf("%s with %v", titles, counts)
	}
	tables.Refresh(
		state("incident", 1, false, to(link.CausedBy, 'c')), state("incident", 2, true),
		state("incident", 3, false, to(link.CausedBy, 'c')),
	)
	if titles, counts := list(); titles != "cab" || !slices.Equal(counts, []int{2, 1, 0}) {
		t.Errorf("after a change %s with %v", titles, counts)
	}
}
