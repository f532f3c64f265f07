package config

import (
	"cmp"
	"context"
	"maps"
	"slices"
	"strings"

	"github.com/go-git/go-git/v5/plumbing/object"

	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/engine/record/textmerge"
)

// FileConflict is a file that a person has to merge by hand.
type FileConflict struct {
	Path string
	What string // why, in one sentence
	// Base, Ours and Theirs are the three contents; Missing lists which of them ("base", "ours", "theirs") do not exist.
	Base, Ours, Theirs string
	Missing            []string
	// Merged holds the changes of both sides. Where they overlap, one version follows the other. Contested Markdown is marked.
	Merged string
}

// IsRemovedBy reports whether a side, "ours" or "theirs", removed the file that the other one edited.
func (c FileConflict) IsRemovedBy(side string) bool { return slices.Equal(c.Missing, []string{side}) }

// MergeResult is the outcome of a merge: a commit, or the conflicts that prevented one. MergeKeepingBoth sets both.
type MergeResult struct {
	Commit    Hash
	Conflicts []FileConflict
}

// Merge merges two commits, file by file and then line by line, and commits the result with both as parents. If there are conflicts, it
// returns them and commits nothing. If one commit already contains the other, it returns that one. An empty base means their merge base.
// It moves no branch.
func (r *Repository) Merge(ctx context.Context, base, ours, theirs Hash, info CommitInfo) (MergeResult, error) {
	r.mu.Lock()
	defer r.mu.Unlock()
	s := r.storage()
	common, err := mergeBase(s, ours, theirs)
	if err != nil {
		return MergeResult{}, err
	}
	switch common {
	case theirs:
		return MergeResult{Commit: ours}, nil
	case ours:
		return MergeResult{Commit: theirs}, nil
	}
	base = cmp.Or(base, common)
	return r.mergeAndCommit(ctx, s, base, ours, theirs, []Hash{ours, theirs}, info)
}

// MergeKeepingBoth is like Merge, but commits despite conflicts. It keeps both versions of the lines that both sides changed, and a file
// that one removed and the other changed. The conflicts are still returned, for a person to review. It fails if file names collide.
func (r *Repository) MergeKeepingBoth(ctx context.Context, ours, theirs Hash, info CommitInfo) (MergeResult, error) {
	merged, err := r.Merge(ctx, "", ours, theirs, info)
	if err != nil || merged.Commit != "" {
		return merged, err
	}
	r.mu.Lock()
	defer r.mu.Unlock()
	s := r.storage()
	common, err := mergeBase(s, ours, theirs)
	if err != nil {
		return MergeResult{}, err
	}
	trees, err := readMergeTrees(ctx, s, common, ours, theirs)
	if err != nil {
		return MergeResult{}, err
	}
	kept, _ := mergeTrees(trees[0], trees[1], trees[2])
	for _, conflict := range merged.Conflicts {
		if conflict.Merged != "" { // a collision may name a folder
			kept[conflict.Path] = conflict.Merged
		}
	}
	before, err := readBlobs(s, ours)
	if err != nil {
		return MergeResult{}, err
	}
	after, err := r.applyEdits(ctx, s, before, editsBetween(trees[1], kept))
	if err != nil {
		return MergeResult{}, err
	}
	merged.Commit, err = r.writeCommit(s, []Hash{ours, theirs}, after, info)
	return merged, err
}

// Revert undoes the changes that a commit made to its first parent, and commits the result on top of head. It moves no branch. Later
// changes to the same lines cause conflicts.
func (r *Repository) Revert(ctx context.Context, head, commit Hash, info CommitInfo) (MergeResult, error) {
	r.mu.Lock()
	defer r.mu.Unlock()
	s := r.storage()
	c, err := readCommit(s, commit)
	if err != nil {
		return MergeResult{}, err
	}
	if c.NumParents() == 0 {
		return MergeResult{}, fault.New(
			fault.Invalid, "config.Revert",
			i18n.T("config.revertFirst", "The first version cannot be reverted, because there is no earlier version."),
		)
	}
	return r.mergeAndCommit(ctx, s, commit, head, Hash(c.ParentHashes[0].String()), []Hash{head}, info)
}

// mergeAndCommit merges three versions and, unless there are conflicts, commits the result with the given parents.
func (r *Repository) mergeAndCommit(
	ctx context.Context, s *objectStore, base, ours, theirs Hash, parents []Hash, info CommitInfo,
) (MergeResult, error) {
	trees, err := readMergeTrees(ctx, s, base, ours, theirs)
	if err != nil {
		return MergeResult{}, err
	}
	merged, conflicts := mergeTrees(trees[0], trees[1], trees[2])
	if len(conflicts) > 0 {
		return MergeResult{Conflicts: conflicts}, nil
	}
	before, err := readBlobs(s, ours)
	if err != nil {
		return MergeResult{}, err
	}
	after, err := r.applyEdits(ctx, s, before, editsBetween(trees[1], merged))
	if err != nil {
		return MergeResult{}, err
	}
	if len(parents) == 1 && maps.Equal(before, after) {
		return MergeResult{Commit: ours}, nil
	}
	commit, err := r.writeCommit(s, parents, after, info)
	return MergeResult{Commit: commit}, err
}

// readMergeTrees reads the files of the merge base, which may be empty, and of both sides.
func readMergeTrees(ctx context.Context, s *objectStore, base, ours, theirs Hash) (trees [3]Tree, err error) {
	for i, commit := range []Hash{base, ours, theirs} {
		if commit == "" {
			trees[i] = Tree{}
		} else if trees[i], err = readTree(ctx, s, commit); err != nil {
			return trees, err
		}
	}
	return trees, nil
}

// editsBetween returns the edits that turn one tree into another.
func editsBetween(from, to Tree) []FileEdit {
	var edits []FileEdit
	for _, path := range sortedKeys(from) {
		if _, kept := to[path]; !kept {
			edits = append(edits, FileEdit{Path: path, Remove: true})
		}
	}
	for _, path := range sortedKeys(to) {
		if old, existed := from[path]; !existed || old != to[path] {
			edits = append(edits, FileEdit{Path: path, Content: to[path]})
		}
	}
	return edits
}

// ForkPoint returns the version from which a draft's own changes count: its merge base with the published one, or else that one itself.
func (r *Repository) ForkPoint(published, draft Hash) (Hash, error) {
	if published == draft {
		return published, nil
	}
	r.mu.Lock()
	defer r.mu.Unlock()
	base, err := mergeBase(r.storage(), published, draft)
	base = cmp.Or(base, published)
	return base, err
}

// mergeBase returns the best common ancestor, or "" if the histories are unrelated. Of several, as after criss-cross merges, it picks
// the newest and then the smallest hash, so that every device picks the same.
func mergeBase(s *objectStore, ours, theirs Hash) (Hash, error) {
	a, err := readCommit(s, ours)
	if err != nil {
		return "", err
	}
	b, err := readCommit(s, theirs)
	if err != nil {
		return "", err
	}
	bases, err := a.MergeBase(b)
	if err != nil || len(bases) == 0 {
		return "", wrapCorrupt(err, "config.Merge")
	}
	best := slices.MinFunc(bases, func(x, y *object.Commit) int {
		return cmp.Or(y.Committer.When.Compare(x.Committer.When), strings.Compare(x.Hash.String(), y.Hash.String()))
	})
	return Hash(best.Hash.String()), nil
}

// mergeTrees does a three-way merge, file by file. It returns the files that merged cleanly, and the conflicts sorted by path.
func mergeTrees(base, ours, theirs Tree) (Tree, []FileConflict) {
	merged := Tree{}
	var conflicts []FileConflict
	all := slices.Concat(sortedKeys(base), sortedKeys(ours), sortedKeys(theirs))
	slices.Sort(all)
	for _, path := range slices.Compact(all) {
		content, keep, conflict := mergeFile(path, base, ours, theirs)
		if conflict != nil {
			conflicts = append(conflicts, *conflict)
		} else if keep {
			merged[path] = content
		}
	}
	if file, other, found := findCollision(sortedKeys(merged)); found && len(conflicts) == 0 {
		conflicts = append(conflicts, FileConflict{
			Path: strings.TrimSuffix(file, "/"),
			What: "Its name collides with " + other + " on some operating systems. Rename one of the files.", Base: base[file],
			Ours: ours[file], Theirs: theirs[file], Missing: missingSides(file, base, ours, theirs), Merged: merged[file],
		})
	}
	return merged, conflicts
}

// mergeFile does a three-way merge of one file. keep says whether the file exists afterwards. If the versions conflict, keep is false and
// conflict describes why.
func mergeFile(path string, base, ours, theirs Tree) (content string, keep bool, conflict *FileConflict) {
	b, inBase := base[path]
	o, inOurs := ours[path]
	t, inTheirs := theirs[path]
	switch {
	case inOurs == inTheirs && o == t, inTheirs == inBase && t == b:
		return o, inOurs, nil
	case inOurs == inBase && o == b:
		return t, inTheirs, nil
	}
	conflict = &FileConflict{Path: path, Base: b, Ours: o, Theirs: t, Missing: missingSides(path, base, ours, theirs), Merged: o}
	if !inOurs {
		conflict.What, conflict.Merged = "The file was removed in this version and edited in the other.", t
		return "", false, conflict
	}
	if !inTheirs {
		conflict.What = "The file was edited in this version and removed in the other."
		return "", false, conflict
	}
	var result textmerge.Result
	// In YAML, a line's meaning depends on its neighbours: a key that is added beside a removed entry would join another entry.
	isProse := strings.HasSuffix(path, ".md")
	if isProse { // Its overlaps are marked, because no validation would notice two versions of a line.
		result, content = mergeImported(b, o, t)
	} else {
		result = textmerge.Merge(b, o, t)
		content = result.Text
	}
	if result.Clean || !result.Overlaps && isProse {
		return content, true, nil
	}
	conflict.What, conflict.Merged = "Both versions edit the same lines or adjacent ones.", content
	return "", false, conflict
}

// missingSides returns the names of the sides ("base", "ours", "theirs") that do not have a file.
func missingSides(path string, base, ours, theirs Tree) []string {
	var names []string
	for i, tree := range []Tree{base, ours, theirs} {
		if _, exists := tree[path]; !exists {
			names = append(names, []string{"base", "ours", "theirs"}[i])
		}
	}
	return names
}
