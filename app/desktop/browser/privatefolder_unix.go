//go:build unix

package browser

import (
	"io/fs"
	"os"
	"syscall"
)

// isPrivateFolder reports whether info describes a folder that only its owner can access. The owner must be this user or that of
// the data folder, so that root can reach a Holdfast that runs as another user.
func isPrivateFolder(info fs.FileInfo, dataFolder string) bool {
	if !info.IsDir() || info.Mode().Perm()&0o077 != 0 {
		return false
	}
	if ownerOf(info) == os.Geteuid() {
		return true
	}
	data, err := os.Stat(dataFolder)
	return err == nil && ownerOf(data) == ownerOf(info)
}

// ownerOf returns the user id of a file's owner.
func ownerOf(info fs.FileInfo) int { return int(info.Sys().(*syscall.Stat_t).Uid) }
