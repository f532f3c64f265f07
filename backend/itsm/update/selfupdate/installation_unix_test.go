//go:build unix

package selfupdate

import "testing"

func TestInstallationsAreRecognised(t *testing.T) {
	variables := map[string]string{"APPIMAGE": "/apps/H.AppImage", "APPDIR": "/cache/h", "ProgramFiles": "/PF", "LOCALAPPDATA": "/local"}
	getenv := func(name string) string { return variables[name] }
	for _, c := range []struct {
		system, program, existing string
		hasWindow                 bool
		want                      Type
	}{
		{"linux", "/opt/holdfast", "/var/lib/dpkg/info/holdfast.list", true, Desktop},
		{"linux", "/usr/bin/holdfast", "", false, Static},
		{"linux", "/usr/bin/holdfast", "/var/lib/dpkg/info/holdfast.list", true, Debian},
		{"linux", "/usr/bin/holdfast", "/var/lib/dpkg/info/holdfast-node.list", false, Node},
		{"linux", "/cache/h/usr/bin/holdfast", "", true, AppImage},
		{"darwin", "/Applications/Holdfast.app/Contents/MacOS/holdfast", "", true, MacApp},
		{"windows", "/local/Holdfast/holdfast.exe", "/local/Holdfast/uninstall.exe", true, Setup},
		{"windows", "/local/Microsoft/WindowsApps/holdfast.exe", "", true, Setup},
		{"windows", "/pf/Holdfast/holdfast.exe", "", true, MSI},
		{"windows", "/usb/holdfast-console.exe", "", true, Console},
	} {
		h := host{c.system, c.hasWindow, getenv, func(p string) bool { return p == c.existing }}
		if path, got := h.classify(c.program); got != c.want || (path == variables["APPIMAGE"]) != (got == AppImage) {
			t.Errorf("%s is %s at %s, want %s", c.program, got, path, c.want)
		}
	}
}
