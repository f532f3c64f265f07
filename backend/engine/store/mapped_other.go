//go:build !windows

package store

// flushMapped does nothing on systems where syncing a file also covers writes through memory maps.
func flushMapped(string) error { return nil }
