package importtests_test

import (
	"os"
	"slices"
	"strings"
	"testing"

	"holdfast/app/apptest"
	"holdfast/backend/core/i18n"
	"holdfast/backend/engine/record"
	"holdfast/backend/itsm"
	"holdfast/backend/site"
)

func defaultColumnNames(t *testing.T, kind *record.Kind) (names []string) {
	t.Helper()
	columns, err := site.TableColumns("test", kind, nil, nil)
	if err != nil {
		t.Fatal(err)
	}
	for _, column := range columns {
		names = append(names, column.Name)
	}
	return names
}

func TestExportedColumnsKeepTheirPositions(t *testing.T) {
	text, err := os.ReadFile("testdata/export_columns.txt")
	if err != nil {
		t.Fatal(err)
	}
	for line := range strings.Lines(string(text)) {
		if strings.HasPrefix(line, "#") {
			continue
		}
		name, columns, _ := strings.Cut(line, ":")
		kind, known := itsm.Kinds().Kind(name)
		if !known {
			t.Fatalf("there is no kind %s", name)
		}
		got, want := defaultColumnNames(t, kind), strings.Fields(columns)
		if !slices.Equal(got[:min(len(got), len(want))], want) {
			t.Errorf("the columns of %s are\n%s\nand must begin with\n%s\nDeclare a new field as Appended.", name, got, want)
		}
	}
}

func TestCustomColumnsPrecedeTheTimes(t *testing.T) {
	cost := record.Definition{Name: "own_cost", Rule: record.RuleRegister, Type: record.TypeMoney}
	incident, _ := itsm.Kinds().With(map[string][]record.Definition{"incident": {cost}}).Kind("incident")
	apptest.AssertContainsVerbatim(
		t, strings.Join(defaultColumnNames(t, incident), " "), " paper_number own_cost createdAt changedAt restricted_to currency",
	)
}

// The screens show the labels that /kinds and /records give them, translated as terms.
func TestExportsUseTheLabelsOfTheScreen(t *testing.T) {
	p := apptest.New(t, apptest.WithSample())
	builtIn := map[string]map[string]string{
		"en": {"createdAt": "Created", "changedAt": "Updated", "kind": "Record type"},
		"de": {"createdAt": "Erstellt", "changedAt": "Geändert", "kind": "Datensatztyp"},
	}
	choices := 0
	for _, kind := range apptest.Get[site.KindList](t, p, "/kinds").Kinds {
		declared, _ := p.Desk().Kinds().Kind(kind.Name)
		names := defaultColumnNames(t, declared)
		for language, headings := range builtIn {
			locale := i18n.For(language)
			_, rows := p.ExportTable(t, "kind="+kind.Name+"&language="+language)
			for column, name := range names {
				want, shown := headings[name], []string{}
				if at := slices.IndexFunc(kind.Fields, func(f site.FieldMeta) bool { return f.Name == name }); at >= 0 {
					want = locale.Term(kind.Fields[at].Label)
					for _, choice := range kind.Fields[at].Choices {
						shown = append(shown, locale.Term(choice.Label))
					}
				}
				if rows[0][column] != want {
					t.Errorf("%s, %s: the column %s is headed %q, want %q", kind.Name, language, name, rows[0][column], want)
				}
				if field, _ := declared.Field(name); field.Type != record.TypeChoice || field.Open || len(shown) == 0 {
					continue
				}
				for _, row := range rows[1:] {
					for cell := range strings.SplitSeq(row[column], "; ") {
						if cell == "" {
							continue
						}
						if choices++; !slices.Contains(shown, cell) {
							t.Errorf("%s, %s: the column %s holds %q, but the screen offers %q", kind.Name, language, name, cell, shown)
						}
					}
				}
			}
		}
	}
	if choices < 500 {
		t.Errorf("only %d choices were compared", choices)
	}
}
