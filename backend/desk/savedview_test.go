package desk_test

import (
	"testing"

	"github.com/google/uuid"

	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/savedview"
)

// saveView makes a saved view past the desk's own checks.
func (b *bench) saveView(device string, author record.ID, whom string) record.ID {
	b.t.Helper()
	before := b.device
	b.device = device
	defer func() { b.device = before }()
	id := uuid.New()
	set := func(field, value string) record.Mutation {
		return record.Mutation{Op: record.OpSet, Record: id, Field: field, Value: record.Text(value)}
	}
	mutations := []record.Mutation{
		{Op: record.OpCreate, Record: id, Kind: savedview.View},
		set(savedview.FieldTitle, "Printers"), set(savedview.FieldKinds, "incident"), set(savedview.FieldFor, whom),
	}
	if _, err := b.Append(b.t.Context(), record.Draft{Space: record.SiteSpace("LYO"), Author: author, Action: "create", Mutations: mutations}); err != nil {
		b.t.Fatal(err)
	}
	return id
}

func TestViewsOfOnesOwnNeedNoPermissionAndThoseForOthersDo(t *testing.T) {
	b := newBench(t)
	delete(b.committed[ben].Fields, identity.FieldRoles)
	rename := func(id record.ID, text string) record.Mutation {
		field := b.committed[id].Fields[savedview.FieldTitle]
		return record.Mutation{Op: record.OpSet, Field: savedview.FieldTitle, Value: record.Text(text), Seen: field.Seen()}
	}

	own := b.saveView("b", ben, savedview.ForPerson)
	b.expect(record.Applied, "")
	b.force("b", ben, own, "edit", rename(own, "Plotters"))
	b.expect(record.Applied, "")
	b.force("b", ben, own, "edit", record.Mutation{Op: record.OpSet, Field: savedview.FieldFor, Value: record.Text(savedview.ForSite)})
	b.expect(record.Parked, "forbidden")

	b.saveView("b", ben, savedview.ForTeam)
	b.expect(record.Parked, "forbidden")
	others := b.saveView("a", ana, savedview.ForPerson)
	b.force("b", ben, others, "edit", rename(others, "Mine now"))
	b.expect(record.Parked, "forbidden")
	shared := b.saveView("a", ana, savedview.ForSite)
	b.expect(record.Applied, "")
	b.force("b", ben, shared, "edit", rename(shared, "Mine now"))
	b.expect(record.Parked, "forbidden")
}
