package config

import (
	"bytes"
	"cmp"
	"context"
	"crypto/sha1"
	"errors"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"github.com/go-git/go-git/v5/plumbing"
	"github.com/go-git/go-git/v5/plumbing/filemode"
	"github.com/go-git/go-git/v5/plumbing/object"
	"github.com/go-git/go-git/v5/storage/filesystem"

	"holdfast/backend/core/diskfile"
	"holdfast/backend/core/fault"
)

// asideEnding is what the name of a damaged file gets that is set aside. Neither go-git nor native git looks at it then.
const asideEnding = ".damaged"

// Damaged counts the objects that the commits lead to and that cannot be read, or are not what their names promise. It reads all of their history. What only a
// damaged object leads to is not counted.
func (r *Repository) Damaged(ctx context.Context, commits ...Hash) (int, error) {
	r.mu.Lock()
	defer r.mu.Unlock()
	s := r.storage()
	var rest []link
	for _, commit := range commits {
		rest = append(rest, link{commit.object(), plumbing.CommitObject})
	}
	seen, count := map[plumbing.Hash]bool{}, 0
	for len(rest) > 0 {
		next := rest[len(rest)-1]
		if rest = rest[:len(rest)-1]; seen[next.hash] {
			continue
		}
		if err := ctx.Err(); err != nil {
			return count, err
		}
		seen[next.hash] = true
		links, err := linksFrom(s, next)
		if err != nil {
			count++
		}
		rest = append(rest, links...)
	}
	return count, nil
}

// linksFrom reads one object against its name and gives what it leads to.
func linksFrom(s *filesystem.Storage, from link) ([]link, error) {
	o, err := s.EncodedObject(from.kind, from.hash)
	if err != nil {
		return nil, err
	}
	content, err := contentOf(o)
	if err != nil {
		return nil, err
	}
	if plumbing.ComputeHash(from.kind, content) != from.hash {
		return nil, errors.New("the object is not what its name promises")
	}
	switch from.kind {
	case plumbing.CommitObject:
		return commitLinks(content)
	case plumbing.TreeObject:
		return treeLinks(content)
	}
	return nil, nil
}

// Mend makes the folder one that objects can be read from and written to again: damaged packs and lists of references, which native git makes, are set aside
// beside where they lay. Single damaged objects are replaced as they are written again, by Commit or Unpack.
func (r *Repository) Mend() error {
	r.mu.Lock()
	defer r.mu.Unlock()
	packs, err := filepath.Glob(filepath.Join(r.dir, "objects", "pack", "pack-*.pack"))
	if err != nil {
		return fault.Wrap(err, fault.Internal, "config.Mend", "The packs of the configuration could not be listed.")
	}
	for _, pack := range packs {
		index := strings.TrimSuffix(pack, ".pack") + ".idx"
		content, err := os.ReadFile(pack)
		names, indexErr := os.ReadFile(index)
		if err == nil && indexErr == nil && endsInItsHash(content) && endsInItsHash(names) {
			continue
		}
		if err := setAside(pack, index); err != nil {
			return err
		}
	}
	if _, err := r.storage().Reference("refs/heads/" + asideEnding); errors.Is(err, plumbing.ErrReferenceNotFound) {
		return nil
	}
	return setAside(filepath.Join(r.dir, "packed-refs"))
}

// endsInItsHash reports whether a pack or its index is as it was written.
func endsInItsHash(content []byte) bool {
	if len(content) < sha1.Size {
		return false
	}
	end := len(content) - sha1.Size
	sum := sha1.Sum(content[:end])
	return bytes.Equal(sum[:], content[end:])
}

func setAside(paths ...string) error {
	for _, path := range paths {
		if err := diskfile.Rename(path, path+asideEnding); err != nil && !errors.Is(err, os.ErrNotExist) {
			return fault.Wrap(err, diskfile.Code(err), "config.Mend", "The damaged file "+path+" could not be set aside. Check the rights on it.")
		}
	}
	return nil
}

// Newest names the top folder of the version that was written last, whether or not a commit leads to it; "" when none can be read. Mending writes old ones
// anew, so it is asked before.
func (r *Repository) Newest() Hash {
	r.mu.Lock()
	defer r.mu.Unlock()
	s := r.storage()
	for _, hash := range r.newestFirst() {
		if isRoot(s, hash) {
			return Hash(hash.String())
		}
	}
	return ""
}

// Remnant gives the files of a version by its top folder: as far as they can be read, and otherwise as they are in the commit published. It gives nil for a
// version that was published.
func (r *Repository) Remnant(ctx context.Context, folder, published Hash) (Tree, error) {
	r.mu.Lock()
	defer r.mu.Unlock()
	s := r.storage()
	otherwise, err := readTree(ctx, s, published)
	if err != nil {
		return nil, err
	}
	known, err := readCommit(s, published)
	if err != nil {
		return nil, err
	}
	err = object.NewCommitIterCTime(known, nil, nil).ForEach(func(c *object.Commit) error {
		if c.TreeHash == folder.object() {
			return errPublished
		}
		return ctx.Err()
	})
	if errors.Is(err, errPublished) {
		return nil, nil
	}
	found := Tree{}
	gather(s, folder.object(), "", otherwise, found)
	return found, damaged(err, "config.Remnant")
}

var errPublished = errors.New("this version was published")

// newestFirst gives the objects that lie in files of their own, by when these were written.
func (r *Repository) newestFirst() []plumbing.Hash {
	written := map[plumbing.Hash]time.Time{}
	// The pattern is well formed, and what cannot be looked at cannot be read either.
	files, _ := filepath.Glob(filepath.Join(r.dir, "objects", "[0-9a-f][0-9a-f]", "*"))
	for _, file := range files {
		name := filepath.Base(filepath.Dir(file)) + filepath.Base(file)
		if info, err := os.Stat(file); err == nil && isHash(name) {
			written[plumbing.NewHash(name)] = info.ModTime()
		}
	}
	return slices.SortedFunc(maps.Keys(written), func(a, b plumbing.Hash) int {
		return cmp.Or(written[b].Compare(written[a]), bytes.Compare(a[:], b[:]))
	})
}

// isRoot reports whether a folder is the top one of a version: these have the file of roles.
func isRoot(s *filesystem.Storage, hash plumbing.Hash) bool {
	tree, err := object.GetTree(s, hash)
	return err == nil && slices.ContainsFunc(tree.Entries, func(e object.TreeEntry) bool { return e.Name == fileRoles })
}

// gather reads the files of a folder into found, those that cannot be read from otherwise.
func gather(s *filesystem.Storage, folder plumbing.Hash, path string, otherwise, found Tree) {
	tree, err := object.GetTree(s, folder)
	if err != nil {
		for name, text := range otherwise {
			if strings.HasPrefix(name, path) {
				found[name] = text
			}
		}
		return
	}
	for _, entry := range tree.Entries {
		name := path + entry.Name
		if entry.Mode == filemode.Dir {
			gather(s, entry.Hash, name+"/", otherwise, found)
			continue
		}
		text, err := readText(s, entry.Hash)
		if before, had := otherwise[name]; err != nil && had {
			text, err = before, nil
		}
		if err == nil {
			found[name] = text
		}
	}
}
