package program

import (
	"bytes"
	"errors"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"testing"
	"time"

	"holdfast/backend/core/testtier"
	"holdfast/backend/core/waittest"
	"holdfast/backend/desk/erasure"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/search"
	"holdfast/backend/engine/trait"
	"holdfast/backend/service/metrics"
	"holdfast/backend/site/metriccache"
	"holdfast/backend/site/projection"
)

// bulkTickets is enough for a snapshot of a small site to be due.
const bulkTickets = 300

// waitForUpkeep waits for a result of the feed's background work. That can rest for longer than a wait allows its value to stay the same.
func waitForUpkeep(t testing.TB, isDone func() bool) {
	t.Helper()
	start := time.Now()
	waittest.For(t, "a current list snapshot", func() (time.Duration, bool) { return time.Since(start), isDone() })
}

// waitForSnapshot waits until the background work has saved a list snapshot that lacks few rows and does not contain a text.
func waitForSnapshot(t *testing.T, p *Program, without string) {
	t.Helper()
	waitForFeed(t, p)
	waitForUpkeep(t, func() bool {
		raw, err := os.ReadFile(filepath.Join(p.folder.Path(projection.SnapshotFolder), "rows"))
		return err == nil && !bytes.Contains(raw, []byte(without)) && p.site.feed.UnsavedRows() < bulkTickets
	})
}

func TestAStartAfterAKillReadsOnlyTheLatestRecords(t *testing.T) {
	p := foundSite(t, t.TempDir())
	defer closeProgram(t, p)
	fill(t, p, bulkTickets)
	waitForSnapshot(t, p, secret)
	p.site.feed.FlushIndex(t.Context())
	latest := createTicket(t, p)

	again := openAt(t, copyAsAfterKill(t, p.config.Data, t.TempDir()))
	defer closeProgram(t, again)
	if read := again.site.feed.UnsavedRows(); read >= again.site.tables.Len() {
		t.Errorf("the start read all %d records", read)
	}
	hits, err := again.site.index.Search(t.Context(), search.Request{Text: "fussmatte", Limit: 5})
	if err != nil || len(hits) != 1 || hits[0].ID != latest {
		t.Errorf("the first search finds %v, want the latest ticket: %v", hits, err)
	}
	checkListsEqualRebuilt(t, again)
}

func TestAStartAfterAKillUsesTheChangesOfItsOwnSnapshot(t *testing.T) {
	p := foundSite(t, t.TempDir())
	defer closeProgram(t, p)
	fill(t, p, 100)
	saveSnapshot(t, p) // It waits for the site's first configuration, which rebuilds the index.
	p.site.feed.FlushIndex(t.Context())
	waittest.True(t, "the changes to be saved", func() bool { // follow-up work on the tickets may make them too many
		saveSnapshot(t, p)
		createTicket(t, p)
		_, saved := p.site.feed.SaveChanges()
		return saved
	})
	latest := createTentativeTicket(t, p)
	changesIn := func(folder string) string { return filepath.Join(folder, projection.SnapshotFolder, "changes") }
	own := copyAsAfterKill(t, p.config.Data, t.TempDir())
	saveSnapshot(t, p)
	other := copyAsAfterKill(t, p.config.Data, t.TempDir())
	if err := os.Link(changesIn(own), changesIn(other)); err != nil { // as after a kill just before they were removed
		t.Fatal(err)
	}
	for folder, want := range map[string]error{own: nil, other: fs.ErrNotExist} {
		again, err := openWith(t, Config{Data: folder, Version: "test", Listen: "127.0.0.1:0", Log: p.config.Log, SearchDelay: time.Hour})
		if err != nil {
			t.Fatal(err)
		}
		if _, err := os.Stat(changesIn(folder)); !errors.Is(err, want) || again.site.feed.UnsavedRows() >= again.site.tables.Len() {
			t.Errorf("%d records were read, and the changes give %v, want %v", again.site.feed.UnsavedRows(), err, want)
		}
		if ids, err := again.site.index.All(t.Context(), search.Request{Text: "fussmatte"}); !slices.Contains(ids, latest) {
			t.Errorf("the first search finds %v, want the latest ticket: %v", ids, err)
		}
		checkListsEqualRebuilt(t, again)
		closeProgram(t, again)
	}
}

func TestRowsThatHaveLeftTheMemoryAreListedAndErased(t *testing.T) {
	p := foundSite(t, t.TempDir())
	defer closeProgram(t, p)
	id := createTicket(t, p)
	fill(t, p, 100)
	release := func() {
		waittest.True(t, "rows to leave the memory", func() bool {
			released, err := p.site.feed.ReleaseUnusedRows(t.Context(), 0)
			if err != nil {
				t.Fatal(err)
			}
			return released > 0
		})
	}
	waitForFeed(t, p)
	release()
	checkListsEqualRebuilt(t, p)
	release()
	erasing := erasure.Request{Field: trait.FieldTitle, Why: "Test"}
	if _, err := erasure.Erase(t.Context(), p.site.desk, p.site.actor(), id, erasing); err != nil {
		t.Fatal(err)
	}
	waittest.True(t, "the erasure to be applied", func() bool { return p.site.store.Redactions() > 0 })
	if err := p.site.purgeDerived(t.Context()); err != nil {
		t.Fatal(err)
	}
	release()
	checkListsEqualRebuilt(t, p)
}

func TestAStartReadsSeveralBatchesOfChanges(t *testing.T) {
	testtier.Slow(t)
	folder, older := t.TempDir(), t.TempDir()
	p := foundSite(t, folder)
	fill(t, p, 1000)
	saveSnapshot(t, p)
	copyAsAfterKill(t, p.folder.Path(projection.SnapshotFolder), older)
	fillWith(t, p, 1000, 1100, ticketDrafts)
	closeProgram(t, p)
	copyAsAfterKill(t, older, filepath.Join(folder, projection.SnapshotFolder))
	p = openAt(t, folder)
	defer closeProgram(t, p)
	if read := p.site.feed.UnsavedRows(); read >= p.site.tables.Len() {
		t.Errorf("the start read all %d records", read)
	}
	checkListsEqualRebuilt(t, p)
}

func TestAnErasureIsFollowedByANewSnapshotWithoutItsText(t *testing.T) {
	p := foundSite(t, t.TempDir())
	defer closeProgram(t, p)
	fill(t, p, bulkTickets)
	id := createTicket(t, p)
	saveSnapshot(t, p)
	erasing := erasure.Request{Field: trait.FieldTitle, Why: "Test"}
	if _, err := erasure.Erase(t.Context(), p.site.desk, p.site.actor(), id, erasing); err != nil {
		t.Fatal(err)
	}
	waittest.True(t, "the erasure to be applied", func() bool { return p.site.store.Redactions() > 0 })
	waitForSnapshot(t, p, secret)

	leftover := p.folder.Path("." + metricCacheFile + ".123") // from a kill while the report data was being saved
	if err := errors.Join(os.WriteFile(leftover, []byte(secret), 0o600), p.site.purgeDerived(t.Context())); err != nil {
		t.Fatal(err)
	}
	if _, err := os.Stat(leftover); !errors.Is(err, fs.ErrNotExist) {
		t.Errorf("a temporary copy of the report data outlasts the purge: %v", err)
	}
	waitForSnapshot(t, p, secret)
}

func TestUnusedReportDataOfALargeSiteLeavesTheMemory(t *testing.T) {
	p := foundSite(t, t.TempDir())
	defer closeProgram(t, p)
	fill(t, p, 20)
	p.site.feed.CatchUp(t.Context()) // A start judges the size of the site by its lists.
	var clock manualClock
	clock.now.Store(time.Now().UnixMilli())
	config := p.site.metricCache.Config
	config.File, config.Now, config.ResidentMax = filepath.Join(t.TempDir(), metricCacheFile), clock.wall, 10
	cache := &metriccache.Cache{Config: config}
	job := cache.Job()
	inMemoryAfterJob := func() int {
		for range 2 { // a run that sees a change waits for the next
			if err := job.Run(t.Context(), nil); err != nil {
				t.Fatal(err)
			}
		}
		return cache.InMemory()
	}
	reported := func() map[record.ID]bool {
		ids := map[record.ID]bool{}
		if err := cache.WithFacts(t.Context(), func(facts *metrics.Facts) {
			for fact := range facts.OfKinds([]string{"incident"}) {
				ids[fact.ID] = true
			}
		}); err != nil {
			t.Fatal(err)
		}
		return ids
	}
	if count := len(reported()); count != 20 || inMemoryAfterJob() < count {
		t.Fatalf("a report sees %d tickets, and %d facts stay in memory; want all 20", count, cache.InMemory())
	}
	clock.advance(time.Hour)
	waittest.True(t, "the facts to be released", func() bool { return inMemoryAfterJob() == 0 })
	saved, err := os.ReadFile(config.File)
	latest := createTicket(t, p)
	inMemory := inMemoryAfterJob()
	if now, _ := os.ReadFile(config.File); err != nil || inMemory > 0 || !bytes.Equal(now, saved) {
		t.Errorf("one edit had the facts loaded again, and %d are in memory: %v", inMemory, err)
	}
	cache = &metriccache.Cache{Config: config} // as after a start
	job = cache.Job()
	inMemory = inMemoryAfterJob()
	if now, _ := os.ReadFile(config.File); inMemory > 0 || !bytes.Equal(now, saved) {
		t.Errorf("a start had the facts loaded and saved again, and %d are in memory", inMemory)
	}
	if ids := reported(); len(ids) != 21 || !ids[latest] {
		t.Errorf("a later report sees %d tickets, want 21 with the latest", len(ids))
	}
}
