package record_test

import (
	"bytes"
	"slices"
	"testing"

	"holdfast/backend/engine/record"
)

const password = "hunter2 of the router"

func redactMutation(boat record.ID, field, item string) record.Mutation {
	m := record.Mutation{Op: record.OpRedact, Record: boat, Field: field, Value: record.Text("A password was pasted.")}
	if item != "" {
		m.Item = id(item)
	}
	return m
}

// assertPasswordErased checks that neither the record nor the outcome contains the password.
func assertPasswordErased(t *testing.T, g *fakeLeader, boat record.ID, o *record.Outcome) {
	t.Helper()
	raw, err := record.Encode(o)
	if err != nil {
		t.Fatal(err)
	}
	if bytes.Contains(raw, []byte("hunter2")) || bytes.Contains(record.EncodeState(g.states[boat]), []byte("hunter2")) {
		t.Error("the password is there")
	}
}

func TestRedactionLeavesNothingInTheRecord(t *testing.T) {
	for _, c := range []struct{ field, item string }{{"colour", ""}, {"log", ""}, {"notes", "n1"}} {
		t.Run(c.field, func(t *testing.T) {
			g, boat, first, a, b := setUpBoatAndTwoLaptops(t)
			bring := []record.Mutation{
				set(boat, "colour", password),
				{Op: record.OpText, Record: boat, Field: "log", Value: record.Text(password)},
				note(boat, "n1", password),
				note(boat, "n2", "harmless"),
			}
			var mine record.Mutation
			for _, m := range bring {
				if m.Field == c.field && (c.item == "" || m.Item == id(c.item)) {
					mine = m
				}
			}
			e := a.write(t, at(5), "edit", mine)
			g.decide(e)
			g.decide(b.write(t, at(6), "edit", mine, note(boat, "n2", "harmless"))) // a conflict, or the same entry
			o := g.decide(a.write(t, at(7), record.ActionRedact, redactMutation(boat, c.field, c.item)))
			if o.Result != record.Applied || o.Redacts == nil || o.Redacts.Field != c.field {
				t.Fatalf("%s, %+v, %+v", o.Result, o.Reason, o.Redacts)
			}
			assertPasswordErased(t, g, boat, o)
			if !o.Redacts.Affects(e) || o.Redacts.Affects(a.write(t, at(8), "edit", set(boat, "name", "x"))) {
				t.Error("it does not name what held it, or names what did not")
			}
			rows, touched := o.Redacts.EraseFromHistory(g.history[boat], func(record.EditID) bool { return true })
			if raw := record.EncodeChanges(rows); !touched || bytes.Contains(raw, []byte("hunter2")) {
				t.Errorf("the history says it: %s", raw)
			}
			last := rows[len(rows)-1]
			if last.Action != record.ActionRedact || last.To.AsText() != "A password was pasted." {
				t.Errorf("the history ends with %+v", last)
			}
			if s := g.states[boat]; len(s.Fields["notes"].Items) == 0 || s.Fields["name"].Values[0].Edit != first.ID {
				t.Errorf("other things are gone: %+v", s)
			}
		})
	}
}

func TestRedactionOfNothing(t *testing.T) {
	g, boat, _, a, _ := setUpBoatAndTwoLaptops(t)
	for name, m := range map[string][]record.Mutation{
		"no field":        {redactMutation(boat, "", "")},
		"an empty field":  {redactMutation(boat, "reason", "")},
		"a state":         {redactMutation(boat, "state", "")},
		"a missing entry": {redactMutation(boat, "notes", "n9")},
		"a whole list":    {redactMutation(boat, "notes", "")},
		"a state's past":  {redactSparingMutation(boat, "state", "")},
		"a list's past":   {redactSparingMutation(boat, "notes", "")},
		"two at once":     {redactMutation(boat, "name", ""), redactMutation(boat, "name", "")},
	} {
		if o := g.decide(a.write(t, at(9), record.ActionRedact, m...)); o.Result != record.Parked ||
			o.Reason.Code != record.ReasonNothing || o.Redacts != nil {
			t.Errorf("%s: %s, %+v", name, o.Result, o.Reason)
		}
	}
	if o := g.decide(a.write(t, at(9), record.ActionRedact, set(boat, "name", "x"))); o.Result != record.Parked {
		t.Errorf("an edit that only calls itself so: %s", o.Result)
	}
	if o := g.decide(a.write(t, at(9), "edit", redactMutation(boat, "name", ""))); o.Result != record.Parked {
		t.Errorf("one under another name: %s", o.Result)
	}
}

func TestRedactionsKeepTheirPlaceInTheChain(t *testing.T) {
	g, boat, _, a, _ := setUpBoatAndTwoLaptops(t)
	o := g.decide(a.write(t, at(9), record.ActionRedact, redactMutation(boat, "name", "")))
	o.Redacts.Blobs = []record.Hash{{1}, {2}}
	o.Redacts.Commits = []record.RedactedCommit{
		{Number: 1, After: record.Hash{9}}, {Number: 7, Before: record.Hash{8}, After: record.Hash{9}},
	}
	raw, err := record.Encode(o)
	if err != nil {
		t.Fatal(err)
	}
	var got record.Outcome
	if err := record.Decode(raw, &got); err != nil || len(got.Redacts.Commits) != 2 || got.Redacts.Commits[1] != o.Redacts.Commits[1] ||
		len(got.Redacts.Blobs) != 2 {
		t.Errorf("%+v, %v", got.Redacts, err)
	}
}

func redactSparingMutation(boat record.ID, field, item string) record.Mutation {
	m := redactMutation(boat, field, item)
	m.Op = record.OpRedactSparing
	return m
}

func TestRedactionErasesAWholeSet(t *testing.T) {
	g, boat, _, a, b := setUpBoatAndTwoLaptops(t)
	tag := func(text string) record.Mutation {
		return record.Mutation{Op: record.OpAdd, Record: boat, Field: "tags", Value: record.Text(text)}
	}
	added := a.write(t, at(5), "edit", tag(password), tag("red"))
	g.decide(added)
	o := g.decide(a.write(t, at(7), record.ActionRedact, redactMutation(boat, "tags", "")))
	assertPasswordErased(t, g, boat, o)
	g.decide(b.write(t, at(6), "edit", record.Mutation{
		Op: record.OpRemove, Record: boat, Field: "tags", Value: record.Text(password), Seen: []record.EditID{added.ID},
	}))
	g.decide(b.write(t, at(8), "edit", tag("green")))
	assertPasswordErased(t, g, boat, o)
	if tags := g.states[boat].Texts("tags"); !slices.Equal(tags, []string{"green"}) || !o.Redacts.Affects(added) {
		t.Errorf("the tags are %v", tags)
	}
}

func TestErasedUniqueValueGoesToTheNextRecord(t *testing.T) {
	g, boat, _, a, _ := setUpBoatAndTwoLaptops(t)
	twin := id("twin")
	g.decide(a.write(t, at(5), "edit", set(boat, "mark", password)))
	g.decide(a.write(
		t, at(6), "create", record.Mutation{Op: record.OpCreate, Record: twin, Kind: g.states[boat].Kind}, set(twin, "mark", password),
	))
	first := g.decide(a.write(t, at(7), record.ActionRedact, redactMutation(boat, "mark", "")))
	if len(g.states[boat].Shown("mark")) > 0 || g.states[twin].Fields["mark"].Values[0].Duplicate != (record.ID{}) {
		t.Fatalf("%+v and %+v", g.states[boat], g.states[twin])
	}
	second := g.decide(a.write(t, at(8), record.ActionRedact, redactMutation(twin, "mark", "")))
	assertPasswordErased(t, g, twin, second)
	if g.states[twin].Fields["mark"].Values[0].Duplicate != (record.ID{}) {
		t.Error("two that were removed are each other's duplicates")
	}
	inherited := slices.DeleteFunc(slices.Clone(g.history[twin]), func(row record.Change) bool { return row.Edit != first.Edit })
	if _, found := second.Redacts.EraseFromHistory(inherited, nil); !found {
		t.Error("the outcome that handed the value on repeats it, and is not found")
	}
}

func TestSparingRedactionKeepsCurrentValueAndFile(t *testing.T) {
	g, boat, _, a, _ := setUpBoatAndTwoLaptops(t)
	wrong := a.write(t, at(5), "edit", set(boat, "colour", password))
	g.decide(wrong)
	g.decide(a.write(t, at(6), "edit", set(boat, "colour", "blue", wrong.ID)))
	o := g.decide(a.write(t, at(7), record.ActionRedact, redactSparingMutation(boat, "colour", "")))
	rows, _ := o.Redacts.EraseFromHistory(g.history[boat], nil)
	if g.states[boat].Text("colour") != "blue" || len(o.Writes) > 0 || !o.Redacts.Affects(wrong) ||
		bytes.Contains(record.EncodeChanges(rows), []byte("hunter2")) {
		t.Errorf("%+v, %+v", g.states[boat], o)
	}
	file := note(boat, "n1", "")
	file.Value = record.Named(map[string]record.Value{"name": record.Text(password), record.EntryBlob: record.Bytes(make([]byte, 32))})
	g.decide(a.write(t, at(8), "edit", file))
	o = g.decide(a.write(t, at(9), record.ActionRedact, redactSparingMutation(boat, "notes", "n1")))
	assertPasswordErased(t, g, boat, o)
	if len(o.Redacts.Blobs) > 0 {
		t.Error("the file goes")
	}
}
