//go:build linux

package main

import (
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"syscall"
)

// cacheEntryName matches the folders that the runtime creates in its cache: unpacked versions, and leftovers of interrupted unpacking.
var cacheEntryName = regexp.MustCompile(`^([0-9a-f]{16}|\.unpacking-\d+)$`)

// ensureUnpacked returns the cache folder that holds the image's files. If they are missing, it deletes unused versions and unpacks them.
// It locks the folder so that other versions do not delete it while this process runs.
func ensureUnpacked(img *image) (string, error) {
	cache, err := openCache()
	if err != nil {
		return "", err
	}
	defer cache.Close()
	// If two instances start at once, one unpacks while the other waits.
	if err := syscall.Flock(int(cache.Fd()), syscall.LOCK_EX); err != nil {
		return "", fmt.Errorf("%s cannot be locked (%w); set XDG_CACHE_HOME to a folder on this computer's own disk", cache.Name(), err)
	}
	folder := filepath.Join(cache.Name(), fmt.Sprintf("%.16s", digest))
	if digest == "" || !img.isUnpackedIn(folder) {
		if err := unpackAgain(img, folder); err != nil {
			return "", err
		}
	}
	return folder, markInUse(folder)
}

// unpackAgain verifies the image, deletes unused versions and replaces folder with a freshly unpacked copy.
func unpackAgain(img *image, folder string) error {
	if err := img.verify(); err != nil {
		return err
	}
	deleteUnusedVersions(filepath.Dir(folder))
	if err := os.RemoveAll(folder); err != nil {
		return fmt.Errorf("%s is incomplete and cannot be replaced (%w); delete it", folder, err)
	}
	return img.unpack(folder)
}

// openCache opens the cache folder, creating it if necessary. It refuses a folder in which another user could have placed a program.
func openCache() (*os.File, error) {
	parent, err := os.UserCacheDir()
	if err != nil {
		return nil, fmt.Errorf("there is no cache folder to unpack into (%w); set HOME or XDG_CACHE_HOME", err)
	}
	path := filepath.Join(parent, "holdfast-appimage")
	if err := os.MkdirAll(path, 0o700); err != nil {
		return nil, fmt.Errorf("its cache folder cannot be made (%w); set XDG_CACHE_HOME to a folder of your own", err)
	}
	refused := fmt.Errorf("%s is not a folder that only you can write; delete it, or set XDG_CACHE_HOME to a folder of your own", path)
	cache, err := os.OpenFile(path, os.O_RDONLY|syscall.O_DIRECTORY|syscall.O_NOFOLLOW, 0)
	if err != nil {
		return nil, refused
	}
	var stat syscall.Stat_t
	if syscall.Fstat(int(cache.Fd()), &stat) != nil || int(stat.Uid) != os.Geteuid() || stat.Mode&0o022 != 0 {
		cache.Close()
		return nil, refused
	}
	return cache, nil
}

// markInUse takes a shared lock on the folder, which AppRun and the program inherit.
func markInUse(folder string) error {
	const minDescriptor = 10 // AppRun may use the descriptors up to 9
	opened, err := os.Open(folder)
	if err != nil {
		return err
	}
	defer opened.Close()
	inherited, _, failure := syscall.Syscall(syscall.SYS_FCNTL, opened.Fd(), syscall.F_DUPFD, minDescriptor)
	if failure != 0 {
		return failure
	}
	return syscall.Flock(int(inherited), syscall.LOCK_SH)
}

// deleteUnusedVersions deletes the unpacked versions that no process has locked. Errors are ignored, because a leftover only wastes space.
func deleteUnusedVersions(cache string) {
	entries, _ := os.ReadDir(cache)
	for _, entry := range entries {
		if !entry.IsDir() || !cacheEntryName.MatchString(entry.Name()) {
			continue
		}
		folder, err := os.Open(filepath.Join(cache, entry.Name()))
		if err != nil {
			continue
		}
		if syscall.Flock(int(folder.Fd()), syscall.LOCK_EX|syscall.LOCK_NB) == nil {
			_ = os.RemoveAll(folder.Name())
		}
		folder.Close()
	}
}
