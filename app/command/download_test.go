//go:build unix

package command_test

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"holdfast/app/apptest"
	"holdfast/app/command"
)

func TestAFailedExportNamesTheAttachmentAndKeepsTheExistingFile(t *testing.T) {
	folder, out := t.TempDir(), t.TempDir()
	p := apptest.Wrap(createSite(t, folder))
	p.Attach(t, p.ReportIncident(t).String(), "invoice.txt", "text/plain", []byte("42 euros"))
	p.Settle(t)
	p.Stop(t)
	file, link := filepath.Join(out, "export.jsonl"), filepath.Join(out, "latest.jsonl")
	must(t, os.WriteFile(file, nil, 0o640))
	must(t, os.Symlink(file, link))
	expectOutput(t, command.ExitDone, "Wrote", "export", link, "--data", folder)
	good, err := os.ReadFile(file)
	must(t, err)
	apptest.AssertContains(t, string(good), "invoice.txt")

	// A link to itself cannot be opened, not even by root.
	blobs, _ := filepath.Glob(filepath.Join(folder, "store", "blobs", "??", "*"))
	if len(blobs) != 1 {
		t.Fatalf("the attachments are %v", blobs)
	}
	must(t, os.Remove(blobs[0]))
	must(t, os.Symlink(blobs[0], blobs[0]))
	apptest.AssertContains(t, expectOutput(t, command.ExitFailed, "“invoice.txt” of INC-", "export", file, "--data", folder), blobs[0])
	after, _ := os.ReadFile(file)
	if entries, _ := os.ReadDir(out); string(after) != string(good) || len(entries) != 2 {
		t.Errorf("the export has %d of %d bytes, and its folder holds %v", len(after), len(good), entries)
	}
	expectOutput(t, command.ExitFailed, blobs[0], "doctor", "--data", folder)

	must(t, os.Remove(blobs[0]))
	must(t, os.WriteFile(blobs[0], []byte("42"), 0o600))
	for range 2 { // the first export moves the damaged file aside
		expectOutput(t, command.ExitDone, "lacks the attachment “invoice.txt”", "export", file+".new", "--data", folder)
		apptest.AssertOmits(t, expectOutput(t, command.ExitDone, "Wrote", "export", file, "--data", folder), "lacks")
		if after, _ := os.ReadFile(file); !strings.HasSuffix(string(after), `"data":"NDIgZXVyb3M="}`+"\n") {
			t.Errorf("the last copy of the attachment was overwritten:\n%s", after)
		}
	}
}

func TestACompressedFileIsRefusedWithAdvice(t *testing.T) {
	folder, file := t.TempDir(), filepath.Join(t.TempDir(), "export.jsonl.gz")
	apptest.Wrap(createSite(t, folder)).Stop(t)
	must(t, os.WriteFile(file, []byte("\x1f\x8b\x08"+strings.Repeat("\x00", 20)), 0o600))
	expectOutput(t, command.ExitFailed, "Unpack it", "import", file, "--data", folder)
}
