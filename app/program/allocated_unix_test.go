//go:build unix

package program

import (
	"io/fs"
	"syscall"
)

// allocated returns the disk space of a file, not counting holes.
func allocated(info fs.FileInfo) int64 {
	if stat, ok := info.Sys().(*syscall.Stat_t); ok {
		return int64(stat.Blocks) * 512
	}
	return info.Size()
}
