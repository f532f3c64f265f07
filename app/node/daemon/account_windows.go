package daemon

import (
	"errors"
	"fmt"
	"io/fs"
	"unsafe"

	"golang.org/x/sys/windows"

	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
)

// account is the service's virtual account, which has no password and no administrator rights.
const account = `NT SERVICE\` + serviceName

// The service's rights to a folder, in the security descriptor definition language.
const (
	readAccess = "FRFX"
	fullAccess = "FA"
)

// BecomeOwner does nothing on Windows, where the files that an administrator creates inherit the folder's permissions.
func BecomeOwner(string) (changed bool, err error) { return false, nil }

// readOwner returns a security descriptor with a folder's owner. It does not follow a junction, which anybody can point at a folder of
// the system.
func readOwner(folder string) (*windows.SECURITY_DESCRIPTOR, error) {
	path, err := windows.UTF16PtrFromString(folder)
	if err != nil {
		return nil, err
	}
	const sharing = windows.FILE_SHARE_READ | windows.FILE_SHARE_WRITE | windows.FILE_SHARE_DELETE
	const flags = windows.FILE_FLAG_BACKUP_SEMANTICS | windows.FILE_FLAG_OPEN_REPARSE_POINT
	handle, err := windows.CreateFile(path, windows.READ_CONTROL, sharing, nil, windows.OPEN_EXISTING, flags, 0)
	if err != nil {
		return nil, err
	}
	defer windows.CloseHandle(handle)
	return windows.GetSecurityInfo(handle, windows.SE_FILE_OBJECT, windows.OWNER_SECURITY_INFORMATION)
}

// isForeign reports whether a folder belongs to an ordinary user, or hides its owner from an administrator. Everybody may create folders
// in ProgramData.
func isForeign(folder string) bool {
	descriptor, err := readOwner(folder)
	if err != nil {
		return errors.Is(err, fs.ErrPermission) && windows.GetCurrentProcessToken().IsElevated()
	}
	owner, _, err := descriptor.Owner()
	return err != nil || owner == nil ||
		!owner.IsWellKnown(windows.WinBuiltinAdministratorsSid) && !owner.IsWellKnown(windows.WinLocalSystemSid)
}

// makePrivateFolder creates a folder that only the system, administrators and the service can open, or restricts an existing one.
func makePrivateFolder(folder string, service *windows.SID, access string) error {
	descriptor, err := windows.SecurityDescriptorFromString(
		fmt.Sprintf("O:BAD:P(A;OICI;FA;;;SY)(A;OICI;FA;;;BA)(A;OICI;%s;;;%s)", access, service),
	)
	if err != nil {
		return err
	}
	path, err := windows.UTF16PtrFromString(folder)
	if err != nil {
		return err
	}
	attributes := windows.SecurityAttributes{SecurityDescriptor: descriptor}
	attributes.Length = uint32(unsafe.Sizeof(attributes))
	if err := windows.CreateDirectory(path, &attributes); !errors.Is(err, fs.ErrExist) {
		return err
	}
	if isForeign(folder) {
		return fault.New(fault.Conflict, "daemon.Install", i18n.T(
			"daemon.foreignFolder",
			"The folder {{.folder}} does not belong to the Administrators group. Check its contents, then change its owner or move it away.",
			"folder", folder,
		))
	}
	permissions, _, err := descriptor.DACL()
	if err != nil {
		return err
	}
	const parts = windows.DACL_SECURITY_INFORMATION | windows.PROTECTED_DACL_SECURITY_INFORMATION
	return windows.SetNamedSecurityInfo(folder, windows.SE_FILE_OBJECT, parts, nil, nil, permissions, nil)
}
