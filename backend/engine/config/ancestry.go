package config

import (
	"context"
	"hash/fnv"
	"log/slog"
	"strings"
	"sync"
)

// Ancestry reads the versions that precede a commit, and keeps what it has read. It is safe for concurrent use.
type Ancestry struct {
	Repository *Repository
	Schema     *Schema
	Log        *slog.Logger

	commits sync.Map // Hash -> *ancestor
}

// ancestor is one version. Loading it is far slower than comparing its digests.
type ancestor struct {
	parent  Hash                  // the version that it replaced; "" for the first
	digests map[string]uint64     // by top-level file or folder
	load    func() *Configuration // nil if it is invalid or unreadable
}

// read returns a version, or nil for "" and for one that cannot be read.
func (a *Ancestry) read(commit Hash) *ancestor {
	if commit == "" {
		return nil
	}
	if known, ok := a.commits.Load(commit); ok {
		return known.(*ancestor)
	}
	found := &ancestor{load: sync.OnceValue(func() *Configuration {
		tree, err := a.Repository.ReadTree(context.Background(), commit)
		if err != nil {
			a.Log.Warn("an earlier configuration version could not be read", "error", err)
			return nil
		}
		loaded, _ := a.Schema.LoadPublished(tree)
		return loaded
	})}
	version, err := a.Repository.Version(commit)
	if err == nil {
		found.digests, err = a.Repository.folderDigests(commit)
	}
	if err != nil {
		a.Log.Warn("an earlier configuration version could not be read", "error", err)
		return nil
	}
	if len(version.Parents) > 0 {
		found.parent = version.Parents[0] // further parents were merged, and were never in force
	}
	a.commits.Store(commit, found)
	return found
}

// folderDigests returns a digest of each top-level file and folder of a commit.
func (r *Repository) folderDigests(commit Hash) (map[string]uint64, error) {
	r.mu.Lock()
	defer r.mu.Unlock()
	files, err := readBlobs(r.cachedStorage(), commit)
	digests := map[string]uint64{}
	for file, content := range files {
		sum := fnv.New64a()
		_, _ = sum.Write([]byte(file + content.String())) // a hash never fails
		digests[topFolder(file)] += sum.Sum64()
	}
	return digests, err
}

// topFolder returns the first element of a path or pattern.
func topFolder(file string) string {
	folder, _, _ := strings.Cut(file, "/")
	return folder
}
