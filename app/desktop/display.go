//go:build desktop

package desktop

import (
	"runtime"

	"holdfast/backend/core/i18n"
)

// lacksDisplay returns the reason why no window can open on this computer, or an empty text if one may. Asking the window system
// itself would end the process.
func lacksDisplay(env func(string) string) i18n.Text {
	if runtime.GOOS != "linux" || env("DISPLAY") != "" || env("WAYLAND_DISPLAY") != "" {
		return i18n.Text{}
	}
	return i18n.T("desktop.noDisplay", "No display is available to open a window on.")
}
