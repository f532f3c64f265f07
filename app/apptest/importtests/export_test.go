package importtests_test

import (
	"bytes"
	"io"
	"strings"
	"testing"

	"holdfast/app/apptest"
	"holdfast/backend/core/testtier"
	"holdfast/backend/desk"
	"holdfast/backend/engine/attachment"
	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/exchange"
	"holdfast/backend/site"
)

// A full export carries every kind into another site, including links, custom fields and saved views.
func TestFullExportKeepsLinksCustomFieldsAndViews(t *testing.T) {
	from := apptest.New(t, apptest.WithSample())
	if _, err := from.Parts().Config.Edit(t.Context(), "fields/problem.yaml", problemFields, ""); err != nil {
		t.Fatal(err)
	}
	from.Publish(t)
	problem := apptest.Post[site.RecordView](
		t, from, "/records/problem", apptest.CreateBody("title", "Noise in the lab", "own_lab", "north"),
	)
	view := apptest.Post[site.RecordView](t, from, "/records/view", apptest.CreateBody("title", "Labs", "for", "site", "kinds", "problem"))
	from.WaitCommitted(t)
	var export bytes.Buffer
	if err := from.Imports().Export(t.Context(), &export, true); err != nil {
		t.Fatal(err)
	}

	into := apptest.New(t)
	if result := into.Import(t, export.String()).Result; result.Failed > 0 {
		t.Errorf("the import refused %+v", result.Errors)
	}
	linked := 0
	err := from.Store().EachView(t.Context(), func(before *record.State) error {
		links := record.LinksOf(before)
		if linked += len(links); len(links) == 0 && before.ID.String() != problem.ID && before.ID.String() != view.ID {
			return nil
		}
		after, err := into.Store().View(before.ID)
		if err != nil || after == nil {
			t.Errorf("%s is missing (%v)", before.Shown("title").AsText(), err)
			return nil
		}
		if len(record.LinksOf(after)) != len(links) {
			t.Errorf("%s has %d links, want %d", before.Shown("title").AsText(), len(record.LinksOf(after)), len(links))
		}
		for name, field := range before.Fields {
			if name != record.FieldNumber && len(field.Values) > 0 && len(after.Fields[name].Values) == 0 {
				t.Errorf("%s lost its %s", before.Shown("title").AsText(), name)
			}
		}
		return nil
	})
	if err != nil || linked == 0 {
		t.Errorf("%d links were there to compare (%v)", linked, err)
	}
}

// Importing any list that Holdfast exported detects its kind and finds nothing to change.
func TestEveryListThatHoldfastWroteReimportsUnchanged(t *testing.T) {
	testtier.Slow(t)
	p := apptest.New(t, apptest.WithSample())
	apptest.Post[site.RecordView](t, p, "/records/location", apptest.CreateBody("title", "Building 4"))
	apptest.Post[site.RecordView](t, p, "/records/category", apptest.CreateBody("title", "Coffee"))
	p.Create(t, "retention_rule", apptest.Fields{"title": "Old incidents", "retained_list": "incident", "retained_months": 120})
	p.WaitCommitted(t)
	listed := 0
	for _, kind := range p.Desk().Kinds() {
		if !exchange.IsImportable(&kind) {
			continue
		}
		forms := []string{"", "&format=xlsx", "&language=de"}
		if kind.Prefix == "" {
			forms = append(forms, "&columns="+kind.Title+"&columns=changedAt&headings=Name&headings=Ge%C3%A4ndert&format=xlsx")
		}
		for _, as := range forms {
			table, rows := p.ExportTable(t, "kind="+kind.Name+as)
			if len(rows) == 1 {
				continue // the sample organisation has none
			}
			listed++
			known := p.ImportDetected(t, table)
			if known.Table.Kind != kind.Name || len(known.Plan.Create) > 0 || known.Plan.Change > 0 || known.Plan.Failed > 0 {
				t.Errorf("a list of %s%s is taken for %s: %+v", kind.Name, as, known.Table.Kind, known.Plan)
			}
		}
	}
	if listed < 30 {
		t.Errorf("only %d lists were there", listed)
	}
}

// Importing a full export into a new site that the same person founded brings the attachments along and does not duplicate that person.
func TestFullExportKeepsAttachmentsAndMatchesPeople(t *testing.T) {
	from := apptest.New(t)
	content := strings.Repeat("It prints blank pages. ", 30_000) // three chunks
	blob, size, err := from.Store().Blobs().Put(t.Context(), strings.NewReader(content))
	if err != nil {
		t.Fatal(err)
	}
	id, gone := from.ReportIncident(t), from.ReportIncident(t)
	file := attachment.File{Blob: blob, Name: "pages.txt", Size: size, Media: "text/plain"}
	person := from.Actor().Person
	for _, intent := range []desk.Intent{
		{
			Record: id,
			Mutations: []record.Mutation{
				{Op: record.OpAppend, Field: attachment.Field, Item: record.ID{7}, Value: file.Value()},
				{Op: record.OpSet, Field: trait.FieldAssignee, Value: record.Ref(person)},
			},
		},
		{Record: gone, Mutations: []record.Mutation{{Op: record.OpArchive}}},
		{
			Record:    person,
			Mutations: []record.Mutation{{Op: record.OpSet, Field: identity.FieldEmail, Value: record.Text("ana@example.org")}},
		},
	} {
		if _, err := from.Desk().Edit(t.Context(), from.Actor(), intent); err != nil {
			t.Fatal(err)
		}
	}
	var export bytes.Buffer
	if err := from.Imports().Export(t.Context(), &export, true); err != nil {
		t.Fatal(err)
	}

	into := apptest.New(t, apptest.Joinable()) // not a clone, whose Ana would have the same id
	if result := into.Import(t, export.String()).Result; result.Failed > 0 || result.Create["file"] != 1 ||
		result.Create[identity.Person]+result.Create[identity.Site] > 0 {
		t.Errorf("the import did %+v", result)
	}
	assertTicketImported(t, into, id, content)
	if state, err := into.Store().View(gone); err != nil || state == nil || !state.Archived {
		t.Errorf("the archived ticket came as %v (%v)", state, err)
	}
	if plan := into.PlanImport(t, export.String()).Plan; len(plan.Create) > 0 || plan.Change > 0 || plan.Failed > 0 {
		t.Errorf("brought in once more it would do %+v", plan)
	}
}

func assertTicketImported(t *testing.T, into *apptest.App, id record.ID, content string) {
	t.Helper()
	state, err := into.Store().View(id)
	if err != nil || state == nil {
		t.Fatalf("the ticket is not there: %v", err)
	}
	self := into.Actor().Person
	if got := state.Shown(trait.FieldAssignee).AsRef(); got != self {
		t.Errorf("it is assigned to %v, want %v, who is the same Ana", got, self)
	}
	if ana, err := into.Store().View(self); err != nil || ana.Shown(identity.FieldEmail).AsText() != "ana@example.org" {
		t.Errorf("her address did not come along (%v)", err)
	}
	files := attachment.Of(state)
	if len(files) != 1 {
		t.Fatalf("the ticket has %d files", len(files))
	}
	file, err := into.Store().Blobs().Open(files[0].Blob)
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
