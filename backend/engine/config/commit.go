package config

import (
	"cmp"
	"context"
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"
	"unicode"
	"unicode/utf8"

	"github.com/go-git/go-git/v5/plumbing"

	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/engine/record/textmerge"
)

// CommitInfo holds the author, time and message of a commit.
type CommitInfo struct {
	Author  string
	Email   string // may be empty
	At      time.Time
	Message string
}

// FileEdit replaces the content of one file, or removes the file.
type FileEdit struct {
	Path    string
	Content string // normalised to LF and NFC when it is committed
	Remove  bool
}

// Commit applies the edits to the files of the first parent, stores the result as a commit and returns its hash. It moves no branch. No
// parents make a root commit, and two make a merge. The same parents, edits and info produce the same hash on every device, because the
// time is stored only as UTC seconds. If there is one parent and nothing changes, that parent is returned. Paths that are not portable
// cause an Invalid fault.
func (r *Repository) Commit(ctx context.Context, parents []Hash, edits []FileEdit, info CommitInfo) (Hash, error) {
	r.mu.Lock()
	defer r.mu.Unlock()
	s := r.storage()
	first := Hash("")
	if len(parents) > 0 {
		first = parents[0]
	}
	before, err := readBlobs(s, first)
	if err != nil {
		return "", err
	}
	after, err := r.applyEdits(ctx, s, before, edits)
	if err != nil {
		return "", err
	}
	if len(parents) == 1 && maps.Equal(before, after) {
		return first, nil
	}
	return r.writeCommit(s, parents, after, info)
}

// applyEdits stores the edited files as normalised git blobs, and returns a copy of before with the edits and removals applied. It stores
// nothing and fails if a file is not text or exceeds maxFileBytes, or if the resulting paths are invalid.
func (r *Repository) applyEdits(ctx context.Context, s *objectStore, before blobs, edits []FileEdit) (blobs, error) {
	const op = "config.Commit"
	after := maps.Clone(before)
	for _, c := range edits {
		if former, mayHaveMoved := formerPath(c.Path); mayHaveMoved {
			delete(after, former) // It would hide the edit.
		}
		if c.Remove {
			delete(after, c.Path)
			continue
		}
		if !utf8.ValidString(c.Content) || strings.ContainsRune(c.Content, 0) {
			return nil, fault.New(fault.Invalid, op, i18n.T("config.notText", "The file “{{.file}}” is not a text file.", "file", c.Path))
		}
		if len(c.Content) > maxFileBytes {
			return nil, fault.New(
				fault.Invalid, op,
				i18n.T(
					"config.namedFileTooLarge", "The file “{{.file}}” is larger than {{.limit}} KiB.", "file", c.Path, "limit",
					maxFileBytes>>10,
				),
			)
		}
		after[c.Path] = plumbing.ZeroHash
	}
	if err := checkPaths(sortedKeys(after)); err != nil {
		return nil, err
	}
	for _, c := range edits {
		if c.Remove {
			continue
		}
		if err := ctx.Err(); err != nil {
			return nil, err
		}
		hash, err := r.writeObject(s, plumbing.BlobObject, []byte(textmerge.Normalise(c.Content)))
		if err != nil {
			return nil, err
		}
		after[c.Path] = hash
	}
	return after, nil
}

// writeCommit stores the trees and the commit object.
func (r *Repository) writeCommit(s *objectStore, parents []Hash, files blobs, info CommitInfo) (Hash, error) {
	root, err := r.writeTree(s, files)
	if err != nil {
		return "", err
	}
	var b strings.Builder
	fmt.Fprintf(&b, "tree %s\n", root)
	for i, parent := range parents {
		if slices.Contains(parents[:i], parent) {
			continue
		}
		if _, err := readCommit(s, parent); err != nil {
			return "", err
		}
		fmt.Fprintf(&b, "parent %s\n", parent)
	}
	signature := fmt.Sprintf(
		"%s <%s> %d +0000", sanitizeIdentity(info.Author, "Holdfast"), sanitizeIdentity(info.Email, ""), max(info.At.Unix(), 0),
	)
	fmt.Fprintf(&b, "author %s\ncommitter %s\n\n%s\n", signature, signature, sanitizeMessage(info.Message))
	hash, err := r.writeObject(s, plumbing.CommitObject, []byte(b.String()))
	return Hash(hash.String()), err
}

// sanitizeIdentity makes a name or address safe for git's one-line author format. It returns fallback if nothing is left.
func sanitizeIdentity(text, fallback string) string {
	kept := strings.Map(func(c rune) rune {
		if unicode.IsControl(c) || strings.ContainsRune("<>", c) {
			return -1
		}
		return c
	}, textmerge.Normalise(strings.ToValidUTF8(text, "")))
	if kept = strings.Trim(kept, " .,:;\"'\\"); kept == "" {
		return fallback
	}
	return kept
}

// sanitizeMessage normalises a commit message, and supplies a default for an empty one.
func sanitizeMessage(text string) string {
	text = strings.TrimSpace(textmerge.Normalise(strings.ToValidUTF8(strings.ReplaceAll(text, "\x00", ""), "")))
	return cmp.Or(text, "Change the configuration")
}
