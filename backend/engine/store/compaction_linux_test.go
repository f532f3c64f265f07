package store

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"math/rand/v2"
	"os"
	"os/exec"
	"path/filepath"
	"strconv"
	"strings"
	"sync"
	"syscall"
	"testing"

	"github.com/dgraph-io/badger/v4"

	"holdfast/backend/core/fault"
	"holdfast/backend/core/testtier"
	"holdfast/backend/engine/record"
)

const (
	// fullFolder and fullStep are the environment variables that make this binary run one step of the test: the folder on which a small
	// disk is mounted, and the step's name.
	fullFolder = "HOLDFAST_STORE_TEST_FULL"
	fullStep   = fullFolder + "_STEP"

	smallDiskBytes = 256 << 20
	smallDiskFiles = 500
	longTitle      = 60_000
	// notAllowed is the subprocess's exit code if this machine does not allow mounting a disk.
	notAllowed = 4
)

// Scenario 17: other programs fill the disk during a compaction, which pauses until there is room. If they fill it just as a table is
// written, the process dies as if killed. The store still opens read-only with all data. A compaction also waits for free inodes.
func TestACompactionOnAFullDiskLosesNothing(t *testing.T) {
	testtier.Slow(t)
	onSmallDisk(t, map[string]func(*testing.T, string){"all": compactOnAFullDisk, "compact": compactUntilFull})
}

// Scenario 17: the store is closed after other programs have filled the disk. It reports that and exits in an orderly way, and all data
// is present once there is space.
func TestClosingOnAFullDiskLosesNothing(t *testing.T) {
	onSmallDisk(t, map[string]func(*testing.T, string){"all": closeOnAFullDisk, "close": closeWhenFull})
}

// Free bytes do not show that inodes have run out, so Close gets as far as Badger, which waits for its compactions.
func TestClosingDoesNotWaitForAPausedCompaction(t *testing.T) {
	onSmallDisk(t, map[string]func(*testing.T, string){"all": closeWhilePaused})
}

// closeWhilePaused closes a database whose background compaction waits for an inode. Badger needs inodes to open, and may compact at
// once, so the database is on another disk than the one that its gate measures.
func closeWhilePaused(t *testing.T, dir string) {
	cfg := configIn(t.TempDir(), newSigner("A"))
	cfg.Manual = true
	folder := ""
	for range 3 { // each Close writes a table
		s := openStore(t, cfg)
		commitRecords(t, s, 1)
		must(t, s.Close())
		folder = s.db.folder
	}
	useAllInodes(t, filepath.Join(dir, "ballast"))
	paused := make(chan struct{})
	cfg.Manual, cfg.compactionTables = false, 2
	gate := &compactionGate{folder: dir, Logger: badgerLogger{onLogLine(func(line string) {
		if strings.Contains(line, "compaction is paused") {
			close(paused)
		}
	})}}
	opened, err := badger.Open(databaseOptions(&cfg, folder).WithLogger(gate))
	must(t, err)
	<-paused
	db := &database{DB: opened, gate: gate, folder: folder, files: Disk{}}
	if err := db.discard(); !errors.Is(err, errCompactionPaused) || !fault.Is(err, fault.DiskFull) {
		t.Errorf("closing returns %v", err)
	}
	if _, err := os.Stat(folder); err != nil {
		t.Errorf("the folder is removed while Badger uses it: %v", err)
	}
}

// onSmallDisk runs the step "all" in a subprocess with a small disk mounted on a folder. Steps may run other steps.
func onSmallDisk(t *testing.T, parts map[string]func(*testing.T, string)) {
	t.Helper()
	dir := os.Getenv(fullFolder)
	switch step := os.Getenv(fullStep); step {
	case "":
		part := stepCommand(t, t.TempDir(), "all")
		part.SysProcAttr = &syscall.SysProcAttr{Unshareflags: syscall.CLONE_NEWNS}
		if os.Geteuid() != 0 {
			part.SysProcAttr.Cloneflags = syscall.CLONE_NEWUSER
			part.SysProcAttr.UidMappings = []syscall.SysProcIDMap{{ContainerID: 0, HostID: os.Getuid(), Size: 1}}
			part.SysProcAttr.GidMappings = []syscall.SysProcIDMap{{ContainerID: 0, HostID: os.Getgid(), Size: 1}}
		}
		said, err := part.CombinedOutput()
		var exit *exec.ExitError
		switch {
		case err != nil && !errors.As(err, &exit), exit != nil && exit.ExitCode() == notAllowed:
			testtier.ReportNotChecked(t, fmt.Sprintf("a compaction on a full disk: this computer does not allow disks of one's own: %v", err))
		case err != nil:
			t.Fatalf("%v: %s", err, said)
		}
	case "all":
		if err := syscall.Mount("none", dir, "tmpfs", 0, fmt.Sprintf("size=%d,nr_inodes=%d", smallDiskBytes, smallDiskFiles)); err != nil {
			fmt.Fprintln(os.Stderr, err)
			os.Exit(notAllowed)
		}
		fallthrough
	default:
		parts[step](t, dir)
	}
}

// stepCommand returns the command that runs one step of this test in a subprocess.
func stepCommand(t *testing.T, dir, step string) *exec.Cmd {
	t.Helper()
	self, err := os.Executable()
	must(t, err)
	part := exec.Command(self, "-test.run=^"+t.Name()+"$")
	part.Env = append(os.Environ(), fullFolder+"="+dir, fullStep+"="+step)
	return part
}

func compactOnAFullDisk(t *testing.T, dir string) {
	data := filepath.Join(dir, "data")
	// Create two levels of tables, so that there is something to compact.
	titles := fillTables(t, configIn(data, newSigner("A")), true)
	byHand := configIn(data, newSigner("A"))
	byHand.Manual = true
	for id, title := range fillTables(t, byHand, false) {
		titles[id] = title
	}

	said, err := stepCommand(t, dir, "compact").CombinedOutput()
	if !strings.Contains(string(said), "compaction has resumed") {
		t.Fatalf("the compaction does not wait for space; does Badger still log %q? %v, %s", tableBuiltMessage, err, said)
	}
	var exit *exec.ExitError
	if !errors.As(err, &exit) || !strings.Contains(string(said), "badger/v4.(*levelsController)") {
		t.Fatalf("the program does not meet a full disk while it joins its tables: %v, %s", err, said)
	}
	_, err = Open(t.Context(), configIn(data, newSigner("A")))
	if !fault.Is(err, fault.DiskFull) || !strings.Contains(fault.SentenceOf(err), "Free some space") {
		t.Errorf("the next start says %v", err)
	}
	wantAllRecords := func(s *Store) {
		for id, title := range titles {
			if titleOf(t, s, id) != title {
				t.Errorf("the record %s is gone", id)
			}
		}
	}
	readOnly := configIn(data, newSigner("A"))
	readOnly.ReadOnly = true
	s := openStore(t, readOnly)
	wantAllRecords(s)
	must(t, s.Close())
	ballast := filepath.Join(dir, "ballast")
	must(t, os.Remove(ballast))

	paused := false
	byHand.Log = onLogLine(func(line string) {
		if strings.Contains(line, "compaction is paused") {
			paused = true
			wantAllRecords(s)
			must(t, os.RemoveAll(ballast))
		}
	})
	s = openStore(t, byHand)
	useAllInodes(t, ballast)
	must(t, s.db.Flatten(2))
	if !paused {
		t.Error("the compaction does not wait for free inodes")
	}
	must(t, s.Close())
	must(t, os.WriteFile(filepath.Join(s.db.folder, probeName), nil, fileMode)) // as after a kill
	s = openStore(t, configIn(data, newSigner("A")))
	wantAllRecords(s)
	commitRecords(t, s, 3)
	wantNoFindings(t, s)
	if s.Health().Rebuilt != "" || s.Health().DiskFull {
		t.Errorf("it says %+v", s.Health())
	}
}

// fillTables writes records until there are several tables, and gives their titles.
func fillTables(t *testing.T, cfg Config, join bool) map[record.ID]string {
	t.Helper()
	s, err := Open(t.Context(), cfg)
	must(t, err)
	random, titles := rand.New(rand.NewPCG(1, 2)), map[record.ID]string{}
	for range 6 {
		for range 20 {
			title := make([]byte, longTitle)
			for i := range title {
				title[i] = byte('a' + random.IntN(26))
			}
			id := newID()
			_, err := s.Append(t.Context(), draftOf(id, true, string(title)))
			must(t, err)
			titles[id] = string(title)
		}
		commitAll(t, s)
	}
	if join {
		must(t, s.db.Flatten(2))
	}
	must(t, s.Close())
	return titles
}

// compactUntilFull starts a compaction on a full disk, frees the disk once it has paused, and fills it again just as it resumes.
func compactUntilFull(t *testing.T, dir string) {
	cfg := configIn(filepath.Join(dir, "data"), newSigner("A"))
	cfg.Manual = true
	// Other goroutines of the compaction pause while the process dies, and must not free the disk again.
	freeDisk := sync.OnceFunc(func() { must(t, os.Remove(filepath.Join(dir, "ballast"))) })
	cfg.Log = onLogLine(func(line string) {
		fmt.Print(line)
		switch {
		case strings.Contains(line, "compaction is paused"):
			freeDisk()
		case strings.Contains(line, "compaction has resumed"):
			fillDisk(t, dir)
		}
	})
	s, err := Open(context.Background(), cfg)
	must(t, err)
	fillDisk(t, dir)
	t.Fatal("it joined its tables without room: ", s.db.Flatten(2))
}

// lineHook is a writer that calls a function with each log line.
type lineHook func(line string)

func (hook lineHook) Write(line []byte) (int, error) {
	hook(string(line))
	return len(line), nil
}

// onLogLine returns a logger that calls hook in the goroutine that logs.
func onLogLine(hook lineHook) *slog.Logger { return slog.New(slog.NewTextHandler(hook, nil)) }

// useAllInodes creates a folder and fills it with empty files until the small disk accepts no more.
func useAllInodes(t *testing.T, folder string) {
	t.Helper()
	err := os.Mkdir(folder, folderMode)
	for n := 0; err == nil && n < smallDiskFiles; n++ {
		err = os.WriteFile(filepath.Join(folder, strconv.Itoa(n)), nil, 0o600)
	}
	if !errors.Is(err, syscall.ENOSPC) {
		t.Fatalf("using up the inodes ends with %v", err)
	}
}

// fillDisk fills the small disk completely with a file called ballast.
func fillDisk(t *testing.T, dir string) {
	t.Helper()
	var now syscall.Statfs_t
	must(t, syscall.Statfs(dir, &now))
	ballast, err := os.Create(filepath.Join(dir, "ballast"))
	must(t, err)
	must(t, syscall.Fallocate(int(ballast.Fd()), 0, 0, int64(now.Bavail)*now.Bsize))
	must(t, ballast.Close())
}

func closeOnAFullDisk(t *testing.T, dir string) {
	if said, err := stepCommand(t, dir, "close").CombinedOutput(); err != nil {
		t.Fatalf("the program that is closed on a full disk: %v, %s", err, said)
	}
	must(t, os.Remove(filepath.Join(dir, "ballast")))
	s := openStore(t, configIn(filepath.Join(dir, "data"), newSigner("A")))
	if s.Frontier(lyon).Commit != 300 || s.PendingCount() != 1 || s.Health().Rebuilt != "" {
		t.Errorf("%d commits, %d edits wait, and it says %+v", s.Frontier(lyon).Commit, s.PendingCount(), s.Health())
	}
	commitRecords(t, s, 3)
	wantNoFindings(t, s)
}

// closeWhenFull closes a store with large memtables just after the disk has been filled.
func closeWhenFull(t *testing.T, dir string) {
	cfg := configIn(filepath.Join(dir, "data"), newSigner("A"))
	s, err := Open(context.Background(), cfg)
	must(t, err)
	commitRecords(t, s, 300)
	_, err = s.Append(t.Context(), draftOf(newID(), true, "Waits"))
	must(t, err)
	fillDisk(t, dir)
	err = s.Close()
	if !fault.Is(err, fault.DiskFull) || !strings.Contains(fault.SentenceOf(err), "Free some space") {
		t.Errorf("closing says %v", err)
	}
	// A store that is still open must not be opened again.
	must(t, os.Remove(filepath.Join(dir, "ballast")))
	if _, err := Open(context.Background(), cfg); !fault.Is(err, fault.InUse) {
		t.Errorf("opening it again says %v", err)
	}
	fillDisk(t, dir)
}
