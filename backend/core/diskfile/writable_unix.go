//go:build unix

package diskfile

import "syscall"

// checkWritable fails if this user may not create files in a folder.
func checkWritable(folder string) error {
	const writeAndSearch = 0o3
	return syscall.Access(folder, writeAndSearch)
}
