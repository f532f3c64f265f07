package program

import (
	"bytes"
	"net/http"
	"testing"

	"holdfast/app/api"
	"holdfast/backend/engine/record"
	"holdfast/backend/exchange"
)

// An export brings every kind whole into another site: what records are to each other, fields of one's own, and saved views. A field is there again with its
// definition.
func TestAnExportBringsEveryKindWhole(t *testing.T) {
	from := openAt(t, t.TempDir())
	defer shutAt(t, from)
	if _, err := from.Found(t.Context(), api.FirstSite{Name: "Lyon", Code: "LYO", Person: "Ana", Sample: true, BerlinCalendar: true}); err != nil {
		t.Fatal(err)
	}
	if _, err := from.Services().Config.Edit(t.Context(), "fields/problem.yaml", problemFields, ""); err != nil {
		t.Fatal(err)
	}
	publish(t, from)
	made := asked[api.RecordView](t, from, http.MethodPost, "/records/problem", fields("title", "Noise in the lab", "own_lab", "north"))
	view := asked[api.RecordView](t, from, http.MethodPost, "/records/view", fields("title", "Labs", "for", "site", "kinds", "problem"))
	until(t, from, func() bool { return from.site.store.PendingCount() == 0 })
	var export bytes.Buffer
	if err := from.Services().Exchange.Export(t.Context(), &export, true); err != nil {
		t.Fatal(err)
	}

	into := founded(t, t.TempDir())
	defer shutAt(t, into)
	running := begun(t, into.Services().Exchange, export.Bytes())
	if err := into.Services().Exchange.Run(t.Context(), running); err != nil {
		t.Fatal(err)
	}
	if result := came(t, into.Services().Exchange, running, "done").Result; result.Failed > 0 {
		t.Errorf("the import refused %+v", result.Errors)
	}
	until(t, into, func() bool { return into.site.store.PendingCount() == 0 })
	linked := 0
	err := from.site.store.EachView(t.Context(), func(before *record.State) error {
		links := record.LinksOf(before)
		if linked += len(links); len(links) == 0 && before.ID.String() != made.ID && before.ID.String() != view.ID {
			return nil
		}
		after, err := into.site.store.View(before.ID)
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

// Whatever list Holdfast wrote, an import knows what it lists and that all of it is here.
func TestAnyListThatHoldfastWroteIsKnownAgain(t *testing.T) {
	p := openAt(t, t.TempDir())
	defer shutAt(t, p)
	if _, err := p.Found(t.Context(), api.FirstSite{Name: "Lyon", Code: "LYO", Person: "Ana", Sample: true, BerlinCalendar: true}); err != nil {
		t.Fatal(err)
	}
	asked[api.RecordView](t, p, http.MethodPost, "/records/location", fields("title", "Building 4"))
	asked[api.RecordView](t, p, http.MethodPost, "/records/category", fields("title", "Coffee"))
	until(t, p, func() bool { return p.site.store.PendingCount() == 0 })
	listed := 0
	for _, kind := range p.site.desk.Kinds() {
		if !exchange.IsImported(&kind) {
			continue
		}
		forms := []string{"", "&format=xlsx"}
		if kind.Prefix == "" {
			forms = append(forms, "&columns="+kind.Title+"&columns=changedAt&headings=Name&headings=Ge%C3%A4ndert&format=xlsx")
		}
		for _, as := range forms {
			table, rows := tableOf(t, p, "kind="+kind.Name+as)
			if len(rows) == 1 {
				continue // the sample organisation has none
			}
			listed++
			known := brought(t, p, "", table, api.ImportCorrections{})
			if known.Table.Kind != kind.Name || len(known.Plan.Create) > 0 || known.Plan.Change > 0 || known.Plan.Failed > 0 {
				t.Errorf("a list of %s%s is taken for %s: %+v", kind.Name, as, known.Table.Kind, known.Plan)
			}
		}
	}
	if listed < 30 {
		t.Errorf("only %d lists were there", listed)
	}
}
