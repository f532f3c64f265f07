package node_test

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"holdfast/backend/core/waittest"
	"holdfast/backend/engine/record"
	"holdfast/sync/node/nodetest"
)

// Fifty entries are far below the number at which Raft takes a snapshot by itself.
func TestAFewLargeEntriesCauseASnapshot(t *testing.T) {
	device, dir := nodetest.NewSigner("desktop"), t.TempDir()
	s := nodetest.Store(t, t.TempDir(), device)
	startEmbedded(t, s, device, dir)
	commit := func(count int) {
		for range count {
			id := nodetest.NewID()
			draft := nodetest.Ticket(id, "A pasted log")
			draft.Mutations = append(draft.Mutations, record.Mutation{
				Op: record.OpText, Record: id, Field: "description", Value: record.Text(strings.Repeat("x", 180<<10)),
			})
			appendAll(t, s, draft)
		}
		waitAllCommitted(t, s)
	}
	mark := func() string {
		content, _ := os.ReadFile(filepath.Join(dir, "snapshot")) // missing until the first snapshot
		return string(content)
	}
	commit(1)
	before := mark()
	commit(49)
	waittest.True(t, "a new snapshot", func() bool { return mark() != before })
}
