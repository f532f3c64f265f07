package desk_test

import (
	"slices"
	"testing"

	"holdfast/backend/desk"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/itsm/desktest"
)

func TestAbbreviatedNumbersAreNormalisedForSearch(t *testing.T) {
	h := desktest.New(t)
	for typed, want := range map[string]string{
		"inc-lyo-1012": "INC-LYO-01012", "INC LYO 7": "INC-LYO-00007", "INC-LYO-~4F2A": "INC-LYO-~4F2A", "incident lyo 7": "incident lyo 7",
		"inc 896": "INC 896", "INC-896": "INC 896", "req896": "REQ 896", "KB-12345": "KB 12345",
		"INC-LYO-00896": "INC-LYO-00896", "INC0010023": "INC0010023", "inc": "inc", "income 5": "income 5", "896": "896",
	} {
		if got := h.NormaliseNumberQuery(typed); got != want {
			t.Errorf("%q is looked for as %q, want %q", typed, got, want)
		}
	}
}

// The number from the source tool is indexed as a name of the ticket, not as part of its text.
func TestATicketIsKnownByItsFormerNumbers(t *testing.T) {
	h := desktest.New(t)
	id := h.ForceTicket(
		"b", desktest.Ben, desk.ActionImport,
		desktest.TicketFields(map[string]record.Value{trait.FieldSourceNumber: record.Text("20260401")}),
	)
	if names := h.SearchDocument(h.States[id]).Names; !slices.Contains(names, "20260401") {
		t.Errorf("it is known as %v", names)
	}
}
