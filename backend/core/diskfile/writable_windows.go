package diskfile

import "syscall"

// checkWritable fails if this user may not create files in a folder.
func checkWritable(folder string) error {
	const addFile, shared = 0x2, syscall.FILE_SHARE_READ | syscall.FILE_SHARE_WRITE | syscall.FILE_SHARE_DELETE
	name, err := syscall.UTF16PtrFromString(folder)
	if err != nil {
		return err
	}
	handle, err := syscall.CreateFile(name, addFile, shared, nil, syscall.OPEN_EXISTING, syscall.FILE_FLAG_BACKUP_SEMANTICS, 0)
	if err != nil {
		return err
	}
	return syscall.CloseHandle(handle)
}
