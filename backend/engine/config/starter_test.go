package config_test

import (
	"crypto/sha256"
	"fmt"
	"maps"
	"slices"
	"testing"

	"holdfast/backend/core/i18n"
	"holdfast/backend/engine/config"
)

// Devices of different releases can share a configuration history only if they compute the same root commit.
func TestFirstCommitNeverChanges(t *testing.T) {
	const released = "51eb505c5d367fa828c2605be8cea49abda08c54c4c814365fa2dcd3186b5dd2"
	tree, err := config.FirstCommit()
	if err != nil {
		t.Fatal(err)
	}
	var content []byte
	for _, file := range slices.Sorted(maps.Keys(tree)) {
		content = fmt.Appendf(content, "%s\x00%s\x00", file, tree[file])
	}
	if got := fmt.Sprintf("%x", sha256.Sum256(content)); got != released {
		t.Errorf("the files in firstcommit have the checksum %s; restore them and edit the folder starter instead", got)
	}
}

func TestStarterFallsBackToEnglish(t *testing.T) {
	english, err := config.Starter()
	if err != nil {
		t.Fatal(err)
	}
	for _, tag := range []string{"en", "tlh", i18n.PseudoTag} {
		if tree, err := config.StarterIn(i18n.For(tag)); err != nil || !maps.Equal(tree, english) {
			t.Errorf("the starter configuration for %q is not the English one: %v", tag, err)
		}
	}
}
