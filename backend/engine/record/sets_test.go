package record_test

import (
	"slices"
	"testing"

	"holdfast/backend/engine/record"
)

func TestAdditionsToASetLeaveEarlierStatesUnchanged(t *testing.T) {
	boat, ana := id("boat"), newLaptop("ana")
	tag := func(tags ...string) (mutations []record.Mutation) {
		for _, name := range tags {
			mutations = append(mutations, record.Mutation{Op: record.OpAdd, Record: boat, Field: "tags", Value: record.Text(name)})
		}
		return mutations
	}
	first := ana.write(t, at(1), "create", append(create(boat, "Tern"), tag("m", "x", "c")...)...)
	earlier := record.Fold(boat, nil, []*record.Edit{first})
	later := record.Fold(boat, earlier, []*record.Edit{ana.write(t, at(2), "edit", tag("a", "m", "b", "d")...)})
	if got := earlier.Texts("tags"); !slices.Equal(got, []string{"c", "m", "x"}) {
		t.Errorf("the earlier state has %v", got)
	}
	if got := later.Texts("tags"); !slices.Equal(got, []string{"a", "b", "c", "d", "m", "x"}) {
		t.Errorf("the later state has %v", got)
	}
}
