package config

import (
	"context"
	"errors"
	"io"
	"maps"
	"slices"
	"strings"
	"time"

	"github.com/go-git/go-git/v5/plumbing"
	"github.com/go-git/go-git/v5/plumbing/object"

	"holdfast/backend/engine/record/textmerge"
)

// Version is one commit in the history.
type Version struct {
	Hash    Hash
	Parents []Hash
	Author  string
	Email   string
	At      time.Time // in UTC, to the second
	Message string
}

// Version returns the metadata of one commit.
func (r *Repository) Version(commit Hash) (Version, error) {
	r.mu.Lock()
	defer r.mu.Unlock()
	c, err := readCommit(r.storage(), commit)
	if err != nil {
		return Version{}, err
	}
	return versionOf(c), nil
}

// versionOf converts a git commit to its metadata.
func versionOf(c *object.Commit) Version {
	v := Version{
		Hash:    Hash(c.Hash.String()),
		Author:  c.Author.Name,
		Email:   c.Author.Email,
		At:      c.Author.When.UTC(),
		Message: strings.TrimRight(c.Message, "\n"),
	}
	for _, parent := range c.ParentHashes {
		v.Parents = append(v.Parents, Hash(parent.String()))
	}
	return v
}

// Log returns up to limit commits from the history of from, newest first. If path is set, it returns only commits that changed that
// file.
func (r *Repository) Log(ctx context.Context, from Hash, path string, limit int) ([]Version, error) {
	r.mu.Lock()
	defer r.mu.Unlock()
	start, err := readCommit(r.storage(), from)
	if err != nil {
		return nil, err
	}
	iter := object.NewCommitIterCTime(start, nil, nil)
	defer iter.Close()
	var versions []Version
	for len(versions) < limit {
		if err := ctx.Err(); err != nil {
			return nil, err
		}
		c, err := iter.Next()
		if errors.Is(err, io.EOF) {
			break
		}
		if err != nil {
			return nil, wrapCorrupt(err, "config.Log")
		}
		changed, err := changesFile(c, path)
		if err != nil {
			return nil, err
		}
		if changed {
			versions = append(versions, versionOf(c))
		}
	}
	return versions, nil
}

// changesFile reports whether a file differs between a commit and every one of its parents. It is always true for an empty path.
func changesFile(c *object.Commit, path string) (bool, error) {
	if path == "" {
		return true, nil
	}
	now, err := blobAt(c, path)
	if err != nil {
		return false, err
	}
	if c.NumParents() == 0 {
		return !now.IsZero(), nil
	}
	for i := range c.NumParents() {
		parent, err := c.Parent(i)
		if err != nil {
			return false, wrapCorrupt(err, "config.Log")
		}
		before, err := blobAt(parent, path)
		if err != nil || before == now {
			return false, err
		}
	}
	return true, nil
}

// blobAt returns the hash of a file in a commit, or the zero hash if there is no such file.
func blobAt(c *object.Commit, path string) (plumbing.Hash, error) {
	tree, err := c.Tree()
	if err != nil {
		return plumbing.ZeroHash, wrapCorrupt(err, "config.Log")
	}
	entry, err := tree.FindEntry(path)
	if err != nil {
		return plumbing.ZeroHash, nil
	}
	return entry.Hash, nil
}

// IsAncestor reports whether following parents from commit leads to ancestor; every commit is its own ancestor.
func (r *Repository) IsAncestor(ancestor, commit Hash) (bool, error) {
	r.mu.Lock()
	defer r.mu.Unlock()
	s := r.storage()
	a, err := readCommit(s, ancestor)
	if err != nil {
		return false, err
	}
	c, err := readCommit(s, commit)
	if err != nil {
		return false, err
	}
	is, err := a.IsAncestor(c)
	return is, wrapCorrupt(err, "config.IsAncestor")
}

// FileDiff is what differs in one file.
type FileDiff struct {
	Path   string
	Change FileChange
	Lines  []textmerge.Line
}

// FileChange says whether a file was added, removed or changed.
type FileChange string

// The kinds of change of a file.
const (
	FileAdded   FileChange = "added"
	FileRemoved FileChange = "removed"
	FileChanged FileChange = "changed"
)

// Diff returns the differences between two commits, sorted by path. An empty hash stands for no files. Files that left a former folder are
// listed only if nothing else differs, as in the commit that moved them.
func (r *Repository) Diff(ctx context.Context, from, to Hash) ([]FileDiff, error) {
	r.mu.Lock()
	defer r.mu.Unlock()
	s := r.cachedStorage()
	var stored [2]Tree
	for i, commit := range []Hash{from, to} {
		files, err := readBlobs(s, commit)
		if err != nil {
			return nil, err
		}
		if stored[i], err = readTexts(ctx, s, files); err != nil {
			return nil, err
		}
	}
	before, after := maps.Clone(stored[0]).withCurrentPaths(), maps.Clone(stored[1]).withCurrentPaths()
	if maps.Equal(before, after) && len(formerFiles(stored[1])) == 0 {
		before = stored[0]
	}
	paths := slices.Compact(slices.Sorted(slices.Values(append(sortedKeys(before), sortedKeys(after)...))))
	var diffs []FileDiff
	for _, path := range paths {
		if err := ctx.Err(); err != nil {
			return nil, err
		}
		was, existed := before[path]
		is, exists := after[path]
		if was == is && existed == exists {
			continue
		}
		d := FileDiff{Path: path, Change: FileChanged, Lines: textmerge.Diff(was, is)}
		if !existed {
			d.Change = FileAdded
		} else if !exists {
			d.Change = FileRemoved
		}
		diffs = append(diffs, d)
	}
	return diffs, nil
}
