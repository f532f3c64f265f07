package store

import "golang.org/x/sys/windows"

// DiskSpace returns the bytes that are available to this user on the disk that holds name, and the size of that disk.
func DiskSpace(name string) (free, size uint64, err error) {
	path, err := windows.UTF16PtrFromString(name)
	if err != nil {
		return 0, 0, err
	}
	if err := windows.GetDiskFreeSpaceEx(path, &free, &size, nil); err != nil {
		return 0, 0, err
	}
	return free, size, nil
}
