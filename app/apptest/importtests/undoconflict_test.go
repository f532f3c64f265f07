package importtests_test

import (
	"fmt"
	"testing"
	"time"

	"holdfast/app/apptest"
	"holdfast/backend/engine/record"
	"holdfast/backend/exchange/imports"
	"holdfast/backend/itsm/asset"
)

func TestUndoWithdrawsTheImportsSideOfAConflict(t *testing.T) {
	for _, newer := range []string{"import", "colleague"} {
		t.Run(newer, func(t *testing.T) {
			ana, ben, _ := apptest.NewOffice(t)
			const file = "Number,Title,Description\nT1,%s,%s\n"
			importSettled(t, ana, "incident", fmt.Sprintf(file, "One", "Old"))
			ben.CatchUpWith(t, ana)
			ben.GoOffline(t)
			map[string]*apptest.App{"import": ana, "colleague": ben}[newer].Clock.Advance(time.Minute)
			ticket := activeTitled(t, ben, "One")
			description := ticket.SetMutation("description", record.Text("Checked"))
			description.Op, description.Base = record.OpText, ticket.Shown("description")
			ben.Mutate(t, ticket.ID, ticket.SetMutation("title", record.Text("Mine")), description)
			id := importSettled(t, ana, "incident", fmt.Sprintf(file, "Uno", "Wrong")).ID
			reconnect(t, ben, ana)
			if fields := ana.Record(t, ticket.ID.String()).Fields; len(fields["title"].Values)+len(fields["description"].Values) != 4 {
				t.Fatalf("both fields should be in conflict: %+v", fields)
			}

			expectUndo(t, ana, id, "map[] 1 []")
			expectNoConflicts(t, ana)
			if got := activeTitled(t, ana, "Mine").Text("description"); got != "Checked" {
				t.Errorf("the description is %q", got)
			}
			expectUndo(t, ana, id, "map[] 0 []")
			importSettled(t, ana, "incident", fmt.Sprintf(file, "Uno", "Wrong"))
			if got := activeTitled(t, ana, "Mine").Text("description"); got != "Checked" {
				t.Errorf("another import has replaced the colleague's description with %q", got)
			}
		})
	}
}

func TestUndoNamesAConflictThatItCannotSettle(t *testing.T) {
	ana, ben, _ := apptest.NewOffice(t)
	const file = "Name,Asset Tag,Price\nnb-1,A-1,"
	importSettled(t, ana, "asset", file+"900\n")
	ben.CatchUpWith(t, ana)
	ben.GoOffline(t)
	laptop := activeTitled(t, ben, "nb-1")
	ben.Mutate(t, laptop.ID, laptop.SetMutation(asset.FieldPrice, record.Integer(95000)))
	id := importSettled(t, ana, "asset", file+"800\n").ID
	reconnect(t, ben, ana)
	undo := apptest.Post[imports.ImportUndo](t, ana, "/imports/"+id+"/undo", nil)
	if len(undo.Kept) != 1 {
		t.Fatalf("the undo did %+v", undo)
	}
	expectContains(t, undo.Kept[0].Reason.String(), "sync conflict")
}
