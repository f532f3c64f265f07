package desk_test

import (
	"slices"
	"testing"

	"holdfast/backend/desk"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
)

func TestNumbersAreAskedForAsPeopleSayThem(t *testing.T) {
	b := newBench(t)
	for typed, want := range map[string]string{
		"inc-lyo-1012": "INC-LYO-01012", "INC LYO 7": "INC-LYO-00007", "INC-LYO-~4F2A": "INC-LYO-~4F2A", "incident lyo 7": "incident lyo 7",
		"inc 896": "INC 896", "INC-896": "INC 896", "req896": "REQ 896", "KB-12345": "KB 12345",
		"INC-LYO-00896": "INC-LYO-00896", "INC0010023": "INC0010023", "inc": "inc", "income 5": "income 5", "896": "896",
	} {
		if got := b.Sought(typed); got != want {
			t.Errorf("%q is looked for as %q, want %q", typed, got, want)
		}
	}
}

// The number of the former tool is a name of the ticket, not a word in it.
func TestATicketIsKnownByItsFormerNumbers(t *testing.T) {
	b := newBench(t)
	id := b.newTicket("b", ben, desk.ActionImport, whole(map[string]record.Value{trait.FieldSourceNumber: record.Text("20260401")}))
	if names := b.Document(b.committed[id]).Names; !slices.Contains(names, "20260401") {
		t.Errorf("it is known as %v", names)
	}
}
