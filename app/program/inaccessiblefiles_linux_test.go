package program

import (
	"bytes"
	"fmt"
	"io/fs"
	"maps"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"runtime"
	"strings"
	"testing"
	"time"

	"golang.org/x/sync/errgroup"
	"golang.org/x/sys/unix"

	"holdfast/app/device/datafolder"
	"holdfast/app/device/drafts"
	"holdfast/backend/core/fault"
	"holdfast/backend/core/testtier"
	"holdfast/backend/engine/record"
)

// rerunIfPrivileged runs the test again in a process that file permissions apply to, and reports whether it did.
func rerunIfPrivileged(t *testing.T) bool {
	const marker, noRootCapabilities = "HOLDFAST_TEST_UNPRIVILEGED", 1 // SECBIT_NOROOT
	if os.Geteuid() != 0 || os.Getenv(marker) != "" {
		return false
	}
	runtime.LockOSThread() // never unlocked, so that the restricted thread ends with the test
	if err := unix.Prctl(unix.PR_SET_SECUREBITS, noRootCapabilities, 0, 0, 0); err != nil {
		t.Fatal(err)
	}
	child := exec.Command(os.Args[0], "-test.run=^"+t.Name()+"$")
	child.Env = append(os.Environ(), marker+"=1")
	if output, err := child.CombinedOutput(); err != nil {
		t.Fatalf("%v\n%s", err, output)
	}
	return true
}

// offlineLaptop returns the folder of a laptop that has received a ticket and has a draft, and that of its stopped node.
func offlineLaptop(t *testing.T) (laptop, node string, ticket record.ID) {
	laptop, node = t.TempDir(), t.TempDir()
	leader := foundSite(t, node)
	ticket = createTicket(t, leader)
	member := joinDesktop(t, leader, laptop)
	createTicket(t, member)
	for _, p := range []*Program{member, leader} {
		if err := p.Drafts().Save(drafts.Draft{Key: "a", Value: []byte(`"x"`)}, drafts.Sequence{Page: "page", Number: 1}); err != nil {
			t.Fatal(err)
		}
		closeProgram(t, p)
	}
	return laptop, node, ticket
}

//holdfast:exhaustive
func TestNoInaccessibleFileOfADataFolderCostsData(t *testing.T) {
	testtier.Slow(t)
	if rerunIfPrivileged(t) {
		return
	}
	laptop, node, ticket := offlineLaptop(t)
	keys := datafolder.Keys{Keyring: &memoryKeyring{secrets: map[string]string{}}}
	encrypted, _, secretTicket := foundEncrypted(t, keys)
	var cases errgroup.Group
	cases.SetLimit(16) // most of them wait for the retries
	for role, folder := range map[string]string{"laptop": laptop, "node": node, "encrypted": encrypted} {
		for _, file := range filesIn(t, folder) {
			name, _ := filepath.Rel(folder, file)
			for _, mode := range []fs.FileMode{0, 0o400} {
				// Git objects are always read-only, and they are the same in all three folders.
				if strings.Contains(name, "/objects/") && (mode != 0 || folder != laptop) {
					continue
				}
				cases.Go(func() error {
					t.Run(fmt.Sprintf("%s %s %o", role, name, mode), func(t *testing.T) {
						if folder == encrypted {
							checkInaccessible(t, folder, name, mode, keys, secretTicket)
						} else {
							checkInaccessible(t, folder, name, mode, datafolder.Keys{}, ticket)
						}
					})
					return nil
				})
			}
		}
	}
	_ = cases.Wait() // the cases report their own failures
}

var setAsideName = regexp.MustCompile(`\.damaged|\.before-|SALVAGE`)

// checkInaccessible starts a copy of a folder while one file has a mode, and again after it has its usual mode back.
func checkInaccessible(t *testing.T, original, name string, mode fs.FileMode, keys datafolder.Keys, ticket record.ID) {
	folder := copyWithTimes(t, original)
	file := filepath.Join(folder, name)
	if err := os.Chmod(file, mode); err != nil {
		t.Fatal(err)
	}
	if _, err := os.OpenFile(file, os.O_WRONLY, 0); err == nil {
		t.Fatal("file permissions do not apply to this process")
	}
	refusal := checkDataIsThere(t, folder, keys, ticket)
	_ = os.Chmod(file, 0o600) // a cache may be gone
	if refusal != nil {
		if !strings.Contains(fault.SentenceOf(refusal), file) || fault.Is(refusal, fault.Corrupt) {
			t.Errorf("the refusal must name the file and claim no damage: %v", refusal)
		}
		before, _ := os.ReadFile(filepath.Join(original, name))
		if after, err := os.ReadFile(file); err != nil || !bytes.Equal(before, after) {
			t.Errorf("the file was changed: %v", err)
		}
	}
	if err := checkDataIsThere(t, folder, keys, ticket); err != nil {
		t.Errorf("the next start fails: %v", err)
	}
	for _, left := range filesIn(t, folder) {
		if setAsideName.MatchString(strings.TrimPrefix(left, folder)) {
			t.Errorf("%s was set aside", left)
		}
	}
}

// checkDataIsThere returns the error of opening a folder. If the folder opens, it must have its ticket and draft, without any repair.
func checkDataIsThere(t *testing.T, folder string, keys datafolder.Keys, ticket record.ID) error {
	t.Helper()
	p, err := tryOpen(t, folder, keys)
	if err != nil {
		return err
	}
	defer closeProgram(t, p)
	if state, err := p.site.store.View(ticket); err != nil || state == nil {
		t.Errorf("the ticket is gone: %v", err)
	}
	if kept, err := p.Drafts().All(); err != nil || len(kept) != 1 {
		t.Errorf("%d drafts are left: %v", len(kept), err)
	}
	for _, notice := range p.Services().Sync.Status().Notices {
		if notice.Name == "mended" || strings.HasPrefix(notice.Name, "configuration") {
			t.Errorf("something was repaired: %v", notice.Sentence)
		}
	}
	return nil
}

func TestAStartWaitsForABrieflyInaccessibleTable(t *testing.T) {
	if rerunIfPrivileged(t) {
		return
	}
	laptop, _, ticket := offlineLaptop(t)
	tables, _ := filepath.Glob(filepath.Join(laptop, "store", "db", "*", "*.sst"))
	if err := os.Chmod(tables[0], 0o400); err != nil {
		t.Fatal(err)
	}
	release := time.AfterFunc(300*time.Millisecond, func() { _ = os.Chmod(tables[0], 0o600) })
	defer release.Stop()
	if err := checkDataIsThere(t, laptop, datafolder.Keys{}, ticket); err != nil {
		t.Error(err)
	}
}

func TestAnUnreadableDeviceFolderIsNamed(t *testing.T) {
	testtier.Slow(t)
	if rerunIfPrivileged(t) {
		return
	}
	device := filepath.Join(t.TempDir(), "device")
	if err := os.Mkdir(device, 0); err != nil {
		t.Fatal(err)
	}
	if err := checkReadable(filepath.Dir(device)); !fault.Is(err, fault.ReadOnly) || !strings.Contains(fault.SentenceOf(err), device) {
		t.Errorf("the refusal must name the folder: %v", err)
	}
}

func TestAnUnwritableFolderOfTheStoreIsNamedAndNothingChanges(t *testing.T) {
	testtier.Slow(t)
	if rerunIfPrivileged(t) {
		return
	}
	laptop, _, ticket := offlineLaptop(t)
	store := filepath.Join(laptop, "store")
	contents := func() map[string]string {
		all := map[string]string{}
		for _, file := range filesIn(t, store) {
			if content, _ := os.ReadFile(file); filepath.Base(file) != "LOCK" {
				all[file] = string(content)
			}
		}
		return all
	}
	before := contents()
	databases, _ := filepath.Glob(filepath.Join(store, "db", "*"))
	for _, folder := range []string{store, filepath.Join(store, "journal"), databases[0]} {
		if err := os.Chmod(folder, 0o500); err != nil {
			t.Fatal(err)
		}
		refusal := checkDataIsThere(t, laptop, datafolder.Keys{}, ticket)
		_ = os.Chmod(folder, 0o700)
		if !strings.Contains(fault.SentenceOf(refusal), folder+" (") || !maps.Equal(contents(), before) {
			t.Errorf("the start must name %s and change nothing: %v", folder, refusal)
		}
	}
	if err := checkDataIsThere(t, laptop, datafolder.Keys{}, ticket); err != nil {
		t.Error(err)
	}
}
