package query_test

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"slices"
	"testing"

	"pgregory.net/rapid"

	"holdfast/backend/engine/query"
	"holdfast/backend/engine/record"
)

func tablesOf(store query.Store) *query.Tables {
	return query.NewTables(query.TablesConfig{
		Store: store, Kinds: kinds, Phase: phase,
		Provisional: func(*record.State) string { return "T-~1" }, Parked: func(record.ID) int { return 0 },
	})
}

func acceptAnyNote(string) bool { return true }

// dumpTables describes all rows with their facet keys, and all counts.
func dumpTables(t interface{ Fatal(...any) }, tables *query.Tables) string {
	table := tables.For("toy")
	var all []string
	for _, id := range table.Matching(nil) {
		row, _ := table.Row(id)
		line := fmt.Sprint(row.ID, row.Kind, row.Space, row.Provisional, row.Title, row.Created, row.Changed)
		for _, facet := range []string{"kind", "site", "status", "team", "tags", "phase"} {
			line += fmt.Sprint(table.Values(&row, facet))
		}
		all = append(all, line)
	}
	slices.Sort(all)
	page, err := table.List(query.Request{Order: "title", Limit: 200, Filters: map[string][]string{"phase": {"open"}}})
	if err != nil {
		t.Fatal(err)
	}
	titles := make([]string, 0, len(page.Rows))
	for _, row := range page.Rows {
		titles = append(titles, row.Title)
	}
	return fmt.Sprint(all, titles, page.Facets)
}

func saveSnapshot(t interface{ Fatal(...any) }, tables *query.Tables, key []byte) []byte {
	var file bytes.Buffer
	if err := tables.Save(&file, key, "a note"); err != nil {
		t.Fatal(err)
	}
	return file.Bytes()
}

func TestSnapshotRoundTrip(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		store := fakeStore{}
		for range rapid.IntRange(0, 400).Draw(t, "records") {
			x := drawToy(t, rapid.IntRange(0, 400).Draw(t, "record"))
			store[x.n] = x
		}
		tables := tablesOf(store)
		if _, err := tables.Load(context.Background()); err != nil {
			t.Fatal(err)
		}
		key := rapid.SampledFrom([][]byte{nil, bytes.Repeat([]byte{7}, 32)}).Draw(t, "key")
		restored, note := tablesOf(store), ""
		err := restored.Restore(bytes.NewReader(saveSnapshot(t, tables, key)), key, func(n string) bool { note = n; return true })
		if err != nil || note != "a note" {
			t.Fatalf("note %q: %v", note, err)
		}
		if got, want := dumpTables(t, restored), dumpTables(t, tables); got != want {
			t.Fatalf("restored\n%s\nwant\n%s", got, want)
		}
	})
}

func TestDamagedOrMismatchedSnapshotIsRejected(t *testing.T) {
	store := fakeStore{}
	for n := range 300 {
		store[n] = toy{n: n, title: "A secret title", status: "new", team: "red", tags: []string{"vip"}}
	}
	tables := tablesOf(store)
	if _, err := tables.Load(t.Context()); err != nil {
		t.Fatal(err)
	}
	for name, key := range map[string][]byte{"plain": nil, "encrypted": bytes.Repeat([]byte{7}, 32)} {
		whole := saveSnapshot(t, tables, key)
		if key != nil && bytes.Contains(whole, []byte("secret")) {
			t.Error("an encrypted file shows a title")
		}
		files := map[string][]byte{"empty": nil, "longer": append(bytes.Clone(whole), 0)}
		for at := 0; at < len(whole); at += 1 + len(whole)/300 {
			files[fmt.Sprint("cut at ", at)] = whole[:at]
			changed := bytes.Clone(whole)
			changed[at] ^= 1
			files[fmt.Sprint("changed at ", at)] = changed
		}
		for what, file := range files {
			into := tablesOf(store)
			if err := into.Restore(bytes.NewReader(file), key, acceptAnyNote); err == nil || into.Len() != 0 {
				t.Errorf("%s, %s: %d rows are there: %v", name, what, into.Len(), err)
			}
		}
		other := bytes.Repeat([]byte{8}, 32)
		if err := tablesOf(store).Restore(bytes.NewReader(whole), other, acceptAnyNote); err == nil {
			t.Errorf("%s: a file opens with another key", name)
		}
		into := tablesOf(store)
		if err := into.Restore(bytes.NewReader(whole), key, func(string) bool { return false }); !errors.Is(
			err, query.ErrSnapshotMismatch,
		) || into.Len() != 0 {
			t.Errorf("%s: a file whose note is not good gives %d rows: %v", name, into.Len(), err)
		}
	}
}

// FuzzRestore restores snapshots with valid checksums and arbitrary content.
func FuzzRestore(f *testing.F) {
	store := fakeStore{1: {n: 1, title: "one", status: "new", team: "red", tags: []string{"vip", "vpn"}}, 2: {n: 2, title: "two"}}
	tables := tablesOf(store)
	if _, err := tables.Load(context.Background()); err != nil {
		f.Fatal(err)
	}
	f.Add(query.UnsealSnapshot(saveSnapshot(f, tables, nil)))
	f.Add([]byte{})
	f.Fuzz(func(t *testing.T, content []byte) {
		into := tablesOf(store)
		if err := into.Restore(bytes.NewReader(query.SealSnapshot(content)), nil, acceptAnyNote); err != nil {
			if into.Len() != 0 {
				t.Errorf("%d rows stay after an error", into.Len())
			}
			return
		}
		dumpTables(t, into)
	})
}

func TestSnapshotOmitsUnusedFacetKeys(t *testing.T) {
	store := fakeStore{1: toy{n: 1, status: "new", tags: []string{"vip", "her-login"}}}
	tables := tablesOf(store)
	if _, err := tables.Load(t.Context()); err != nil {
		t.Fatal(err)
	}
	tables.For("toy").Put(toy{n: 1, status: "new", tags: []string{"vip"}}.source())
	file, restored := saveSnapshot(t, tables, nil), tablesOf(store)
	if err := restored.Restore(bytes.NewReader(file), nil, acceptAnyNote); err != nil || dumpTables(t, restored) != dumpTables(t, tables) {
		t.Fatal(err, dumpTables(t, restored))
	}
	if !bytes.Contains(file, []byte("vip")) || bytes.Contains(file, []byte("her-login")) {
		t.Errorf("%q", file)
	}
	if keys := restored.For("toy").Keys("tags"); !slices.Equal(keys, []string{"vip"}) {
		t.Errorf("%q", keys)
	}
}
