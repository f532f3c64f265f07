package desk_test

import (
	"testing"

	"holdfast/backend/core/fault"
	"holdfast/backend/desk"
	"holdfast/backend/engine/record"
	"holdfast/backend/itsm/desktest"
)

// An invalid choice is refused at once with the list of valid ones, and by the leader if the author's device does not check it.
func TestChoicesAreChecked(t *testing.T) {
	h := desktest.New(t)
	id := h.NewIncident().ID
	change := func(field, value string) error {
		_, err := h.Edit(
			t.Context(),
			desktest.Admin,
			desk.Intent{Record: id, Mutations: []record.Mutation{{Op: record.OpSet, Field: field, Value: record.Text(value)}}},
		)
		return err
	}
	err := change("impact", "medium")
	want := `“medium” is not a valid value for “Impact”. Choose one of: 1 (High), 2 (Medium), 3 (Low).`
	if !fault.Is(err, desk.NotAChoice) || fault.SentenceOf(err) != want {
		t.Errorf("%v; want %s", fault.SentenceOf(err), want)
	}
	if err := change("impact", "2"); err != nil {
		t.Error(err)
	}
	h.Force("a", desktest.Ana, id, "edit", record.Mutation{Op: record.OpSet, Field: "channel", Value: record.Text("pigeon")})
	h.Expect(record.Parked, string(desk.NotAChoice))
	if err := change("category", "one of the site's own"); err != nil {
		t.Errorf("categories are open: %v", err)
	}
}

// A stored value stays and may be saved again, because an older configuration allowed it.
func TestAFormerlyAllowedChoiceMayStay(t *testing.T) {
	h := desktest.New(t)
	id := h.ForceTicket(
		"b", desktest.Ben, desk.ActionImport, desktest.TicketFields(map[string]record.Value{"channel": record.Text("telex")}),
	)
	h.Expect(record.Applied, "")
	channel := h.States[id].Fields["channel"]
	h.Force("a", desktest.Ana, id, "edit", record.Mutation{
		Op: record.OpSet, Field: "channel", Value: record.Text("telex"), Seen: channel.Seen(),
	})
	h.Expect(record.Applied, "")
}
