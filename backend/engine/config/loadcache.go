package config

import (
	"maps"
	"slices"
	"sync"
)

// loadCacheSize is how many versions a Schema remembers: the published one, the draft, and a few that are being tried.
const loadCacheSize = 4

// loadCache holds the valid configurations that were used last. Publishing validates the same files at several steps, and every status
// of the draft validates them again. The zero value is empty and safe for concurrent use.
type loadCache struct {
	mu      sync.Mutex
	entries []loadedTree // most recently used first
}

// loadedTree is a configuration and the files from which it was loaded.
type loadedTree struct {
	tree   Tree
	config *Configuration
}

// find returns the configuration that was loaded from the same files, or nil.
func (c *loadCache) find(tree Tree) *Configuration {
	c.mu.Lock()
	defer c.mu.Unlock()
	at := slices.IndexFunc(c.entries, func(e loadedTree) bool { return maps.Equal(e.tree, tree) })
	if at < 0 {
		return nil
	}
	found := c.entries[at]
	c.entries = slices.Insert(slices.Delete(c.entries, at, at+1), 0, found)
	return found.config
}

// add remembers a configuration in place of the least recently used one. The tree must not be modified afterwards.
func (c *loadCache) add(tree Tree, config *Configuration) {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.entries = slices.Insert(c.entries[:min(len(c.entries), loadCacheSize-1)], 0, loadedTree{tree, config})
}
