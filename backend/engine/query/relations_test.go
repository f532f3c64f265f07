package query_test

import (
	"bytes"
	"context"
	"fmt"
	"testing"

	"holdfast/backend/engine/link"
	"holdfast/backend/engine/query"
	"holdfast/backend/engine/record"
	"holdfast/backend/itsm/asset"
	"holdfast/backend/itsm/catalog"
)

type emptyStore struct{}

func (emptyStore) EachView(context.Context, func(*record.State) error) error { return nil }

func newRelationTables() *query.Tables {
	return query.NewTables(query.TablesConfig{
		Store: emptyStore{}, Kinds: append(asset.Kinds(), catalog.Kinds()...), Phase: phase,
		Provisional: func(*record.State) string { return "" }, Parked: func(record.ID) int { return 0 },
	})
}

func assetState(n int, links ...record.Link) *record.State {
	state := &record.State{ID: id(n), Kind: asset.Asset, Space: record.SiteSpace("LYO"), Fields: map[string]record.Field{}}
	var elements []record.Element
	for _, held := range links {
		elements = append(elements, record.Element{Value: held.Value()})
	}
	state.Fields[record.FieldLinks] = record.Field{Elements: elements}
	return state
}

func TestRelationsAreBidirectionalAndFollowUpdates(t *testing.T) {
	tables := newRelationTables()
	blade := assetState(2)
	blade.Fields[asset.FieldParent] = record.Field{Values: []record.Held{{Value: record.Ref(id(1))}}}
	mail := &record.State{
		ID:     id(3),
		Kind:   catalog.Service,
		Fields: map[string]record.Field{"depends_on": {Elements: []record.Element{{Value: record.Ref(id(4))}}}},
	}
	other := &record.State{ID: id(4), Kind: catalog.Service, Fields: map[string]record.Field{}}
	tables.Refresh(assetState(1, record.Link{As: link.Hosts, To: id(3)}, record.Link{As: link.Hosts, To: id(9)}), blade, mail, other)
	all := []string{link.RunsOn, link.Hosts, link.DependsOn, link.NeededBy, link.PartOf, link.HasPart}
	check := func(of int, want string) {
		t.Helper()
		got := ""
		for _, relation := range tables.Relations(id(of), all) {
			got += fmt.Sprintf("%s %d ", relation.As, relation.To[15])
		}
		if got != want {
			t.Errorf("%d: %q, want %q", of, got, want)
		}
	}
	number := func(n int) string { return fmt.Sprint(id(n)[15]) }
	check(1, "has_part "+number(2)+" hosts "+number(3)+" ") // relations to missing records are left out
	check(2, "part_of "+number(1)+" ")
	check(3, "depends_on "+number(4)+" runs_on "+number(1)+" ")
	check(4, "needed_by "+number(3)+" ")

	var file bytes.Buffer
	if err := tables.Save(&file, nil, "note"); err != nil {
		t.Fatal(err)
	}
	tables = newRelationTables()
	if err := tables.Restore(&file, nil, acceptAnyNote); err != nil {
		t.Fatal(err)
	}
	check(3, "depends_on "+number(4)+" runs_on "+number(1)+" ")

	tables.Refresh(assetState(1))
	check(3, "depends_on "+number(4)+" ")
	other.Archived = true
	tables.Refresh(other)
	check(3, "")
	tables.Remove(id(1))
	check(2, "")
}
