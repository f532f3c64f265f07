package config

import (
	"context"
	"errors"
	"fmt"
	"io"
	"slices"
	"strconv"
	"strings"

	"github.com/go-git/go-git/v5/plumbing"
	"github.com/go-git/go-git/v5/plumbing/filemode"
	"github.com/go-git/go-git/v5/plumbing/object"

	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
)

// blobs maps the path of each file in one version to the hash of its content.
type blobs map[string]plumbing.Hash

// objectHeader returns the header of a loose git object.
func objectHeader(kind plumbing.ObjectType, size int) []byte {
	return []byte(kind.String() + " " + strconv.Itoa(size) + "\x00")
}

// ReadTree returns all files of a commit. Those of former folders have their current paths.
func (r *Repository) ReadTree(ctx context.Context, commit Hash) (Tree, error) {
	r.mu.Lock()
	defer r.mu.Unlock()
	return readTree(ctx, r.cachedStorage(), commit)
}

// readTree returns the content of every file of a commit, by its current path. The caller holds the repository's lock.
func readTree(ctx context.Context, s *objectStore, commit Hash) (Tree, error) {
	files, err := readBlobs(s, commit)
	if err != nil {
		return nil, err
	}
	tree, err := readTexts(ctx, s, files)
	return tree.withCurrentPaths(), err
}

// readTexts returns the content of files by the paths at which they are stored.
func readTexts(ctx context.Context, s *objectStore, files blobs) (Tree, error) {
	tree := make(Tree, len(files))
	for path, hash := range files {
		if err := ctx.Err(); err != nil {
			return nil, err
		}
		text, err := readText(s, hash)
		if err != nil {
			return nil, err
		}
		tree[path] = text
	}
	return tree, nil
}

// readText returns the content of a git blob. The error is a Corrupt fault if it is missing or unreadable.
func readText(s *objectStore, hash plumbing.Hash) (string, error) {
	o, err := s.EncodedObject(plumbing.BlobObject, hash)
	if err != nil {
		return "", wrapCorrupt(err, "config.readText")
	}
	content, err := readObjectContent(o)
	return string(content), wrapCorrupt(err, "config.readText")
}

// readBlobs returns the paths and hashes of a commit's files. It returns none for the empty hash.
func readBlobs(s *objectStore, commit Hash) (blobs, error) {
	const op = "config.readBlobs"
	files := blobs{}
	if commit == "" {
		return files, nil
	}
	c, err := readCommit(s, commit)
	if err != nil {
		return nil, err
	}
	root, err := object.GetTree(s, c.TreeHash)
	if err != nil {
		return nil, wrapCorrupt(err, op)
	}
	walker := object.NewTreeWalker(root, true, nil)
	defer walker.Close()
	for {
		path, entry, err := walker.Next()
		if errors.Is(err, io.EOF) && path == "" { // with a path, go-git means that it could not read that folder
			return files, nil
		}
		if err != nil {
			return nil, wrapCorrupt(err, op)
		}
		if len(files) > maxFiles || strings.Count(path, "/") >= maxFolderDepth {
			return nil, fault.New(
				fault.Invalid, op,
				i18n.T("config.versionTooLarge", "Version {{.version}} has too many files or folders.", "version", commit),
			)
		}
		switch {
		case entry.Mode == filemode.Dir:
		case entry.Mode.IsFile() && entry.Mode != filemode.Symlink:
			files[path] = entry.Hash
		default:
			return nil, fault.New(
				fault.Invalid, op,
				i18n.T(
					"config.versionHasLink", "Version {{.version}} contains “{{.path}}”, which is a link instead of a file.", "version",
					commit, "path", path,
				),
			)
		}
	}
}

// writeTree stores the git trees for a set of files and returns the hash of the root.
func (r *Repository) writeTree(s *objectStore, files blobs) (plumbing.Hash, error) {
	type folder struct {
		files   blobs
		folders map[string]blobs
	}
	top := folder{blobs{}, map[string]blobs{}}
	for path, hash := range files {
		name, rest, deeper := strings.Cut(path, "/")
		if !deeper {
			top.files[name] = hash
			continue
		}
		if top.folders[name] == nil {
			top.folders[name] = blobs{}
		}
		top.folders[name][rest] = hash
	}
	entries := make([]object.TreeEntry, 0, len(top.files)+len(top.folders))
	for name, hash := range top.files {
		entries = append(entries, object.TreeEntry{Name: name, Mode: filemode.Regular, Hash: hash})
	}
	for name, inner := range top.folders {
		hash, err := r.writeTree(s, inner)
		if err != nil {
			return plumbing.ZeroHash, err
		}
		entries = append(entries, object.TreeEntry{Name: name, Mode: filemode.Dir, Hash: hash})
	}
	slices.SortFunc(entries, func(a, b object.TreeEntry) int { return strings.Compare(sortName(a), sortName(b)) })
	var content []byte
	for _, e := range entries {
		content = fmt.Appendf(content, "%o %s\x00", uint32(e.Mode), e.Name)
		content = append(content, e.Hash[:]...)
	}
	return r.writeObject(s, plumbing.TreeObject, content)
}

// sortName returns the key by which git sorts tree entries, which treats a folder's name as ending in a slash.
func sortName(e object.TreeEntry) string {
	if e.Mode == filemode.Dir {
		return e.Name + "/"
	}
	return e.Name
}
