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

	"holdfast/backend/core/diskfile"
	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
)

// damagedSuffix is appended to the name of a damaged file to set it aside. Both go-git and native git then ignore it.
const damagedSuffix = ".damaged"

// CountDamaged returns how many objects in the whole history of the commits are unreadable or do not match their hash. Objects that are
// reachable only through a damaged one are not counted.
func (r *Repository) CountDamaged(ctx context.Context, commits ...Hash) (int, error) {
	r.mu.Lock()
	defer r.mu.Unlock()
	r.recent.Clear() // a repair that follows must see what the disk holds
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
		links, err := readVerifiedLinks(s, next)
		if err != nil {
			count++
		}
		rest = append(rest, links...)
	}
	return count, nil
}

// readVerifiedLinks reads an object, verifies its hash and returns the objects that it refers to.
func readVerifiedLinks(s *objectStore, from link) ([]link, error) {
	o, err := s.EncodedObject(from.kind, from.hash)
	if err != nil {
		return nil, err
	}
	content, err := readObjectContent(o)
	if err != nil {
		return nil, err
	}
	if plumbing.ComputeHash(from.kind, content) != from.hash {
		return nil, errors.New("the object does not match its hash")
	}
	switch from.kind {
	case plumbing.CommitObject:
		return commitLinks(content)
	case plumbing.TreeObject:
		return treeLinks(content)
	}
	return nil, nil
}

// Repair makes the repository readable and writable again by setting aside damaged pack files and a damaged packed-refs file, which
// only native git creates. Damaged loose objects are replaced when Commit or Unpack writes them again. It fails and changes nothing while
// a file is inaccessible, because that file may be intact.
func (r *Repository) Repair() error {
	r.mu.Lock()
	defer r.mu.Unlock()
	for _, folder := range []string{r.dir, r.backupFolder()} {
		if err := diskfile.CheckAccess(folder, os.O_RDONLY, "*", "*/*", "*/*/*"); err != nil {
			return err
		}
	}
	packs, err := filepath.Glob(filepath.Join(r.dir, "objects", "pack", "pack-*.pack"))
	if err != nil {
		return fault.Wrap(
			err, fault.Internal, "config.Repair", i18n.T("config.listPacksFailed", "The configuration's pack files could not be listed."),
		)
	}
	for _, pack := range packs {
		index := strings.TrimSuffix(pack, ".pack") + ".idx"
		content, err := os.ReadFile(pack)
		names, indexErr := os.ReadFile(index)
		if err == nil && indexErr == nil && hasValidChecksum(content) && hasValidChecksum(names) {
			continue
		}
		if err := setAside(pack, index); err != nil {
			return err
		}
	}
	if _, err := r.storage().Reference("refs/heads/" + damagedSuffix); errors.Is(err, plumbing.ErrReferenceNotFound) {
		return nil
	}
	return setAside(filepath.Join(r.dir, "packed-refs"))
}

// hasValidChecksum reports whether a pack or pack index ends in the SHA-1 of its content.
func hasValidChecksum(content []byte) bool {
	if len(content) < sha1.Size {
		return false
	}
	end := len(content) - sha1.Size
	sum := sha1.Sum(content[:end])
	return bytes.Equal(sum[:], content[end:])
}

// setAside renames files by appending damagedSuffix. It ignores missing ones.
func setAside(paths ...string) error {
	for _, path := range paths {
		if err := diskfile.Rename(path, path+damagedSuffix); err != nil && !errors.Is(err, os.ErrNotExist) {
			return fault.Wrap(
				err, diskfile.Code(err), "config.Repair",
				i18n.T(
					"config.quarantineFailed", "The damaged file {{.file}} could not be moved aside. Check its permissions.", "file", path,
				),
			)
		}
	}
	return nil
}

// NewestRootTree returns the root tree that was written last, whether or not a commit refers to it, or "" if none is readable. Call it
// before repairing, which rewrites older objects.
func (r *Repository) NewestRootTree() Hash {
	r.mu.Lock()
	defer r.mu.Unlock()
	s := r.storage()
	for _, hash := range r.looseObjectsNewestFirst() {
		if isRootTree(s, hash) {
			return Hash(hash.String())
		}
	}
	return ""
}

// SalvageTree recovers unpublished edits from a damaged repository. It returns the files of the root tree folder, taking unreadable ones
// from the commit published, or nil if that tree belongs to a commit in the history of published.
func (r *Repository) SalvageTree(ctx context.Context, folder, published Hash) (Tree, error) {
	r.mu.Lock()
	defer r.mu.Unlock()
	s := r.storage()
	files, err := readBlobs(s, published)
	if err != nil {
		return nil, err
	}
	fallback, err := readTexts(ctx, s, files)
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
	salvageFiles(s, folder.object(), "", fallback, found)
	return found.withCurrentPaths(), wrapCorrupt(err, "config.Remnant")
}

var errPublished = errors.New("this version was published")

// looseObjectsNewestFirst returns the loose objects in descending order of modification time.
func (r *Repository) looseObjectsNewestFirst() []plumbing.Hash {
	written := map[plumbing.Hash]time.Time{}
	// Glob fails only for a malformed pattern, and files that cannot be listed cannot be read either.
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

// isRootTree reports whether an object is the root tree of a configuration, which is recognised by its roles file.
func isRootTree(s *objectStore, hash plumbing.Hash) bool {
	tree, err := object.GetTree(s, hash)
	return err == nil && slices.ContainsFunc(tree.Entries, func(e object.TreeEntry) bool { return e.Name == fileRoles })
}

// salvageFiles reads the files of the git tree folder and its subfolders into found, taking unreadable ones from fallback. path is the
// folder's path with a trailing slash, or "" for the root. An unreadable file that fallback lacks is left out.
func salvageFiles(s *objectStore, folder plumbing.Hash, path string, fallback, found Tree) {
	tree, err := object.GetTree(s, folder)
	if err != nil {
		for name, text := range fallback {
			if strings.HasPrefix(name, path) {
				found[name] = text
			}
		}
		return
	}
	for _, entry := range tree.Entries {
		name := path + entry.Name
		if entry.Mode == filemode.Dir {
			salvageFiles(s, entry.Hash, name+"/", fallback, found)
			continue
		}
		text, err := readText(s, entry.Hash)
		if before, had := fallback[name]; err != nil && had {
			text, err = before, nil
		}
		if err == nil {
			found[name] = text
		}
	}
}
