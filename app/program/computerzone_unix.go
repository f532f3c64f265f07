//go:build !windows

package program

import (
	"os"
	"path/filepath"
)

// systemZoneNames returns what Linux and macOS record about the time zone. Any of the sources may be missing.
func systemZoneNames() []string {
	link, _ := os.Readlink("/etc/localtime")
	target, _ := filepath.EvalSymlinks("/etc/localtime")
	text, _ := os.ReadFile("/etc/timezone")
	return []string{link, target, string(text)}
}
