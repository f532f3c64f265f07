//go:build unix

package daemon

import (
	"errors"
	"io/fs"
	"os"
	"os/user"
	"strconv"
	"syscall"

	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
)

// account is the user as which the service runs.
const account = "holdfast"

// BecomeOwner makes a process of root continue as the owner of the service's data folder, so that it creates no file that the service
// cannot open. It reports whether the user has changed, which cannot be undone.
func BecomeOwner(folder string) (changed bool, err error) {
	if os.Geteuid() != 0 {
		return false, nil
	}
	if err = createForAccount(folder); err == nil {
		changed, err = switchToOwner(folder)
	}
	return changed, fault.Wrap(err, fault.Forbidden, "daemon.BecomeOwner", i18n.T(
		"daemon.cannotSwitch", "Holdfast cannot switch to the user who owns {{.folder}}. Run the command as that user.", "folder", folder,
	))
}

// createForAccount gives the service's user, if there is one, the default data folder if that is missing or empty, as before a restore.
func createForAccount(folder string) error {
	owner, err := user.Lookup(account)
	if err != nil || folder != SystemPaths().Data {
		return nil
	}
	if err := os.Mkdir(folder, 0o700); err != nil && !errors.Is(err, fs.ErrExist) {
		return err
	}
	if entries, err := os.ReadDir(folder); err != nil || len(entries) > 0 {
		return err
	}
	if info, err := os.Lstat(folder); err != nil || info.Sys().(*syscall.Stat_t).Uid != 0 {
		return err
	}
	uid, uidErr := strconv.Atoi(owner.Uid)
	gid, gidErr := strconv.Atoi(owner.Gid)
	if err := errors.Join(uidErr, gidErr); err != nil {
		return err
	}
	return os.Lchown(folder, uid, gid)
}

// switchToOwner takes on the user and group of a folder, unless it is missing or root's own.
func switchToOwner(folder string) (changed bool, err error) {
	info, err := os.Stat(folder)
	if errors.Is(err, fs.ErrNotExist) {
		return false, nil
	}
	if err != nil {
		return false, err
	}
	owner := info.Sys().(*syscall.Stat_t)
	if owner.Uid == 0 {
		return false, nil
	}
	// The user changes last, because only root may change the groups.
	err = errors.Join(syscall.Setgroups(nil), syscall.Setgid(int(owner.Gid)), syscall.Setuid(int(owner.Uid)))
	return err == nil, err
}
