package memorytest

import "syscall"

// limitMemory bounds the writable memory, and not the address space, of which Go reserves much more than it uses.
func limitMemory(bytes uint64) error {
	return syscall.Setrlimit(syscall.RLIMIT_DATA, &syscall.Rlimit{Cur: bytes, Max: bytes})
}
