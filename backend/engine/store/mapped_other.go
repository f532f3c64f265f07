//go:build !windows

package store

// flushMapped has nothing to do where syncing a file covers what was written through memory.
func flushMapped(string) error { return nil }
