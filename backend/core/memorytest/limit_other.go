//go:build !linux

package memorytest

func limitMemory(uint64) error { return nil }
