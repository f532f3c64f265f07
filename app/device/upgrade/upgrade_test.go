package upgrade

import (
	"os"
	"path/filepath"
	"testing"
	"time"

	"holdfast/backend/core/fault"
	"holdfast/backend/engine/store"
)

func must(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

func writeParts(t *testing.T, data, text string) {
	for _, part := range append([]string{"device"}, copiedParts...) {
		must(t, os.MkdirAll(filepath.Join(data, part), 0o700))
		must(t, os.WriteFile(filepath.Join(data, part, "file"), []byte(text), 0o600))
	}
}

func expectParts(t *testing.T, data, want string) {
	t.Helper()
	for _, part := range copiedParts {
		if got, err := os.ReadFile(filepath.Join(data, part, "file")); string(got) != want {
			t.Errorf("%s holds %q, not %q: %v", part, got, want, err)
		}
	}
}

func upgradedFolder(t *testing.T) string {
	data := t.TempDir()
	writeParts(t, data, "before")
	must(t, Prepare(t.Context(), data, "0.9.0+abc", time.Now()))
	writeParts(t, data, "after")
	return data
}

func TestOnlyANewerReleaseMakesACopy(t *testing.T) {
	for version, want := range map[string]string{"dev": "before", "0.9.0+def": "before", "0.8.0": "before", "0.10.0": "after"} {
		data := upgradedFolder(t)
		must(t, Prepare(t.Context(), data, version, time.Now()))
		expectParts(t, filepath.Join(data, Folder, CopyName), want)
	}
}

func TestExpiredCopyIsRemoved(t *testing.T) {
	data := upgradedFolder(t)
	must(t, Prepare(t.Context(), data, "0.9.0", time.Now().Add(Retention+time.Hour)))
	if _, err := RollBack(t.Context(), data, time.Now()); !fault.Is(err, fault.NotFound) || exists(filepath.Join(data, Folder)) {
		t.Errorf("it is still there: %v", err)
	}
}

func TestNoCopyOrRollbackWhileRunning(t *testing.T) {
	data := upgradedFolder(t)
	held, err := store.Lock(filepath.Join(data, "store"))
	must(t, err)
	defer held.Close()
	_, err = RollBack(t.Context(), data, time.Now())
	if preparing := Prepare(t.Context(), data, "1.0.0", time.Now()); !fault.Is(err, fault.InUse) || !fault.Is(preparing, fault.InUse) {
		t.Error(err, preparing)
	}
	expectParts(t, data, "after")
}

func TestInterruptedRollbackIsCompleted(t *testing.T) {
	for done := range 2*len(copiedParts) + 1 {
		data := upgradedFolder(t)
		must(t, beginRollback(t.Context(), data, "aside"))
		for step := range done {
			part := copiedParts[step/2]
			if step%2 == 0 {
				must(t, os.Rename(filepath.Join(data, part), filepath.Join(data, "aside", part)))
			} else {
				must(t, os.Rename(filepath.Join(data, Folder, restoringName, part), filepath.Join(data, part)))
			}
		}
		must(t, Prepare(t.Context(), data, "dev", time.Now()))
		expectParts(t, data, "before")
		expectParts(t, filepath.Join(data, "aside"), "after")
	}
}

func TestUnfinishedUploadsAreNotCopied(t *testing.T) {
	data, partial := upgradedFolder(t), filepath.Join("store", "blobs", "partial")
	must(t, os.MkdirAll(filepath.Join(data, partial), 0o700))
	for _, name := range []string{"up-1", "requested-download"} {
		must(t, os.WriteFile(filepath.Join(data, partial, name), nil, 0o600))
	}
	must(t, Prepare(t.Context(), data, "1.0.0", time.Now()))
	if copied, err := os.ReadDir(filepath.Join(data, Folder, CopyName, partial)); len(copied) != 1 || copied[0].Name() == "up-1" {
		t.Errorf("the copy holds %v: %v", copied, err)
	}
}
