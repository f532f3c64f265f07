//go:build unix

package healthmonitor

import "golang.org/x/sys/unix"

// diskSpace returns the bytes that are available to this user on a folder's file system, and its size. Both are zero if they are unknown.
func diskSpace(folder string) (free, size int64) {
	var stat unix.Statfs_t
	if unix.Statfs(folder, &stat) != nil {
		return 0, 0
	}
	return int64(stat.Bavail) * int64(stat.Bsize), int64(stat.Blocks) * int64(stat.Bsize)
}
