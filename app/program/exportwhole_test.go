package program

import (
	"bytes"
	"io"
	"strings"
	"testing"

	"holdfast/backend/desk"
	"holdfast/backend/engine/attachment"
	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
)

// What one site wrote is brought into another that was just begun by the same person: the files come along, and nobody is there twice.
func TestAnExportComesWhole(t *testing.T) {
	from := founded(t, t.TempDir())
	defer shutAt(t, from)
	content := strings.Repeat("It prints blank pages. ", 30_000) // three pieces
	blob, size, err := from.site.store.Blobs().Put(t.Context(), strings.NewReader(content))
	if err != nil {
		t.Fatal(err)
	}
	id, gone := reportOnly(t, from), reportOnly(t, from)
	file := attachment.File{Blob: blob, Name: "pages.txt", Size: size, Media: "text/plain"}
	person := from.site.actor().Person
	for _, intent := range []desk.Intent{
		{Record: id, Mutations: []record.Mutation{{Op: record.OpAppend, Field: attachment.Field, Item: record.ID{7}, Value: file.Value()}, {Op: record.OpSet, Field: trait.FieldAssignee, Value: record.Ref(person)}}},
		{Record: gone, Mutations: []record.Mutation{{Op: record.OpArchive}}},
		{Record: person, Mutations: []record.Mutation{{Op: record.OpSet, Field: identity.FieldEmail, Value: record.Text("ana@example.org")}}},
	} {
		if _, err := from.site.desk.Change(t.Context(), from.site.actor(), intent); err != nil {
			t.Fatal(err)
		}
	}
	var export bytes.Buffer
	if err := from.Services().Exchange.Export(t.Context(), &export, true); err != nil {
		t.Fatal(err)
	}

	into := founded(t, t.TempDir())
	defer shutAt(t, into)
	imports := into.Services().Exchange
	running := begun(t, imports, export.Bytes())
	if err := imports.Run(t.Context(), running); err != nil {
		t.Fatal(err)
	}
	if result := came(t, imports, running, "done").Result; result.Failed > 0 || result.Create["file"] != 1 ||
		result.Create[identity.Person]+result.Create[identity.Site] > 0 {
		t.Errorf("the import did %+v", result)
	}
	checkWhole(t, into, id, content)
	if state, err := into.site.store.View(gone); err != nil || state == nil || !state.Archived {
		t.Errorf("the archived ticket came as %v (%v)", state, err)
	}
	again := begun(t, imports, export.Bytes())
	if plan := came(t, imports, again, "planned").Plan; len(plan.Create) > 0 || plan.Change > 0 || plan.Failed > 0 {
		t.Errorf("brought in once more it would do %+v", plan)
	}
}

func checkWhole(t *testing.T, into *Program, id record.ID, content string) {
	t.Helper()
	state, err := into.site.store.View(id)
	if err != nil || state == nil {
		t.Fatalf("the ticket is not there: %v", err)
	}
	self := into.site.actor().Person
	if got := state.Shown(trait.FieldAssignee).AsRef(); got != self {
		t.Errorf("it is assigned to %v, want %v, who is the same Ana", got, self)
	}
	if ana, err := into.site.store.View(self); err != nil || ana.Shown(identity.FieldEmail).AsText() != "ana@example.org" {
		t.Errorf("her address did not come along (%v)", err)
	}
	files := attachment.Of(state)
	if len(files) != 1 {
		t.Fatalf("the ticket has %d files", len(files))
	}
	file, err := into.site.store.Blobs().Open(files[0].Blob)
	if err != nil {
		t.Fatal(err)
	}
	defer file.Close()
	if got, err := io.ReadAll(file); err != nil || string(got) != content {
		t.Errorf("the file has %d bytes, want %d (%v)", len(got), len(content), err)
	}
	if page := into.Services().Tables.For(identity.Person).Len(); page != 1 {
		t.Errorf("there are %d people", page)
	}
}
