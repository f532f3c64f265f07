package desk_test

import (
	"testing"

	"holdfast/backend/core/clock"
	"holdfast/backend/desk"
	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/record"
	"holdfast/backend/itsm/catalog"
	"holdfast/backend/itsm/ticket"
)

// The dry run of an import says what the leader would say.
func TestARefusalIsForeseenAsItComes(t *testing.T) {
	b := newBench(t)
	existing := b.incident().ID
	create := func(id record.ID, kind string) []record.Mutation {
		return []record.Mutation{{Op: record.OpCreate, Record: id, Kind: kind}, {Op: record.OpSet, Record: id, Field: "title", Value: record.Text("Mail")}}
	}
	for name, c := range map[string]struct {
		device    string
		author    record.ID
		mutations []record.Mutation
	}{
		"an administrator brings a service":        {"a", ana, create(newID(t), catalog.Service)},
		"a technician brings a service":            {"b", ben, create(newID(t), catalog.Service)},
		"a technician brings a ticket":             {"b", ben, create(newID(t), ticket.Incident)},
		"the record is here":                       {"a", ana, create(existing, ticket.Incident)},
		"a status is written as if it were a text": {"a", ana, append(create(newID(t), identity.Person), record.Mutation{Op: record.OpAdd, Record: existing, Field: "status", Value: record.Text("x")})},
	} {
		draft := record.Draft{Space: record.SiteSpace("LYO"), Author: c.author, Action: desk.ActionImport, Mutations: c.mutations}
		foreseen, err := b.Refusal(record.DeviceOf(b.key(c.device)), draft, clock.At(b.now))
		if err != nil {
			t.Fatal(err)
		}
		b.as(c.device, func() {
			if _, err := b.Append(t.Context(), draft); err != nil {
				t.Fatal(err)
			}
		})
		came := ""
		if reason := b.last().Reason; reason != nil {
			came = reason.Sentence
		}
		if foreseen != came {
			t.Errorf("%s: foreseen %q, came %q", name, foreseen, came)
		}
	}
}
