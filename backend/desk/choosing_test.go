package desk_test

import (
	"testing"

	"holdfast/backend/core/fault"
	"holdfast/backend/desk"
	"holdfast/backend/engine/record"
)

// A value that nobody can choose is refused at once with those that there are, and by the leader where it comes from a program that does not ask.
func TestChoicesAreChecked(t *testing.T) {
	b := newBench(t)
	id := b.incident().ID
	change := func(field, value string) error {
		_, err := b.Change(
			t.Context(),
			admin,
			desk.Intent{Record: id, Mutations: []record.Mutation{{Op: record.OpSet, Field: field, Value: record.Text(value)}}},
		)
		return err
	}
	err := change("impact", "medium")
	want := `Impact does not take "medium". Choose one of: 1 (High), 2 (Medium), 3 (Low).`
	if !fault.Is(err, desk.NotAChoice) || fault.SentenceOf(err) != want {
		t.Errorf("%v; want %s", fault.SentenceOf(err), want)
	}
	if err := change("impact", "2"); err != nil {
		t.Error(err)
	}
	b.force("a", ana, id, "edit", record.Mutation{Op: record.OpSet, Field: "channel", Value: record.Text("pigeon")})
	b.expect(record.Parked, string(desk.NotAChoice))
	if err := change("category", "one of the site's own"); err != nil {
		t.Errorf("categories are open: %v", err)
	}
}

// What is stored stays and may be said again: an older configuration allowed it.
func TestAChoiceOfBeforeStays(t *testing.T) {
	b := newBench(t)
	id := b.newTicket("b", ben, desk.ActionImport, whole(map[string]record.Value{"channel": record.Text("telex")}))
	b.expect(record.Applied, "")
	channel := b.committed[id].Fields["channel"]
	b.force("a", ana, id, "edit", record.Mutation{Op: record.OpSet, Field: "channel", Value: record.Text("telex"), Seen: channel.Seen()})
	b.expect(record.Applied, "")
}
