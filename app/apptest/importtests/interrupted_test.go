package importtests_test

import (
	"bytes"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"holdfast/app/apptest"
	"holdfast/backend/core/testtier"
	"holdfast/backend/core/waittest"
	"holdfast/backend/engine/record"
	"holdfast/backend/exchange/imports"
	"holdfast/backend/scheduler"
)

// killDuringImport returns a desktop that has started again after a kill between storing a batch and noting it. An offline import pauses
// just there once it is too far ahead. With losesCheckpoints, only what the journal has synced survives, as after a power cut.
func killDuringImport(t *testing.T, plan func(*apptest.App) imports.Import, losesCheckpoints bool) (*apptest.App, string) {
	t.Helper()
	leader, p, _ := apptest.NewOffice(t)
	leader.CommitEdit(t, p.Actor().Person.String(), apptest.Fields{"op": "add", "field": "roles", "value": "administrator"})
	p.CatchUpWith(t, leader)
	p.GoOffline(t)
	id := plan(p).ID
	if err := p.Imports().Run(t.Context(), id); err != nil {
		t.Fatal(err)
	}
	waittest.For(t, "the import to pause", func() (int, bool) { return 0, p.Store().PendingCount() > scheduler.MaxUncommitted })
	path := filepath.Join(p.Folder, "imports.jsonl")
	journal, err := os.ReadFile(path)
	if err != nil {
		t.Fatal(err)
	}
	if losesCheckpoints {
		journal, _, _ = bytes.Cut(bytes.TrimSpace(journal), []byte("\n"))
	}
	p.Stop(t)
	if err := os.WriteFile(path, journal, 0o600); err != nil {
		t.Fatal(err)
	}
	return p.OpenFolder(t, p.Folder), id
}

func countImported(t *testing.T, p *apptest.App, kind string) (count int) {
	t.Helper()
	definition, _ := p.Desk().Kinds().Kind(kind)
	err := p.Store().EachView(t.Context(), func(state *record.State) error {
		if state.Kind == kind && !state.Archived && strings.HasPrefix(state.Text(definition.Title), "Imported ") {
			count++
		}
		return nil
	})
	if err != nil {
		t.Fatal(err)
	}
	return count
}

//holdfast:exhaustive
func TestAKilledImportAndItsRepeatCanBeUndone(t *testing.T) {
	testtier.Slow(t)
	const size = scheduler.MaxUncommitted + 400
	pages, table := map[string]string{}, "Name,Asset tag\n"
	for n := range size {
		pages[fmt.Sprintf("%04d.md", n)] = fmt.Sprintf("# Imported %d\n\nRead [on](%04d.md).\n", n, (n+1)%size)
		table += fmt.Sprintf("Imported %d,A-%d\n", n, n)
	}
	planPages := func(p *apptest.App) imports.Import { return p.PlanDocuments(t, "article", pages) }
	for _, c := range []struct {
		name, kind       string
		plan             func(*apptest.App) imports.Import
		losesCheckpoints bool
	}{
		{"linked pages", "article", planPages, false},
		{"linked pages after a power cut", "article", planPages, true},
		{"table", "asset", func(p *apptest.App) imports.Import { return p.PlanFile(t, "assets.csv", table) }, true},
	} {
		t.Run(c.name, func(t *testing.T) {
			p, first := killDuringImport(t, c.plan, c.losesCheckpoints)
			stored, listed := countImported(t, p, c.kind), apptest.Get[imports.PastImports](t, p, "/imports").Imports[0]
			if listed.Ended || listed.Created != stored || stored == size {
				t.Fatalf("%d of %d records are stored, and the list has %+v", stored, size, listed)
			}
			order := []string{c.plan(p).ID, first}
			if err := p.Imports().Run(t.Context(), order[0]); err != nil {
				t.Fatal(err)
			}
			waittest.For(t, "the repeat to end", func() (int, bool) { return 0, !p.Imports().IsRunning() })
			if count := countImported(t, p, c.kind); count != size {
				t.Fatalf("the repeat leaves %d records, want %d", count, size)
			}
			if c.losesCheckpoints {
				order[0], order[1] = order[1], order[0]
			}
			for _, id := range order {
				apptest.Post[imports.ImportUndo](t, p, "/imports/"+id+"/undo", nil)
			}
			if count := countImported(t, p, c.kind); count != 0 {
				t.Errorf("%d records stay", count)
			}
		})
	}
}

func TestAnUndoArchivesOnlyTheLeftoversThatBelongWithIt(t *testing.T) {
	p := apptest.New(t)
	people := importSettled(t, p, "person", "Name,Email\nBo Chen,bo@example.org\nEva Roth,eva@example.org\n").ID
	laptop := importSettled(t, p, "asset", "Name,Asset tag,User\nPC1,A-1,bo@example.org\n").ID
	importSettled(t, p, "asset", "Name,Asset tag,User\nPC2,A-2,eva@example.org\n")
	expectUndo(t, p, people, "map[] 0 [Bo Chen Eva Roth]")
	p.Set(t, activeTitled(t, p, "PC2").ID.String(), "user", p.Actor().Person.String())
	p.Settle(t)
	expectUndo(t, p, laptop, "map[asset:1 person:1] 0 []")
	activeTitled(t, p, "Eva Roth")
}
