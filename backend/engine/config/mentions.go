package config

import (
	"fmt"
	"slices"

	"holdfast/backend/engine/reference"
)

// captions are the keys whose values are shown to people and never name a record.
var captions = []string{"label", "title", "description", "key", "category", "subcategory"}

// Mentions reports whether a YAML file has a name as one of its values.
func Mentions(content, name string) bool {
	var document any
	return decode(quoteHours(content), &document) == nil && mentions(document, reference.Key(name))
}

func mentions(node any, key string) bool {
	switch node := node.(type) {
	case nil:
		return false
	case []any:
		return slices.ContainsFunc(node, func(item any) bool { return mentions(item, key) })
	case map[string]any:
		for name, value := range node {
			if !slices.Contains(captions, name) && mentions(value, key) {
				return true
			}
		}
		return false
	}
	return reference.Key(fmt.Sprint(node)) == key
}

// ReadFile gives one file of a version, or "" where the version has no such file.
func (r *Repository) ReadFile(commit Hash, path string) (string, error) {
	r.mu.Lock()
	defer r.mu.Unlock()
	storage := r.storage()
	files, err := readBlobs(storage, commit)
	hash, exists := files[path]
	if err != nil || !exists {
		return "", err
	}
	return readText(storage, hash)
}
