//go:build !linux

package store

import "os"

// syncContent makes what stands in a file durable.
func syncContent(f *os.File) error { return f.Sync() }
