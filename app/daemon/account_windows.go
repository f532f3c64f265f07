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

// isForeign reports whether a folder is known to belong to an ordinary user. Everybody may create folders in ProgramData.
func isForeign(folder string) bool {
	descriptor, err := windows.GetNamedSecurityInfo(folder, windows.SE_FILE_OBJECT, windows.OWNER_SECURITY_INFORMATION)
	if err != nil {
		return false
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
