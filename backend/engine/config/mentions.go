package config

import (
	"context"
	"fmt"
	"maps"
	"slices"

	"github.com/go-git/go-git/v5/plumbing"

	"holdfast/backend/engine/reference"
)

// displayKeys are the YAML keys whose values are only displayed and never name a record.
var displayKeys = []string{"label", "title", "description", "key", "category", "subcategory"}

// Mentions reports whether a YAML file may refer to a record by name: one of its values equals name, ignoring case and surrounding
// spaces. Values that are only displayed, such as labels, do not count, and invalid YAML mentions nothing.
func Mentions(content, name string) bool {
	var document any
	return decode(quoteHours(content), &document) == nil && containsValue(document, reference.Key(name))
}

// containsValue reports whether a decoded YAML node contains, at any depth, a value that equals key once it is trimmed and lower-cased. It
// skips the entries that never refer to a record, such as "label" and "description" (see displayKeys).
func containsValue(node any, key string) bool {
	switch node := node.(type) {
	case nil:
		return false
	case []any:
		return slices.ContainsFunc(node, func(item any) bool { return containsValue(item, key) })
	case map[string]any:
		for name, value := range node {
			if !slices.Contains(displayKeys, name) && containsValue(value, key) {
				return true
			}
		}
		return false
	}
	return reference.Key(fmt.Sprint(node)) == key
}

// ReadFile returns one file of a commit, or "" if the commit has no such file.
func (r *Repository) ReadFile(commit Hash, path string) (string, error) {
	r.mu.Lock()
	defer r.mu.Unlock()
	storage := r.cachedStorage()
	files, err := readBlobs(storage, commit)
	if err != nil {
		return "", err
	}
	former, _ := formerPath(path)
	maps.DeleteFunc(files, func(file string, _ plumbing.Hash) bool { return file != path && file != former })
	tree, err := readTexts(context.Background(), storage, files)
	return tree.withCurrentPaths()[path], err
}
