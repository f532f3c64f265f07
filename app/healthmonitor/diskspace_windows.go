package healthmonitor

import "golang.org/x/sys/windows"

// diskSpace returns the bytes that are available to this user on a folder's file system, and its size. Both are zero if they are unknown.
func diskSpace(folder string) (free, size int64) {
	var available, total uint64
	path, err := windows.UTF16PtrFromString(folder)
	if err != nil || windows.GetDiskFreeSpaceEx(path, &available, &total, nil) != nil {
		return 0, 0
	}
	return int64(available), int64(total)
}
