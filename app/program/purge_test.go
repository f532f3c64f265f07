package program

import (
	"context"
	"crypto/rand"
	"errors"
	"fmt"
	"log/slog"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"holdfast/app/device/datafolder/foldertest"
	"holdfast/backend/core/waittest"
	"holdfast/backend/desk"
	"holdfast/backend/desk/erasure"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/search"
	"holdfast/backend/scheduler"
	"holdfast/backend/site"
	"holdfast/backend/site/broadcast"
	"holdfast/backend/site/operations"
	"holdfast/backend/site/projection"
)

// heldConfiguration keeps a feed from following the store until held is closed.
type heldConfiguration struct {
	projection.Configuration
	held chan struct{}
}

func (c heldConfiguration) Follow(context.Context) { <-c.held }

func (heldConfiguration) Changed() <-chan struct{} { return nil }

// growDatabase adds incompressible rows until the store puts its purges off.
func growDatabase(t *testing.T, p *Program) {
	value := make([]byte, 64<<10)
	for n := 0; p.Store().PurgeDelay() == 0; n++ {
		rand.Read(value)
		if err := p.Store().SetMeta(t.Context(), fmt.Sprint("ballast/", n), value); err != nil {
			t.Fatal(err)
		}
	}
}

// createMarkedTicket creates a ticket whose title is foldertest.Marker.
func createMarkedTicket(t *testing.T, p *Program) *record.State {
	t.Helper()
	creation := ticketOf(p)
	creation.Fields["title"] = record.Text(foldertest.Marker)
	state, err := p.site.desk.Create(t.Context(), p.site.actor(), creation)
	if err != nil {
		t.Fatal(err)
	}
	return state
}

func TestALargeDatabaseSaysThatItsPurgeWaitsAndRunsItAtShutdown(t *testing.T) {
	folder := t.TempDir()
	p := foundSite(t, folder)
	growDatabase(t, p)
	state := createMarkedTicket(t, p)
	waitCommitted(t, p)
	p.site.feed.CatchUp(t.Context())
	p.site.feed.FlushIndex(t.Context())
	waittest.True(t, "the lists to be saved", p.site.feed.SaveSnapshot)
	erasing := erasure.Request{Field: "title", Why: "Pasted"}
	if _, err := erasure.Erase(t.Context(), p.site.desk, p.site.actor(), state.ID, erasing); err != nil {
		t.Fatal(err)
	}
	waitCommitted(t, p)
	health := p.Store().Health()
	if checks := operations.DeviceChecks(&health); !slices.ContainsFunc(checks, func(c site.Check) bool { return c.Name == "purge" }) {
		t.Errorf("Health does not mention the purge: %+v", checks)
	}
	closeProgram(t, p)
	if found := foldertest.FilesWith(t, folder, foldertest.Marker); len(found) > 0 {
		t.Errorf("after the shutdown, the erased text is in %v", found)
	}
}

func TestAnErasureLeavesTheSnapshotToThePurgeAndStillAllowsAQuickStart(t *testing.T) {
	p := foundSite(t, t.TempDir())
	defer closeProgram(t, p)
	growDatabase(t, p)
	state := createMarkedTicket(t, p)
	for n := range 100 { // Unlike tickets, these cause no further edits.
		fields := map[string]record.Value{"title": record.Text(fmt.Sprint("Room ", n))}
		if _, err := p.site.desk.Create(t.Context(), p.site.actor(), desk.Creation{Kind: "location", Fields: fields}); err != nil {
			t.Fatal(err)
		}
	}
	waitCommitted(t, p)
	saveSnapshot(t, p)
	erasing := erasure.Request{Field: "title", Why: "Pasted"}
	if _, err := erasure.Erase(t.Context(), p.site.desk, p.site.actor(), state.ID, erasing); err != nil {
		t.Fatal(err)
	}
	waitForUpkeep(t, func() bool {
		_, err := os.Stat(filepath.Join(p.folder.Path(projection.SnapshotFolder), "changes"))
		return err == nil
	})
	if len(foldertest.FilesWith(t, p.folder.Path(projection.SnapshotFolder), foldertest.Marker)) != 1 {
		t.Error("the whole snapshot was written again for one erasure")
	}

	folder := copyAsAfterKill(t, p.config.Data, t.TempDir())
	var log strings.Builder
	again, err := openWith(t, Config{Data: folder, Version: "test", Listen: "127.0.0.1:0", Log: slog.New(slog.NewTextHandler(&log, nil))})
	if err != nil {
		t.Fatal(err)
	}
	checkListsEqualRebuilt(t, again)
	closeProgram(t, again)
	if strings.Contains(log.String(), "rebuilt from all records") {
		t.Errorf("the start read all records:\n%s", log.String())
	}
	if found := foldertest.FilesWith(t, folder, foldertest.Marker); len(found) > 0 {
		t.Errorf("after the next start, the erased text is in %v", found)
	}
}

// A purge that succeeds is never repeated, so it must not succeed while the index may hold documents from before the erasure.
func TestPurgeWaitsForALaggingFeed(t *testing.T) {
	p := foundSite(t, t.TempDir())
	defer closeProgram(t, p)
	s := p.site
	index, err := search.Open(search.Config{Dir: t.TempDir(), Log: p.config.Log})
	if err != nil {
		t.Fatal(err)
	}
	defer index.Close()
	held := make(chan struct{})
	feed := projection.New(projection.Config{
		Store: s.store, Desk: s.desk, Configuration: heldConfiguration{s.config, held}, Modules: s.lists, Changes: broadcast.New(),
		Provisional: s.provisionalNumber, Pending: scheduler.NewQueue(s.desk, p.config.Wall()), Overdue: &scheduler.CheckCache{},
		SnapshotDir: t.TempDir(), Log: p.config.Log,
	})
	if err := feed.Start(t.Context(), index); err != nil {
		t.Fatal(err)
	}
	defer feed.Close()
	release := sync.OnceFunc(func() { close(held) })
	defer release()
	feed.FlushIndex(t.Context())
	lagging := &activeSite{program: p, store: s.store, metricCache: s.metricCache, feed: feed, index: index}
	createTicket(t, p)

	ctx, cancel := context.WithTimeout(t.Context(), time.Second)
	defer cancel()
	if err := lagging.purgeDerived(ctx); !errors.Is(err, context.DeadlineExceeded) {
		t.Errorf("while the feed lags, the purge returned %v, want the context's error", err)
	}
	release()
	if err := lagging.purgeDerived(t.Context()); err != nil {
		t.Errorf("once the feed follows again, the purge failed: %v", err)
	}
}
