//go:build desktop

package desktop

import "runtime"

// lacksDisplay returns the reason why no window can open on this computer, or "" if one may. Asking the window system itself would end
// the process.
func lacksDisplay(env func(string) string) string {
	if runtime.GOOS != "linux" || env("DISPLAY") != "" || env("WAYLAND_DISPLAY") != "" {
		return ""
	}
	return "There is no display to open a window on."
}
