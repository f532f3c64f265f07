package apptest

import (
	"cmp"
	"maps"
	"slices"
	"testing"

	"holdfast/backend/core/waittest"
	"holdfast/backend/exchange/imports"
)

const importChunkBytes = 256 << 10

// ImportTable imports the CSV text table as records of a kind and waits until they are committed. An empty kind lets the import detect it.
// If the dry run finds nothing to create or change, the import is not run and the returned Result is nil.
func (a *App) ImportTable(t testing.TB, kind, table string, corrections imports.ImportCorrections) imports.Import {
	t.Helper()
	planned := a.ConfirmImport(t, a.planImport(t, imports.ImportRequest{Name: "table.csv", Kind: kind}, []byte(table), corrections))
	if len(planned.Plan.Create) == 0 && planned.Plan.Change == 0 {
		return planned
	}
	return a.RunImport(t, planned.ID)
}

// ImportDetected imports a table like [App.ImportTable], but lets Holdfast detect the kind and makes no corrections.
func (a *App) ImportDetected(t testing.TB, table string) imports.Import {
	t.Helper()
	return a.ImportTable(t, "", table, imports.ImportCorrections{})
}

// Import imports a file of any supported format, even if the dry run finds nothing to do, and waits until its records are committed. file
// is the content, not a path.
func (a *App) Import(t testing.TB, file string) imports.Import {
	t.Helper()
	return a.RunImport(t, a.ConfirmImport(t, a.PlanImport(t, file)).ID)
}

// PlanImport uploads a file of any supported format and returns the import after its dry run. file is the content, not a path.
func (a *App) PlanImport(t testing.TB, file string) imports.Import {
	t.Helper()
	return a.PlanFile(t, "tickets", file)
}

// PlanFile is [App.PlanImport] for a file whose name matters.
func (a *App) PlanFile(t testing.TB, name, file string) imports.Import {
	t.Helper()
	return a.planImport(t, imports.ImportRequest{Name: name}, []byte(file), imports.ImportCorrections{})
}

// PlanDocuments uploads files, given by path, and returns their import as a kind after its dry run.
func (a *App) PlanDocuments(t testing.TB, kind string, files map[string]string) imports.Import {
	t.Helper()
	request, upload := imports.ImportRequest{Name: "documents", Kind: kind}, ""
	for _, path := range slices.Sorted(maps.Keys(files)) {
		request.Files, upload = append(request.Files, imports.ImportFile{Path: path, Size: int64(len(files[path]))}), upload+files[path]
	}
	return a.planImport(t, request, []byte(upload), imports.ImportCorrections{})
}

// planImport uploads a file in chunks with format detection, and returns the import after a dry run with the corrections.
func (a *App) planImport(t testing.TB, request imports.ImportRequest, file []byte, corrections imports.ImportCorrections) imports.Import {
	t.Helper()
	importer := a.Imports()
	request.As, request.Size = imports.ImportAuto, int64(len(file))
	started, err := importer.Begin(t.Context(), request)
	if err != nil {
		t.Fatal(err)
	}
	for number, chunk := range slices.Collect(slices.Chunk(file, importChunkBytes)) {
		if err := importer.Chunk(t.Context(), started.ID, number, chunk); err != nil {
			t.Fatal(err)
		}
	}
	return a.ReplanImport(t, started.ID, corrections)
}

// ReplanImport makes a dry run of an uploaded import with the given corrections and returns the import after it.
func (a *App) ReplanImport(t testing.TB, id string, corrections imports.ImportCorrections) imports.Import {
	t.Helper()
	if err := a.Imports().Plan(t.Context(), id, "", corrections); err != nil {
		t.Fatal(err)
	}
	return a.waitForImport(t, id, "planned")
}

// ConfirmImport answers the open questions of a planned import with their suggestions, as a person who accepts the preview does.
func (a *App) ConfirmImport(t testing.TB, planned imports.Import) imports.Import {
	t.Helper()
	answers := map[string]string{}
	for _, question := range cmp.Or(planned.Table, &imports.ImportTable{}).Questions {
		if question.Suggested != "" {
			answers[question.Key()] = question.Suggested
		}
	}
	if len(answers) == 0 {
		return planned
	}
	return a.ReplanImport(t, planned.ID, imports.ImportCorrections{Answers: answers})
}

// RunImport runs a planned import and waits until its records are committed.
func (a *App) RunImport(t testing.TB, id string) imports.Import {
	t.Helper()
	if err := a.Imports().Run(t.Context(), id); err != nil {
		t.Fatal(err)
	}
	done := a.waitForImport(t, id, "done")
	a.WaitCommitted(t)
	return done
}

// waitForImport waits until an import reaches a state and returns it. It fails the test if the import fails or is cancelled.
func (a *App) waitForImport(t testing.TB, id, state string) imports.Import {
	t.Helper()
	return waittest.For(t, "the import to be "+state, func() (imports.Import, bool) {
		current, err := a.Imports().Import(id)
		if err != nil {
			t.Fatal(err)
		}
		if current.State == "failed" || current.State == "cancelled" {
			t.Fatal(current.State, current.Problem)
		}
		return current, current.State == state
	})
}
