package program

import (
	"context"
	"errors"
	"io/fs"
	"log/slog"
	"os"
	"path/filepath"
	"strings"
	"sync/atomic"
	"testing"

	"holdfast/app/node/recovery"
	"holdfast/backend/core/fault"
	"holdfast/backend/core/testtier"
	"holdfast/backend/core/waittest"
	"holdfast/backend/desk/membership"
	"holdfast/backend/engine/clusterrecovery"
	"holdfast/backend/engine/record"
	"holdfast/backend/site/operations"
)

// crashCopies copies a data folder as a crash would leave it at each step of a recovery.
type crashCopies struct {
	t       *testing.T
	folder  string
	folders map[string]string // by step
}

func newCrashes(t *testing.T, folder string) *crashCopies {
	t.Helper()
	return &crashCopies{t, folder, map[string]string{}}
}

func (c *crashCopies) at(step string) {
	c.t.Helper()
	to := filepath.Join(c.t.TempDir(), "data")
	copyFolder(c.t, c.folder, to)
	c.folders[step] = to
}

// copyFolder copies a folder, starting again if a file disappears meanwhile, because the database compacts by itself and a crash is one
// instant.
func copyFolder(t *testing.T, from, to string) {
	t.Helper()
	err := copyOnce(from, to)
	for errors.Is(err, fs.ErrNotExist) {
		if err = os.RemoveAll(to); err == nil {
			err = copyOnce(from, to)
		}
	}
	if err != nil {
		t.Fatal(err)
	}
}

// copyOnce copies a folder without its locks, which are the operating system's: a crash leaves none.
func copyOnce(from, to string) error {
	return filepath.WalkDir(from, func(path string, entry fs.DirEntry, err error) error {
		if err != nil {
			return err
		}
		name, err := filepath.Rel(from, path)
		if err != nil {
			return err
		}
		switch {
		case entry.IsDir():
			return os.MkdirAll(filepath.Join(to, name), 0o700)
		case !entry.Type().IsRegular() || entry.Name() == "LOCK":
			return nil
		}
		raw, err := os.ReadFile(path)
		if err != nil {
			return err
		}
		return os.WriteFile(filepath.Join(to, name), raw, 0o600)
	})
}

// siteWithLostNodes returns the only surviving folder of a site whose nodes are all lost. It holds one committed and one tentative
// ticket.
func siteWithLostNodes(t *testing.T) (folder, key string, agreed, waiting record.ID) {
	t.Helper()
	home := t.TempDir()
	p := foundSite(t, home)
	key, err := p.Parts().Cluster.RecoveryKey(t.Context(), false)
	if err != nil {
		t.Fatal(err)
	}
	agreed = createTicket(t, p)
	folder = t.TempDir()
	desktop := joinDesktop(t, p, folder)
	waitForRecord(t, desktop, agreed)
	waitCommitted(t, desktop)
	closeProgram(t, p)
	waiting = createTentativeTicket(t, desktop)
	closeProgram(t, desktop)
	return folder, key, agreed, waiting
}

func silentConfig(folder string) Config {
	return Config{Data: folder, Version: "test", Listen: "127.0.0.1:0", Log: slog.New(slog.DiscardHandler)}
}

// checkRecovered opens a recovered folder and checks that it decides edits in a later generation and holds everything.
func checkRecovered(t *testing.T, folder string, ids ...record.ID) {
	t.Helper()
	p, err := openWith(t, silentConfig(folder))
	if err != nil {
		t.Error(err)
		return
	}
	defer closeProgram(t, p)
	waitCommitted(t, p)
	createTicket(t, p)
	for _, id := range ids {
		if state, err := p.site.store.Committed(id); err != nil || state == nil || state.Shown("number").AsText() == "" {
			t.Errorf("the ticket %s is not agreed after the recovery: %v", id, err)
		}
	}
	if g := p.site.store.Frontier(record.Organisation).Generation; g < 2 {
		t.Errorf("it stands in generation %d", g)
	}
	if findings, err := p.site.store.Verify(t.Context()); err != nil || len(findings) > 0 {
		t.Error(findings, err)
	}
}

//holdfast:exhaustive
func TestARecoveryThatCrashesAtAnyStepIsRunAgain(t *testing.T) {
	testtier.Slow(t)
	folder, key, agreed, waiting := siteWithLostNodes(t)
	before := filepath.Join(t.TempDir(), "data")
	copyFolder(t, folder, before)
	stops := newCrashes(t, folder)
	config := ForRecovery(silentConfig(folder))
	config.AfterStep = stops.at
	if _, err := recovery.Recover(t.Context(), config, recovery.RecoverOptions{Key: key}); err != nil {
		t.Fatal(err)
	}
	if len(stops.folders) != 5 {
		t.Fatalf("the recovery reached %d steps", len(stops.folders))
	}
	checkRecovered(t, folder, agreed, waiting)
	for step, at := range stops.folders {
		t.Run(step, func(t *testing.T) {
			// Somebody may start Holdfast before they think of running the recovery again: nothing is lost by that.
			if p, err := openWith(t, silentConfig(at)); err != nil {
				t.Errorf("started in between: %v", err)
			} else {
				if !seen(p, agreed) || !seen(p, waiting) {
					t.Error("started in between, a ticket is missing")
				}
				closeProgram(t, p)
			}
			if _, err := recovery.Recover(t.Context(), ForRecovery(silentConfig(at)), recovery.RecoverOptions{Key: key}); err != nil {
				t.Fatal(err)
			}
			checkRecovered(t, at, agreed, waiting)
		})
	}
	cancelled := 0
	for n := int64(1); ; n++ {
		_, err := recovery.Recover(newCountdown(t, n), ForRecovery(silentConfig(before)), recovery.RecoverOptions{Key: key})
		if err == nil {
			break
		}
		cancelled++
	}
	t.Logf("cancelled %d times", cancelled)
	if cancelled == 0 {
		t.Error("it was never cancelled")
	}
	checkRecovered(t, before, agreed, waiting)
}

// countdown is a context that is cancelled once it has been asked so many times.
type countdown struct {
	context.Context
	left   atomic.Int64
	cancel context.CancelFunc
}

func newCountdown(t *testing.T, asks int64) *countdown {
	t.Helper()
	inner, cancel := context.WithCancel(t.Context())
	t.Cleanup(cancel)
	c := &countdown{Context: inner, cancel: cancel}
	c.left.Store(asks)
	return c
}

func (c *countdown) Err() error {
	if c.left.Add(-1) <= 0 {
		c.cancel()
	}
	return c.Context.Err()
}

// siteWithBackup creates a site and a backup of everything that it holds.
func siteWithBackup(t *testing.T) (p *Program, file, key string, id record.ID) {
	t.Helper()
	p = foundSite(t, t.TempDir())
	key, err := p.Parts().Cluster.RecoveryKey(t.Context(), false)
	if err != nil {
		t.Fatal(err)
	}
	id = createTicket(t, p)
	file = filepath.Join(t.TempDir(), "monday.age")
	if _, err := p.Parts().Cluster.Backup(t.Context(), file); err != nil {
		t.Fatal(err)
	}
	return p, file, key, id
}

//holdfast:exhaustive
func TestARestoreThatCrashesAtAnyStepIsRunAgain(t *testing.T) {
	testtier.Slow(t)
	p, file, key, id := siteWithBackup(t)
	closeProgram(t, p)
	folder := filepath.Join(t.TempDir(), "new")
	stops := newCrashes(t, folder)
	config := ForRecovery(silentConfig(folder))
	config.AfterStep = stops.at
	if _, err := recovery.Restore(t.Context(), config, recovery.RestoreOptions{File: file, Key: key}); err != nil {
		t.Fatal(err)
	}
	checkRecovered(t, folder, id)
	if len(stops.folders) != 10 {
		t.Fatalf("the restore reached %d steps", len(stops.folders))
	}
	for step, at := range stops.folders {
		t.Run(step, func(t *testing.T) {
			if p, err := openWith(t, silentConfig(at)); !fault.Is(err, fault.Conflict) ||
				!strings.Contains(fault.SentenceOf(err), "holdfast restore") {
				if err == nil {
					closeProgram(t, p)
				}
				t.Errorf("half a restore is opened: %v", err)
			}
			if _, err := recovery.Restore(
				t.Context(), ForRecovery(silentConfig(at)), recovery.RestoreOptions{File: file, Key: key},
			); err != nil {
				t.Fatal(err)
			}
			checkRecovered(t, at, id)
		})
	}
	if _, err := recovery.Restore(
		t.Context(), ForRecovery(silentConfig(folder)), recovery.RestoreOptions{File: file, Key: key},
	); !fault.Is(err, fault.Conflict) {
		t.Errorf("a folder in use is restored over: %v", err)
	}
}

func TestAnInterruptedBackupCanBeRepeated(t *testing.T) {
	p, _, key, id := siteWithBackup(t)
	defer closeProgram(t, p)
	file := filepath.Join(t.TempDir(), "tuesday.age")
	broken := 0
	var made operations.Backup
	for n := int64(1); ; n++ {
		var err error
		if made, err = p.Parts().Cluster.Backup(newCountdown(t, n), file); err == nil {
			break
		}
		broken++
		if _, err := os.Stat(file); err == nil {
			t.Fatalf("broken off for the %dth time, it stands under its name", n)
		}
		// What a crash would leave beside it.
		for _, left := range []string{file + ".part", filepath.Join(p.folder.Path("backup-trial"), "store", "junk")} {
			if err := os.MkdirAll(filepath.Dir(left), 0o700); err != nil {
				t.Fatal(err)
			}
			if err := os.WriteFile(left, []byte("half a backup"), 0o600); err != nil {
				t.Fatal(err)
			}
		}
	}
	t.Logf("broken off %d times", broken)
	if broken == 0 || made.File != file {
		t.Errorf("broken off %d times, then %+v", broken, made)
	}
	if _, err := os.Stat(p.folder.Path("backup-trial")); err == nil {
		t.Error("the trial restore is left")
	}
	folder := filepath.Join(t.TempDir(), "new")
	if _, err := recovery.Restore(
		t.Context(), ForRecovery(silentConfig(folder)), recovery.RestoreOptions{File: file, Key: key, Anyway: true},
	); err != nil {
		t.Fatal(err)
	}
	checkRecovered(t, folder, id)
}

// firstErrHook is a context that calls a function the first time Err is called.
type firstErrHook struct {
	context.Context
	then func()
}

func (h *firstErrHook) Err() error {
	if then := h.then; then != nil {
		h.then = nil
		then()
	}
	return h.Context.Err()
}

// A second backup is requested while the first is running, and does not affect it.
func TestABackupIsNotDisturbedByAnotherOne(t *testing.T) {
	p, _, key, id := siteWithBackup(t)
	defer closeProgram(t, p)
	file := filepath.Join(t.TempDir(), "tuesday.age")
	var second error
	_, err := p.Parts().Cluster.Backup(&firstErrHook{t.Context(), func() {
		_, second = p.Parts().Cluster.Backup(t.Context(), filepath.Join(t.TempDir(), "also tuesday.age"))
	}}, file)
	if err != nil || !fault.Is(second, fault.Unavailable) {
		t.Fatalf("the first says %v, the second %v", err, second)
	}
	folder := filepath.Join(t.TempDir(), "new")
	if _, err := recovery.Restore(
		t.Context(), ForRecovery(silentConfig(folder)), recovery.RestoreOptions{File: file, Key: key, Anyway: true},
	); err != nil {
		t.Fatal(err)
	}
	checkRecovered(t, folder, id)
}

// siteWithRecoveryKey returns a site with a recovery key and one of its desktops. Both are closed with the test.
func siteWithRecoveryKey(t *testing.T) (p, desktop *Program) {
	t.Helper()
	p = foundSite(t, t.TempDir())
	t.Cleanup(func() { closeProgram(t, p) })
	if _, err := p.Parts().Cluster.RecoveryKey(t.Context(), false); err != nil {
		t.Fatal(err)
	}
	desktop = joinDesktop(t, p, t.TempDir())
	t.Cleanup(func() { closeProgram(t, desktop) })
	return p, desktop
}

// Once a verified backup is announced, a desktop drops its copies of its own edits that the backup covers. Later ones stay.
func TestABackupLetsDevicesForgetWhatItCovers(t *testing.T) {
	p, desktop := siteWithRecoveryKey(t)
	space := record.SiteSpace("LYO")
	made := createTentativeTicket(t, desktop)
	waitCommitted(t, desktop)
	waitForRecord(t, p, made)
	if _, err := p.Parts().Cluster.Backup(t.Context(), filepath.Join(t.TempDir(), "monday.age")); err != nil {
		t.Fatal(err)
	}
	covered := p.site.store.Frontier(space).Commit
	waittest.For(t, "the backup's coverage to reach the desktop", func() (any, bool) {
		coverage, err := membership.BackupCoverage(desktop.site.desk, space)
		return coverage, err == nil && coverage.Commit == covered && coverage.Generation == desktop.site.store.Frontier(space).Generation
	})
	later := createTentativeTicket(t, desktop)
	waitCommitted(t, desktop)
	waitForRecord(t, p, later)
	s := desktop.site.store
	if err := s.TrimLog(t.Context(), space, s.Frontier(space).Commit+1); err != nil {
		t.Fatal(err)
	}
	if err := desktop.site.replica.MaintainStore(t.Context(), desktop.prefs.Get().KeepLogDays); err != nil {
		t.Fatal(err)
	}
	for id, want := range map[record.ID]bool{made: false, later: true} {
		state, err := s.Committed(id)
		if err != nil || state == nil {
			t.Fatal(err)
		}
		if _, kept := s.Outcome(state.Fields["title"].Values[0].Edit); kept != want {
			t.Errorf("the commit of its own of %s is kept apart: %v", id, kept)
		}
	}
}

// Two backups that are announced at once cause no conflict, and the one that covers more counts.
func TestBackupsThatAreAnnouncedAtOnce(t *testing.T) {
	p, desktop := siteWithRecoveryKey(t)
	makeAdministrator(t, p, desktop)
	waittest.True(t, "the cluster record to reach the desktop", func() bool { return known(desktop, clusterrecovery.ClusterID) })
	up := func(commit uint64) []record.Frontier {
		return []record.Frontier{{Space: record.SiteSpace("LYO"), Generation: 1, Commit: commit}}
	}
	announce := func(p *Program, commit uint64) {
		if err := membership.AnnounceBackup(t.Context(), p.site.desk, p.site.actor(), up(commit)); err != nil {
			t.Fatal(err)
		}
	}
	announce(p, 3)
	waittest.For(t, "a backup of commit 3", func() (any, bool) {
		coverage, err := membership.BackupCoverage(desktop.site.desk, record.SiteSpace("LYO"))
		return coverage, err == nil && coverage.Commit == 3
	})
	if err := desktop.Parts().Cluster.Pause(); err != nil {
		t.Fatal(err)
	}
	announce(desktop, 9)
	announce(p, 7)
	if err := desktop.Parts().Cluster.Resume(); err != nil {
		t.Fatal(err)
	}
	covered := func(p *Program) uint64 {
		coverage, err := membership.BackupCoverage(p.site.desk, record.SiteSpace("LYO"))
		if err != nil {
			t.Fatal(err)
		}
		return coverage.Commit
	}
	waittest.For(t, "a backup of commit 9 on both devices", func() (any, bool) {
		onNode := covered(p)
		onDesktop := covered(desktop)
		return []any{onNode, onDesktop}, onNode == 9 && onDesktop == 9 && desktop.site.store.PendingCount() == 0
	})
	state, err := p.site.store.Committed(clusterrecovery.ClusterID)
	if err != nil {
		t.Fatal(err)
	}
	field := state.Fields[clusterrecovery.FieldCovered]
	if len(field.Conflicts()) > 0 || len(field.Elements) != 2 {
		t.Errorf("%d are left, and %d conflicts", len(field.Elements), len(field.Conflicts()))
	}
	announce(p, 12)
	waittest.For(t, "a backup of commit 12", func() (any, bool) {
		commit := covered(desktop)
		return commit, commit == 12
	})
	if state, err = p.site.store.Committed(clusterrecovery.ClusterID); err != nil ||
		len(state.Fields[clusterrecovery.FieldCovered].Elements) != 1 {
		t.Errorf("what a later backup holds is told of still: %v", err)
	}
}

// A laptop with a rebuilt database may lack data, so a recovery on it needs confirmation, even at the second attempt.
func TestARebuiltDatabaseIsNotRecoveredFromUnknowingly(t *testing.T) {
	folder, key, _, waiting := siteWithLostNodes(t)
	breakTables(t, folder)
	for range 2 {
		done, err := recovery.Recover(t.Context(), ForRecovery(silentConfig(folder)), recovery.RecoverOptions{Key: key})
		if !fault.Is(err, recovery.DataIncomplete) || !strings.Contains(fault.SentenceOf(err), "damaged") || done.Generation != "" {
			t.Fatalf("it began %+v: %v", done, err)
		}
	}
	p := openAt(t, folder) // it is still what it was
	if !seen(p, waiting) || p.site.replica.Generations.Generation() != 0 {
		t.Error("the refused recovery changed something")
	}
	closeProgram(t, p)
	if _, err := recovery.Recover(
		t.Context(), ForRecovery(silentConfig(folder)), recovery.RecoverOptions{Key: key, Incomplete: true},
	); fault.Is(err, recovery.DataIncomplete) {
		t.Errorf("it does not continue despite the confirmation: %v", err)
	}
}
