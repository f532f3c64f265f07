package bundle_test

import (
	"strings"
	"testing"

	"github.com/google/uuid"

	"holdfast/backend/engine/record"
	"holdfast/backend/engine/store"
	"holdfast/sync/bundle"
	"holdfast/sync/enrol"
)

// permissive lets everybody do everything.
type permissive struct{}

func (permissive) Permit(record.Reader, *record.Edit) *record.Reason { return nil }
func (permissive) Transition(record.Reader, *record.State, *record.Edit, *record.Mutation) *record.Reason {
	return nil
}
func (permissive) Consequences(record.Reader, *record.Edit, map[record.ID]*record.State) []record.Mutation {
	return nil
}

var notes = record.Catalogue{{Name: "note", Label: "Note", Title: "title", Fields: []record.Definition{
	{Name: "title", Label: "Title", Rule: record.RuleRegister, Type: record.TypeText},
}}}

// evaluate commits a space's tentative edits by the real record rules, so that texts can be erased.
func (d *device) evaluate(space record.Space) {
	t := d.world.t
	t.Helper()
	for len(d.store.Pending(space)) > 0 {
		edit, front := d.store.Pending(space)[0], d.store.Frontier(space)
		outcome, _, err := record.Evaluate(d.store, permissive{}, notes, edit, edit.Time)
		if err != nil || outcome.Result != record.Applied {
			t.Fatalf("%+v, %v", outcome, err)
		}
		if outcome.Redacts != nil {
			if err := d.store.PlanRedaction(t.Context(), space, outcome.Redacts); err != nil {
				t.Fatal(err)
			}
		}
		outcome.Commit = front.Commit + 1
		raw, err := record.Encode(outcome)
		if err != nil {
			t.Fatal(err)
		}
		entry := record.Entry{
			Format: record.FormatVersion, Space: space, Generation: max(front.Generation, 1), EvaluatedAt: front.Commit, Time: edit.Time,
			Before: front.Chain, Edits: []record.Sealed{edit.Sealed}, Outcomes: [][]byte{raw},
		}
		if applied, err := d.store.Apply(t.Context(), entry, store.RaftPosition{}); err != nil || !applied {
			t.Fatal(applied, err)
		}
	}
}

// eraseTitle creates a note and erases its title.
func (d *device) eraseTitle(space record.Space) {
	t := d.world.t
	t.Helper()
	id := uuid.Must(uuid.NewV7())
	for _, draft := range []record.Draft{
		{Space: space, Action: "note", Mutations: []record.Mutation{
			{Op: record.OpCreate, Record: id, Kind: "note"}, {Op: record.OpSet, Record: id, Field: "title", Value: record.Text("hunter2")},
		}},
		{Space: space, Action: record.ActionRedact, Mutations: []record.Mutation{
			{Op: record.OpRedact, Record: id, Field: "title", Value: record.Text("A password was pasted.")},
		}},
	} {
		if _, err := d.store.Append(t.Context(), draft); err != nil {
			t.Fatal(err)
		}
		d.evaluate(space)
	}
}

// An erased edit cannot be exported, and neither can the commits after it individually. Their files are still included.
func TestFilesAreExportedAfterErasure(t *testing.T) {
	for _, c := range []struct {
		name   string
		writer enrol.Role
		known  bool // the reader holds commits, and the edit that refers to the file
	}{
		{"a node writes to a new device", enrol.Node, false},
		{"a desktop writes to a new device", enrol.Desktop, false},
		{"a node writes to a device that lacks the file alone", enrol.Node, true},
		{"a desktop writes to a device that lacks the file alone", enrol.Desktop, true},
	} {
		t.Run(c.name, func(t *testing.T) {
			w := newWorld(t)
			a, b := w.add("Writer", c.writer, "LYO"), w.add("Ben", enrol.Desktop, "LYO")
			a.write(org, "Before")
			a.evaluate(org)
			if c.known {
				files, _ := a.export(bundle.ExportRequest{Commits: bundle.All})
				b.read(files...)
				files, _ = b.export(bundle.ExportRequest{})
				a.read(files...) // so that it knows the reader's frontier
			}
			hash, _, err := a.store.Blobs().Put(t.Context(), strings.NewReader("a picture"))
			if err != nil {
				t.Fatal(err)
			}
			a.write(org, "With a picture", hash)
			if c.known {
				files, _ := a.export(bundle.ExportRequest{})
				b.read(files...)
			}
			a.evaluate(org)
			a.eraseTitle(org)
			files, written := a.export(bundle.ExportRequest{For: b.id(), Files: true})
			got := b.read(files...)
			if written.Files != 1 || got.Files != 1 || !b.store.Blobs().Has(hash) {
				t.Errorf("written %+v, read %+v", written, got)
			}
		})
	}
}
