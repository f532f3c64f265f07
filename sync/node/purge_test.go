package node_test

import (
	"bytes"
	"io/fs"
	"os"
	"path/filepath"
	"testing"

	"holdfast/sync/node/nodetest"
)

// A node that was killed before it purged its log after an erasure does so right after its start, before Raft has read the log.
func TestAPurgeRightAfterTheStartLeavesNothing(t *testing.T) {
	const title = "The password is swordfish"
	device, dir := nodetest.NewSigner("desktop"), t.TempDir()
	s := nodetest.Store(t, t.TempDir(), device)
	_, stop := startEmbedded(t, s, device, dir)
	appendAll(t, s, nodetest.Ticket(nodetest.NewID(), title))
	waitAllCommitted(t, s)
	stop()
	if !dirContains(t, dir, title) {
		t.Fatal("the log never held the title: this test shows nothing")
	}
	n, _ := startEmbedded(t, s, device, dir)
	must(t, n.Purge(t.Context()))
	if dirContains(t, dir, title) {
		t.Error("the log still holds what was removed")
	}
}

// dirContains reports whether a file below dir contains a text.
func dirContains(t *testing.T, dir, text string) (found bool) {
	t.Helper()
	must(t, filepath.WalkDir(dir, func(path string, entry fs.DirEntry, err error) error {
		if err != nil || !entry.Type().IsRegular() {
			return err
		}
		raw, err := os.ReadFile(path)
		found = found || bytes.Contains(raw, []byte(text))
		return err
	}))
	return found
}
