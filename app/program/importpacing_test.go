package program

import (
	"bytes"
	"context"
	"fmt"
	"slices"
	"testing"

	"holdfast/backend/core/clock"
	"holdfast/backend/core/limit"
	"holdfast/backend/core/testtier"
	"holdfast/backend/core/waittest"
	"holdfast/backend/engine/record"
	"holdfast/backend/exchange"
	"holdfast/backend/itsm"
	"holdfast/backend/itsm/ticket/tickettest"
	"holdfast/backend/scheduler"
)

// exportable are records to export that no store holds.
type exportable []*record.State

// EachView is exchange.Walker's.
func (e exportable) EachView(_ context.Context, yield func(*record.State) error) error {
	for _, state := range e {
		if err := yield(state); err != nil {
			return err
		}
	}
	return nil
}

func (exportable) History(context.Context, record.ID) ([]record.Change, error) { return nil, nil }

// ticketsAsJSONLines returns a number of realistic tickets as a JSON Lines file.
func ticketsAsJSONLines(b testing.TB, count int) []byte {
	b.Helper()
	author := record.ID{1}
	tickets := make(exportable, 0, count)
	for n, draft := range tickettest.Drafts(0, count, record.SiteSpace("LYO"), author) {
		edit := &record.Edit{Header: record.Header{
			ID: record.EditID{
				Incarnation: record.Incarnation{Number: 1},
				Sequence:    uint64(n + 1),
			}, Author: author, Space: draft.Space, Time: clock.Stamp(n + 1),
		}}
		edit.Mutations = draft.Mutations
		id := draft.Mutations[0].Record
		tickets = append(tickets, record.Fold(id, nil, []*record.Edit{edit}))
	}
	var file bytes.Buffer
	if err := exchange.Write(b.Context(), tickets, itsm.Kinds(), "EUR", &file); err != nil {
		b.Fatal(err)
	}
	return file.Bytes()
}

// A user's edits during an import are committed between its tickets, not after them all, and few imported tickets are uncommitted at a
// time.
//
//holdfast:exhaustive
func TestAPersonWorksWhileAnImportRuns(t *testing.T) {
	testtier.Slow(t)
	const count, onTheWay = 6_000, scheduler.MaxUncommitted + 3*limit.BatchEdits
	p := foundSite(t, t.TempDir())
	defer closeProgram(t, p)
	imports, running := p.Imports(), startTicketImport(t, p, count)
	made, last := 0, 0
	for goesOn := true; goesOn; {
		id := createTentativeTicket(t, p)
		waittest.For(t, "the person's ticket to be committed", func() (any, bool) {
			if waiting := p.site.store.PendingCount(); waiting > onTheWay {
				t.Fatalf("%d changes wait to be agreed", waiting)
			}
			committed, err := p.site.store.Committed(id)
			return fmt.Sprint(p.site.store.PendingCount(), " tentative edits"), err == nil && committed != nil
		})
		x, err := imports.Import(running)
		if err != nil {
			t.Fatal(err)
		}
		if goesOn = x.State == "running"; goesOn {
			made++
		}
		if x.Done < last || x.Done > count {
			t.Errorf("%d tickets are said to be done after %d", x.Done, last)
		}
		last = x.Done
	}
	if result := waitForImportState(t, imports, running, "done").Result; result.Create["incident"] != count || made < 3 {
		t.Errorf("%d tickets were imported, and %d of a person agreed meanwhile", result.Create["incident"], made)
	}
}

// The lists take a person's tickets out of turn, and must still end up with every imported one.
func TestTheListsShowEverySaveDuringAnImport(t *testing.T) {
	const count = 600
	p := foundSite(t, t.TempDir())
	defer closeProgram(t, p)
	startTicketImport(t, p, count)
	made := 0
	for ; made == 0 || p.site.imports.IsRunning(); made++ {
		id := createTentativeTicket(t, p)
		p.AwaitLists(t.Context())
		if !slices.Contains(p.site.tables.For("incident").Matching(nil), id) {
			t.Fatalf("ticket %d is not listed after its save", made+1)
		}
	}
	waitCommitted(t, p)
	p.AwaitLists(t.Context())
	if listed := p.site.tables.For("incident").Len(); listed != count+made {
		t.Errorf("%d tickets are listed, want %d", listed, count+made)
	}
}

// startTicketImport starts importing generated tickets, and returns the id of the import.
func startTicketImport(t *testing.T, p *Program, count int) string {
	t.Helper()
	imports := p.Imports()
	running := prepareImport(t, imports, ticketsAsJSONLines(t, count))
	if err := imports.Run(t.Context(), running); err != nil {
		t.Fatal(err)
	}
	return running
}
