package program

import (
	"errors"
	"fmt"
	"io/fs"
	"math/rand/v2"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/google/uuid"

	"holdfast/backend/core/fault"
	"holdfast/backend/core/limit"
	"holdfast/backend/core/testtier"
	"holdfast/backend/core/waittest"
	"holdfast/backend/desk"
	"holdfast/backend/engine/query"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/itsm/catalog"
	"holdfast/backend/itsm/ticket"
)

// listContents returns everything that the lists show of every kind: the rows in order, with the keys of each facet.
func listContents(t failing, tables *query.Tables, kinds record.Catalogue) []string {
	t.Helper()
	var all []string
	for _, kind := range kinds {
		table := tables.For(kind.Name)
		for offset := 0; ; offset += limit.PageRowsMax {
			page, err := table.List(query.Request{Order: query.OrderTitle, Offset: offset, Limit: limit.PageRowsMax})
			if err != nil {
				t.Fatal(err)
			}
			for i := range page.Rows {
				row := &page.Rows[i]
				line := fmt.Sprint(
					row.ID,
					row.Kind,
					row.Space,
					row.Number,
					row.Provisional,
					row.Title,
					row.Created,
					row.Changed,
					row.Due,
					row.Pending,
					row.Conflicts,
					row.Parked,
				)
				for _, facet := range []string{
					query.FacetKind, query.FacetSite, query.FacetPhase, query.FacetMark, "status", "priority", "assignee", "service",
					"tags",
				} {
					line += fmt.Sprint(";", table.Values(row, facet))
				}
				all = append(all, line)
			}
			if len(page.Rows) == 0 {
				all = append(all, fmt.Sprint(kind.Name, page.Facets))
				break
			}
		}
	}
	slices.Sort(all) // rows of one title may stand either way
	return all
}

type failing interface {
	Helper()
	Fatal(...any)
}

// copyAsAfterKill returns a copy of the data folder as a kill would leave it. If the database compacts during the copy, the copy is
// inconsistent and is made again.
func copyAsAfterKill(t failing, from, to string) string {
	t.Helper()
	for {
		before, err := copyLiveFolder(from, to)
		after, listing := tablesIn(from)
		switch {
		case err == nil && listing == nil && slices.Equal(before, after):
			return to
		case err != nil && !errors.Is(err, fs.ErrNotExist):
			t.Fatal(err)
		}
		if err := os.RemoveAll(to); err != nil {
			t.Fatal(err)
		}
	}
}

// tablesIn names the database's tables.
func tablesIn(folder string) ([]string, error) {
	return filepath.Glob(filepath.Join(folder, "store", "db", "*", "*.sst"))
}

// copyLiveFolder copies a data folder and returns the tables that the database had before.
func copyLiveFolder(from, to string) (tables []string, err error) {
	if tables, err = tablesIn(from); err != nil {
		return nil, err
	}
	return tables, filepath.WalkDir(from, func(path string, entry fs.DirEntry, err error) error {
		inside, _ := filepath.Rel(from, path)
		switch {
		case err != nil:
			return err
		case entry.IsDir():
			return os.MkdirAll(filepath.Join(to, inside), 0o700)
		case !entry.Type().IsRegular():
			return nil
		}
		raw, err := os.ReadFile(path)
		if err != nil {
			return err
		}
		return os.WriteFile(filepath.Join(to, inside), raw, 0o600)
	})
}

// rebuiltListContents returns what the lists show when they are rebuilt from all records.
func rebuiltListContents(t *testing.T, p *Program) []string {
	t.Helper()
	anew := query.NewTables(query.TablesConfig{
		Store: p.site.store, Kinds: p.site.desk.Kinds(), Groups: [][]string{{ticket.Incident, ticket.Request}}, Phase: p.site.desk.PhaseOf,
		Provisional: p.site.provisionalNumber, Parked: p.site.feed.ParkedEdits, Due: p.site.desk.Due,
	})
	if _, err := anew.Load(t.Context()); err != nil {
		t.Fatal(err)
	}
	return listContents(t, anew, p.site.kinds)
}

// saveSnapshot writes the list snapshot, however little has changed.
func saveSnapshot(t *testing.T, p *Program) {
	t.Helper()
	waitForFeed(t, p)
	waittest.True(t, "a list snapshot to be saved", p.site.feed.SaveSnapshot)
}

// A desktop is closed or killed repeatedly while it and its site work, online or offline. After each start, the lists from the snapshot
// and later changes must equal rebuilt lists.
func TestListsFromTheDiskAreThoseMadeAnew(t *testing.T) {
	testtier.Slow(t)
	p := foundSite(t, t.TempDir())
	defer func() { closeProgram(t, p) }()
	service, err := p.site.desk.Create(t.Context(), p.site.actor(), desk.Creation{Kind: catalog.Service, Fields: map[string]record.Value{
		catalog.FieldTitle: record.Text("E-mail"), catalog.FieldSLA: record.Text("standard"),
	}})
	if err != nil {
		t.Fatal(err)
	}
	waitCommitted(t, p)
	folder := t.TempDir()
	other := joinDesktop(t, p, folder)
	defer func() { closeProgram(t, other) }()
	waitCaughtUp(t, other, p)
	draw := rand.New(rand.NewPCG(1, 2))
	tickets := []record.ID{createTicket(t, p)}
	for round := range 12 {
		if draw.IntN(2) == 0 {
			if err := other.site.cluster.Pause(); err != nil {
				t.Fatal(err)
			}
		}
		for range 1 + draw.IntN(12) {
			at := []*Program{p, other}[draw.IntN(2)]
			tickets = editSomething(t, at, draw, tickets, service.ID)
			if draw.IntN(8) == 0 {
				saveSnapshot(t, other)
			}
		}
		killed := copyAsAfterKill(t, folder, t.TempDir())
		closeProgram(t, other)
		if draw.IntN(2) == 0 {
			folder = killed
		}
		other = openAt(t, folder)
		if round > 3 && other.site.feed.UnsavedRows() >= other.site.tables.Len() {
			t.Errorf("round %d: all records were read", round)
		}
		checkListsEqualRebuilt(t, other)
		if err := other.site.cluster.Resume(); err != nil {
			t.Fatal(err)
		}
	}
}

// TestRestoredListsFollowServiceAndConfiguration changes a ticket's service and the configuration, which both affect its due time,
// after the snapshot was written, and then kills the program.
func TestRestoredListsFollowServiceAndConfiguration(t *testing.T) {
	folder := t.TempDir()
	p := foundSite(t, folder)
	service, err := p.site.desk.Create(t.Context(), p.site.actor(), desk.Creation{Kind: catalog.Service, Fields: map[string]record.Value{
		catalog.FieldTitle: record.Text("E-mail"), catalog.FieldSLA: record.Text("standard"),
	}})
	if err != nil {
		t.Fatal(err)
	}
	id := createTicket(t, p)
	editAndCommit(t, p, id, record.Mutation{Op: record.OpSet, Field: trait.FieldService, Value: record.Ref(service.ID)})
	makeUrgent(t, p, id)
	for _, step := range []struct {
		what    string
		change  func()
		restore bool
		due     time.Duration
	}{
		{"the service gets another level", func() {
			editAndCommit(t, p, service.ID, record.Mutation{Op: record.OpSet, Field: catalog.FieldSLA, Value: record.Text("critical")})
		}, true, 10 * time.Minute},
		{"the level gets other targets", func() {
			file, err := p.Services().Config.File(t.Context(), "sla/critical.yaml", "")
			if err != nil {
				t.Fatal(err)
			}
			if _, err := p.Parts().Config.Edit(
				t.Context(), "sla/critical.yaml", strings.Replace(file.Text, "first_response: 10 minutes", "first_response: 4 minutes", 1),
				file.Commit,
			); err != nil {
				t.Fatal(err)
			}
			publish(t, p)
			waitCommitted(t, p)
		}, false, 4 * time.Minute},
	} {
		saveSnapshot(t, p)
		step.change()
		killed := copyAsAfterKill(t, folder, t.TempDir())
		closeProgram(t, p)
		folder = killed
		p = openAt(t, folder)
		if restored := p.site.feed.UnsavedRows() < p.site.tables.Len(); restored != step.restore || dueIn(p, id) != step.due {
			t.Errorf(
				"%s: the lists came from the disk: %v, want %v; the ticket is due after %s, want %s",
				step.what,
				restored,
				step.restore,
				dueIn(p, id),
				step.due,
			)
		}
	}
	closeProgram(t, p)
}

// checkListsEqualRebuilt compares the lists with rebuilt ones. It retries if changes arrive in between.
func checkListsEqualRebuilt(t *testing.T, p *Program) {
	t.Helper()
	var got, want []string
	for range 20 {
		before := p.site.store.Revision()
		waitForFeed(t, p)
		got, want = listContents(t, p.site.tables, p.site.kinds), rebuiltListContents(t, p)
		if slices.Equal(got, want) {
			return
		}
		if p.site.store.Revision() == before {
			break
		}
	}
	for i := range min(len(got), len(want)) {
		if got[i] != want[i] {
			t.Fatalf("the lists show\n%s\nbut should\n%s", got[i], want[i])
		}
	}
	t.Fatalf("the lists have %d lines, want %d", len(got), len(want))
}

// editSomething makes an edit on a device and returns the tickets that exist.
func editSomething(t *testing.T, p *Program, draw *rand.Rand, tickets []record.ID, service record.ID) []record.ID {
	t.Helper()
	id := tickets[draw.IntN(len(tickets))]
	var mutation record.Mutation
	switch what := draw.IntN(10); {
	case what < 4:
		return append(tickets, createTentativeTicket(t, p))
	case what == 4: // it will be parked: a caller is missing
		refused := uuid.Must(uuid.NewV7())
		if _, err := p.site.store.Append(t.Context(), record.Draft{
			Space: record.SiteSpace("LYO"), Author: p.site.actor().Person,
			Mutations: []record.Mutation{
				{Op: record.OpCreate, Record: refused, Kind: ticket.Incident},
				{Op: record.OpSet, Record: refused, Field: trait.FieldTitle, Value: record.Text("Refused")},
			},
		}); err != nil {
			t.Fatal(err)
		}
		return tickets
	case what == 5:
		id, mutation = service,
			record.Mutation{Op: record.OpSet, Field: catalog.FieldSLA, Value: record.Text([]string{"standard", "critical"}[draw.IntN(2)])}
	case what == 6:
		mutation = record.Mutation{Op: record.OpSet, Field: trait.FieldService, Value: record.Ref(service)}
	case what == 7:
		mutation = record.Mutation{Op: record.OpSet, Field: trait.FieldImpact, Value: record.Text(fmt.Sprint(1 + draw.IntN(3)))}
	default:
		mutation = record.Mutation{Op: record.OpSet, Field: trait.FieldTitle, Value: record.Text(fmt.Sprint("Title ", draw.IntN(100)))}
	}
	_, err := p.site.desk.Edit(t.Context(), p.site.actor(), desk.Intent{Record: id, Mutations: []record.Mutation{mutation}})
	// a ticket that has not come yet; a technician changes no services
	if err != nil && !fault.Is(err, fault.NotFound) && !fault.Is(err, fault.Forbidden) {
		t.Fatal(err)
	}
	return tickets
}

// waitForFeed waits until the lists have reached the store's revision.
func waitForFeed(t *testing.T, p *Program) {
	t.Helper()
	waittest.For(t, "the lists to reach the store's revision", func() (any, bool) {
		revision := p.site.feed.Revision()
		return revision, revision >= p.site.store.Revision()
	})
}
