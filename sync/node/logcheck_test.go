package node_test

import (
	"flag"
	"os"
	"path/filepath"
	"testing"

	"holdfast/sync/node/nodetest"
)

var flipEvery = flag.Int("flip-every", 37, "flip a bit in every n-th used byte of the Raft log")

// Each round starts from a copy of one log, damages it, and commits one more ticket.
func TestEmbeddedClusterSurvivesAnyFlippedBit(t *testing.T) {
	t.Parallel()
	device := nodetest.NewSigner("desktop")
	original := t.TempDir()
	s := nodetest.Store(t, filepath.Join(original, "store"), device)
	n, stop := startEmbedded(t, s, device, filepath.Join(original, "raft"))
	made, drafts := tickets(3)
	ids := appendAll(t, s, drafts[0])
	waitAllCommitted(t, s)
	must(t, n.TrimLog())
	ids = append(ids, appendAll(t, s, drafts[1])...)
	waitAllCommitted(t, s)
	stop()
	must(t, s.Close())
	for name, every := range map[string]int{"log": *flipEvery * 4, "snapshot": max(*flipEvery/2, 1)} {
		raw, err := os.ReadFile(filepath.Join(original, "raft", name))
		must(t, err)
		used := 0
		for at := range raw {
			if raw[at] == 0 {
				continue
			}
			if used++; used%every != 0 {
				continue
			}
			folder := t.TempDir()
			must(t, os.CopyFS(folder, os.DirFS(original)))
			raw[at] ^= 1 << (at % 8)
			must(t, os.WriteFile(filepath.Join(folder, "raft", name), raw, 0o600))
			raw[at] ^= 1 << (at % 8)
			t.Logf("%s, byte %d", name, at)
			s := nodetest.Store(t, filepath.Join(folder, "store"), device)
			_, stop := startEmbedded(t, s, device, filepath.Join(folder, "raft"))
			all := append(ids[:2:2], appendAll(t, s, drafts[2])...)
			waitAllCommitted(t, s)
			checkOutcomes(t, s, all, made)
			stop()
			must(t, s.Close())
			must(t, os.RemoveAll(folder))
		}
	}
}
