package program

import (
	"context"
	"fmt"
	"io/fs"
	"log/slog"
	"os"
	"path/filepath"
	"runtime"
	"slices"
	"testing"
	"time"
	"weak"

	"github.com/google/uuid"

	"holdfast/app/api"
	"holdfast/backend/core/limit"
	"holdfast/backend/core/porttest"
	"holdfast/backend/core/waittest"
	"holdfast/backend/desk"
	"holdfast/backend/engine/record"
	"holdfast/backend/exchange"
	"holdfast/backend/itsm/ticket/tickettest"
	"holdfast/backend/scheduler"
	"holdfast/backend/site"
	"holdfast/backend/site/operations"
)

// openWith is Open for tests. A program that is still running is closed before its folder is removed.
func openWith(b testing.TB, config Config) (*Program, error) {
	p, err := Open(b.Context(), config)
	if err == nil {
		running := weak.Make(p) // one that is closed must not count where memory is measured
		b.Cleanup(func() {
			if p := running.Value(); p != nil {
				_ = p.Close() // a test that cares how that ends has closed it itself
			}
		})
	}
	return p, err
}

// openAt opens a program on a folder that only this machine's loopback reaches.
func openAt(b testing.TB, folder string) *Program {
	b.Helper()
	p, err := openWith(b, Config{Data: folder, Version: "test", Listen: "127.0.0.1:0", Log: slog.New(slog.DiscardHandler)})
	if err != nil {
		b.Fatal(err)
	}
	return p
}

// closeProgram closes a program, and keeps its port for its next start.
func closeProgram(b testing.TB, p *Program) {
	b.Helper()
	defer porttest.Keep(b, p.Address())
	if err := p.Close(); err != nil {
		b.Error(err)
	}
}

func foundSite(b testing.TB, folder string) *Program {
	b.Helper()
	p := openAt(b, folder)
	if _, err := p.CreateSite(b.Context(), site.SiteOptions{
		Name: "Lyon office", Code: "LYO", Person: "Ana", BerlinCalendar: true,
	}); err != nil {
		b.Fatal(err)
	}
	return p
}

// joinDesktop enrols a new desktop at p.
func joinDesktop(b testing.TB, p *Program, folder string) *Program {
	b.Helper()
	return joinDesktopAs(b, p, folder, "Ben")
}

func joinDesktopAs(b testing.TB, p *Program, folder, person string) *Program {
	b.Helper()
	invite, err := p.Parts().Cluster.Invite(b.Context(), operations.InviteRequest{Role: "desktop", Hours: 1})
	if err != nil {
		b.Fatal(err)
	}
	other := openAt(b, folder)
	if _, err := other.Join(b.Context(), api.JoinOptions{Invite: invite.Text, Person: person}); err != nil {
		b.Fatal(err)
	}
	return other
}

// ticketDrafts makes tickets with about as many fields as real ones.
func ticketDrafts(b testing.TB, from, count int, author record.ID) []record.Draft {
	b.Helper()
	list := make([]record.Draft, 0, count)
	for n := from; n < from+count; n++ {
		id, err := uuid.NewV7()
		if err != nil {
			b.Fatal(err)
		}
		set := func(field, text string) record.Mutation {
			return record.Mutation{Op: record.OpSet, Record: id, Field: field, Value: record.Text(text)}
		}
		list = append(list, record.Draft{
			Space: record.SiteSpace("LYO"), Author: author, Action: exchange.Action,
			Mutations: []record.Mutation{
				{Op: record.OpCreate, Record: id, Kind: "incident"},
				set("title", fmt.Sprintf("Printer %d on floor %d prints blank pages", n, n%9)),
				{
					Op:     record.OpText,
					Record: id,
					Field:  "description",
					Value: record.Text(fmt.Sprintf(
						"Since this morning. Serial SN-%06d, address 10.%d.%d.%d.", n, n>>16&255, n>>8&255, n&255,
					)),
				},
				{
					Op: record.OpTransition, Record: id, Field: "status",
					Value: record.Text([]string{"new", "in_progress", "on_hold", "closed"}[n%4]),
				},
				set("impact", "2"), set("urgency", "2"), set("priority", "3"),
				set("category", []string{"hardware", "network", "mail"}[n%3]), set("channel", "phone"),
				set("location", fmt.Sprint("Building ", n%12)),
				{Op: record.OpAdd, Record: id, Field: "tags", Value: record.Text([]string{"vip", "printer", "floor"}[n%3])},
			},
		})
	}
	return list
}

// realisticTickets returns tickets with texts as long as people write them.
func realisticTickets(_ testing.TB, from, count int, author record.ID) []record.Draft {
	return tickettest.Drafts(from, count, record.SiteSpace("LYO"), author)
}

// fill stores count short tickets and waits until they are committed.
func fill(b testing.TB, p *Program, count int) {
	b.Helper()
	fillWith(b, p, 0, count, ticketDrafts)
}

// fillWith stores the tickets that a generator returns, starting at a number.
func fillWith(b testing.TB, p *Program, from, count int, made func(b testing.TB, from, count int, author record.ID) []record.Draft) {
	b.Helper()
	writer := &scheduler.PacedStore{Store: p.site.store, Ahead: scheduler.MaxUncommitted, Patience: time.Minute}
	for done := 0; done < count; done += limit.BatchEdits {
		if _, err := writer.Append(
			b.Context(), made(b, from+done, min(limit.BatchEdits, count-done), p.site.actor().Person)...,
		); err != nil {
			b.Fatal(err)
		}
	}
	waitCommitted(b, p)
}

// BenchmarkStart measures the time from the start until lists and search are usable, on a cached folder: see folderWithTickets.
func BenchmarkStart(b *testing.B) {
	for name, count := range map[string]int{"100k": 100_000, "1M": 1_000_000} {
		b.Run(name, func(b *testing.B) {
			folder := folderWithTickets(b, count)
			for b.Loop() {
				start := time.Now()
				p := openAt(b, folder)
				took := time.Since(start)
				if got := p.site.tables.For("incident").Len(); got != count {
					b.Fatalf("%d tickets are listed, want %d", got, count)
				}
				b.ReportMetric(float64(took.Milliseconds()), "ms")
				closeProgram(b, p)
			}
		})
	}
}

// folderWithTickets returns a data folder with count tickets.
func folderWithTickets(b *testing.B, count int) string {
	b.Helper()
	return cachedFolder(b, fmt.Sprint(count), func(folder string) *Program {
		p := foundSite(b, folder)
		fillWith(b, p, 0, count, realisticTickets)
		return p
	})
}

// cachedFolder returns a data folder that is built only once. A million tickets take minutes, so it is kept in the temporary directory
// for later runs; delete holdfast-figures there after changing what is stored.
func cachedFolder(b *testing.B, name string, build func(folder string) *Program) string {
	b.Helper()
	folder := filepath.Join(os.TempDir(), "holdfast-figures", name)
	if _, err := os.Stat(folder); err == nil {
		return folder
	}
	building := folder + ".building"
	if err := os.RemoveAll(building); err != nil { // an earlier run was stopped
		b.Fatal(err)
	}
	p := build(building)
	p.site.feed.FlushIndex(context.Background())
	closeProgram(b, p)
	if err := os.Rename(building, folder); err != nil {
		b.Fatal(err)
	}
	return folder
}

// BenchmarkMemory measures what the Go side of a program takes that has opened a folder with 100,000 tickets.
func BenchmarkMemory(b *testing.B) {
	folder := folderWithTickets(b, 100_000)
	for b.Loop() {
		p := openAt(b, folder)
		p.site.feed.FlushIndex(b.Context())
		runtime.GC()
		var memory runtime.MemStats
		runtime.ReadMemStats(&memory)
		b.ReportMetric(float64(memory.HeapAlloc+memory.StackInuse)/(1<<20), "MiB")
		closeProgram(b, p)
	}
}

func BenchmarkDisk(b *testing.B) {
	const count = 100_000
	for b.Loop() {
		folder := b.TempDir()
		p := foundSite(b, folder)
		fill(b, p, count)
		p.site.feed.FlushIndex(context.Background())
		closeProgram(b, p)
		var bytes int64
		err := filepath.WalkDir(folder, func(_ string, entry fs.DirEntry, err error) error {
			if err != nil || entry.IsDir() {
				return err
			}
			info, err := entry.Info()
			bytes += allocated(info)
			return err
		})
		if err != nil {
			b.Fatal(err)
		}
		b.ReportMetric(float64(bytes)/count/1024, "KiB")
	}
}

// BenchmarkIncrementalSync measures from the end of "Work offline" until 1,000 tickets that were changed meanwhile are here: changed
// one after the other, as people do, or in one step. Both desktops hold 100,000 tickets and have nothing else to do.
func BenchmarkIncrementalSync(b *testing.B) {
	const changed = 1000
	for name, together := range map[string]int{"singly": 1, "together": changed} {
		b.Run(name, func(b *testing.B) {
			p := foundSite(b, b.TempDir())
			defer closeProgram(b, p)
			fill(b, p, 100_000)
			other := joinDesktop(b, p, b.TempDir())
			defer closeProgram(b, other)
			waitCaughtUp(b, other, p)
			var took []time.Duration
			for b.Loop() {
				if err := other.site.cluster.Pause(); err != nil {
					b.Fatal(err)
				}
				retitle(b, p, changed, together)
				p.site.feed.FlushIndex(b.Context())
				other.site.feed.FlushIndex(b.Context())
				start := time.Now()
				if err := other.site.cluster.Resume(); err != nil {
					b.Fatal(err)
				}
				waitCaughtUp(b, other, p)
				took = append(took, time.Since(start))
			}
			b.ReportMetric(float64(slices.Min(took).Microseconds())/1000, "least-ms")
			b.ReportMetric(float64(slices.Sorted(slices.Values(took))[len(took)/2].Microseconds())/1000, "ms")
		})
	}
}

// waitCaughtUp waits until p holds every commit of other.
func waitCaughtUp(b testing.TB, p, other *Program) {
	b.Helper()
	for _, space := range []record.Space{record.Organisation, record.SiteSpace(p.site.actor().Site)} {
		want := other.site.store.Frontier(space).Commit
		waittest.For(b, fmt.Sprintf("commit %d of %s", want, space), func() (any, bool) {
			commit := p.site.store.Frontier(space).Commit
			return commit, commit >= want
		})
	}
}

// retitle changes the titles of count tickets in batches, each committed before the next.
func retitle(b testing.TB, p *Program, count, together int) {
	b.Helper()
	var list []record.Draft
	err := p.site.store.EachView(b.Context(), func(s *record.State) error {
		if len(list) == count || s.Kind != "incident" {
			return nil
		}
		seen := record.Mutation{Op: record.OpSet, Record: s.ID, Field: "title", Value: record.Text(s.Shown("title").AsText() + "!")}
		for _, held := range s.Fields["title"].Values {
			seen.Seen = append(seen.Seen, held.Edit)
		}
		list = append(list, record.Draft{Space: s.Space, Author: p.site.actor().Person, Action: "edit", Mutations: []record.Mutation{seen}})
		return nil
	})
	if err != nil {
		b.Fatal(err)
	}
	for step := range slices.Chunk(list, together) {
		if _, err := p.site.store.Append(b.Context(), step...); err != nil {
			b.Fatal(err)
		}
		waitCommitted(b, p)
	}
}

func BenchmarkSeen(b *testing.B) {
	p := foundSite(b, b.TempDir())
	defer closeProgram(b, p)
	other := joinDesktop(b, p, b.TempDir())
	defer closeProgram(b, other)
	var took []time.Duration
	for b.Loop() {
		id, err := uuid.NewV7()
		if err != nil {
			b.Fatal(err)
		}
		start := time.Now()
		_, err = other.site.desk.Create(b.Context(), other.site.actor(), desk.Creation{
			ID: id, Kind: "incident",
			Fields: map[string]record.Value{
				"title": record.Text("Seen"), "caller": record.Ref(other.site.actor().Person), "channel": record.Text("phone"),
			},
		})
		if err != nil {
			b.Fatal(err)
		}
		awaitStore(b, p, func() bool { return known(p, id) })
		took = append(took, time.Since(start))
	}
	slices.Sort(took)
	b.ReportMetric(float64(took[len(took)/2].Microseconds())/1000, "p50-ms")
	b.ReportMetric(float64(took[len(took)-1].Microseconds())/1000, "max-ms")
}
