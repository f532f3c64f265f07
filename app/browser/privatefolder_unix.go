//go:build unix

package browser

import (
	"io/fs"
	"os"
	"syscall"
)

// isPrivateFolder reports whether info describes a folder that this user owns and no other user can access.
func isPrivateFolder(info fs.FileInfo) bool {
	stat, ok := info.Sys().(*syscall.Stat_t)
	return ok && info.IsDir() && info.Mode().Perm()&0o077 == 0 && int(stat.Uid) == os.Geteuid()
}
