//go:build linux

package main

import (
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"syscall"
)

// ownEntry is what the runtime puts into its cache: the folders of versions, and of unpackings that were interrupted.
var ownEntry = regexp.MustCompile(`^([0-9a-f]{16}|\.unpacking-\d+)$`)

// cached gives the folder with the image's files, and keeps other versions from deleting it as long as this process lives.
func cached(own *image) (string, error) {
	cache, err := openCache()
	if err != nil {
		return "", err
	}
	defer cache.Close()
	// Of two that start at once, one unpacks and the other waits.
	if err := syscall.Flock(int(cache.Fd()), syscall.LOCK_EX); err != nil {
		return "", fmt.Errorf("%s cannot be locked (%w); set XDG_CACHE_HOME to a folder on this computer's own disk", cache.Name(), err)
	}
	folder := filepath.Join(cache.Name(), fmt.Sprintf("%.16s", digest))
	if digest == "" || !own.liesIn(folder) {
		if err := renew(own, folder); err != nil {
			return "", err
		}
	}
	return folder, markInUse(folder)
}

func renew(own *image, folder string) error {
	if err := own.verify(); err != nil {
		return err
	}
	dropUnused(filepath.Dir(folder))
	if err := os.RemoveAll(folder); err != nil {
		return fmt.Errorf("%s is incomplete and cannot be replaced (%w); delete it", folder, err)
	}
	return own.unpack(folder)
}

// openCache refuses a folder into which somebody else could have put a program.
func openCache() (*os.File, error) {
	around, err := os.UserCacheDir()
	if err != nil {
		return nil, fmt.Errorf("there is no cache folder to unpack into (%w); set HOME or XDG_CACHE_HOME", err)
	}
	path := filepath.Join(around, "holdfast-appimage")
	if err := os.MkdirAll(path, 0o700); err != nil {
		return nil, fmt.Errorf("its cache folder cannot be made (%w); set XDG_CACHE_HOME to a folder of your own", err)
	}
	refused := fmt.Errorf("%s is not a folder that only you can write; delete it, or set XDG_CACHE_HOME to a folder of your own", path)
	cache, err := os.OpenFile(path, os.O_RDONLY|syscall.O_DIRECTORY|syscall.O_NOFOLLOW, 0)
	if err != nil {
		return nil, refused
	}
	var about syscall.Stat_t
	if syscall.Fstat(int(cache.Fd()), &about) != nil || int(about.Uid) != os.Geteuid() || about.Mode&0o022 != 0 {
		cache.Close()
		return nil, refused
	}
	return cache, nil
}

// markInUse takes a shared lock that AppRun and the program inherit.
func markInUse(folder string) error {
	const aboveTheShells = 10 // AppRun may use the descriptors up to 9
	opened, err := os.Open(folder)
	if err != nil {
		return err
	}
	defer opened.Close()
	inherited, _, failure := syscall.Syscall(syscall.SYS_FCNTL, opened.Fd(), syscall.F_DUPFD, aboveTheShells)
	if failure != 0 {
		return failure
	}
	return syscall.Flock(int(inherited), syscall.LOCK_SH)
}

// dropUnused deletes the versions that nothing runs from. One that stays only takes room, so failures do not count.
func dropUnused(cache string) {
	entries, _ := os.ReadDir(cache)
	for _, entry := range entries {
		if !entry.IsDir() || !ownEntry.MatchString(entry.Name()) {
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
