package recordtests_test

import (
	"testing"

	"holdfast/app/apptest"
)

func TestASetWithoutSeenReplacesTheShownValue(t *testing.T) {
	ana, _, _ := apptest.NewOffice(t)
	id := ana.CreateIncident(t, apptest.Fields{"location": "Cellar"})
	expect := func(values int, change apptest.Fields) {
		t.Helper()
		apptest.Post[any](t, ana, "/records/"+id+"/changes", apptest.Fields{"changes": []apptest.Fields{change}})
		ana.Settle(t)
		if got := ana.Record(t, id).Fields["location"].Values; len(got) != values {
			t.Errorf("%v leaves %d values, want %d", change, len(got), values)
		}
	}
	expect(1, apptest.Fields{"op": "set", "field": "location", "value": "Attic"})
	expect(2, apptest.Fields{"op": "set", "field": "location", "value": "Annex", "seen": []string{}})
	expect(3, apptest.Fields{"op": "set", "field": "location", "value": "Roof"})
}
