//go:build unix

package store

import "golang.org/x/sys/unix"

// DiskSpace returns the bytes that are available to this user on the disk that holds name, and the size of that disk.
func DiskSpace(name string) (free, size uint64, err error) {
	var stat unix.Statfs_t
	if err := unix.Statfs(name, &stat); err != nil {
		return 0, 0, err
	}
	return uint64(stat.Bavail) * uint64(stat.Bsize), uint64(stat.Blocks) * uint64(stat.Bsize), nil
}
