package config

import (
	"context"
	"path"
	"strings"

	"github.com/go-git/go-git/v5/plumbing"

	"holdfast/backend/core/feature"
	"holdfast/backend/core/i18n"
)

// UnifiedFolders is needed to move the files of the former folders, and to publish a dashboard or a rule that posts to a chat. A node of
// 0.4 would reject the configuration, or would not post.
var UnifiedFolders = feature.Feature{Since: "0.5.0", Refusal: i18n.T(
	"config.unifiedFoldersOff",
	"Dashboards, and rules that post to a chat, cannot be published until all sync nodes run version 0.5. Upgrade the nodes first.",
)}

// move pairs the pattern of a folder that stored versions may have with the pattern at which its files are read.
type move struct{ former, current string }

var (
	// The suffix keeps a rule apart from one of the same name, and tells its identity without any change to its text.
	chatRules = move{"chat-rules/*.yaml", "automation/*.chat-rule.yaml"}
	moves     = []move{chatRules, {"extended-dashboards/*.yaml", filesDashboard}}
)

// rename returns the path that matches the pattern to as file matches the pattern from, or false if it does not match.
func rename(file, from, to string) (string, bool) {
	folder, suffix, _ := strings.Cut(from, "*")
	name, isInFolder := strings.CutPrefix(file, folder)
	name, hasSuffix := strings.CutSuffix(name, suffix)
	if !isInFolder || !hasSuffix || strings.Contains(name, "/") {
		return file, false
	}
	return strings.Replace(to, "*", name, 1), true
}

// currentPath returns the path at which a file of a former folder is read. For any other file it returns that file and false.
func currentPath(file string) (string, bool) {
	for _, m := range moves {
		if current, isFormer := rename(file, m.former, m.current); isFormer {
			return current, true
		}
	}
	return file, false
}

// formerPath is the inverse of currentPath.
func formerPath(file string) (string, bool) {
	for _, m := range moves {
		if former, mayHaveMoved := rename(file, m.current, m.former); mayHaveMoved {
			return former, true
		}
	}
	return file, false
}

// RuleIdentity returns the path from which a rule's order, and its keys in logged runs and confirmations, are derived. Moving the file out
// of a former folder does not change it.
func RuleIdentity(file string) string {
	identity, _ := rename(file, chatRules.current, chatRules.former)
	return identity
}

// NeedsUnifiedFolders reports whether adding or changing a file of this configuration needs UnifiedFolders.
func (c *Configuration) NeedsUnifiedFolders(file string) bool {
	_, mayHaveMoved := formerPath(file)
	for i := range c.Automation {
		if do := &c.Automation[i].Do; do.File == file && len(do.Chat) > 0 {
			return true
		}
	}
	return mayHaveMoved
}

// formerFiles returns the current path of each file that is in a former folder, by its path there.
func formerFiles[Files ~map[string]Content, Content any](files Files) map[string]string {
	found := map[string]string{}
	for file := range files {
		if current, isFormer := currentPath(file); isFormer {
			found[file] = current
		}
	}
	return found
}

// withCurrentPaths moves the files of the former folders within a tree, and returns it. Every stored version is read through it, so
// loading, comparing and merging never meet those folders. A moved file takes precedence over one at its new path, which it keeps as a
// comment: that is a dashboard that it has always hidden, or an earlier version of itself.
func (t Tree) withCurrentPaths() Tree {
	for former, current := range formerFiles(t) {
		text := t[former]
		if replaced, exists := t[current]; exists && replaced != text {
			text = strings.TrimSuffix(text, "\n") + "\n\n# This file replaced the following one:\n"
			for line := range strings.SplitSeq(replaced, "\n") {
				if line != "" && !strings.HasPrefix(line, "#") { // Otherwise the comment would grow with each replacement.
					text += "# " + line + "\n"
				}
			}
		}
		t[current] = text
		delete(t, former)
	}
	return t
}

// MoveFormerFiles returns a successor of a commit that stores each file where it is read, or the commit itself if it does so. The texts
// are stored exactly as they are read, because whoever changes a rule's text becomes responsible for it.
func (r *Repository) MoveFormerFiles(ctx context.Context, commit Hash, info CommitInfo) (Hash, error) {
	r.mu.Lock()
	defer r.mu.Unlock()
	s := r.storage()
	files, err := readBlobs(s, commit)
	moved := formerFiles(files)
	if err != nil || len(moved) == 0 {
		return commit, err
	}
	tree, err := readTree(ctx, s, commit)
	if err != nil {
		return "", err
	}
	if err := checkPaths(sortedKeys(tree)); err != nil {
		return "", err
	}
	for former, current := range moved {
		delete(files, former)
		if files[current], err = r.writeObject(s, plumbing.BlobObject, []byte(tree[current])); err != nil {
			return "", err
		}
	}
	return r.writeCommit(s, []Hash{commit}, files, info)
}

// ruleKey returns the key by which the log of runs names the rule in a file.
func ruleKey(file string) string {
	if identity := RuleIdentity(file); identity != file {
		return strings.TrimSuffix(identity, path.Ext(identity))
	}
	return KeyOf(file)
}
