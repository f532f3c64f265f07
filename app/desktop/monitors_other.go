//go:build desktop && !windows

package desktop

import (
	"os/exec"

	"github.com/wailsapp/wails/v2/pkg/runtime"
)

// monitors returns the monitor that the window is on, or nil if that is unknown. On these systems Wails only knows the size of the
// others.
func (a *adapter) monitors() []monitorBounds {
	screens, err := runtime.ScreenGetAll(a.ctx)
	if err != nil {
		return nil
	}
	for _, s := range screens {
		if s.IsCurrent || len(screens) == 1 {
			return []monitorBounds{{width: s.Size.Width, height: s.Size.Height}}
		}
	}
	return nil
}

// moveTo moves the window to a position on the monitor that it is on.
func (a *adapter) moveTo(x, y int) { a.setPosition(x, y) }

// allowForeground does nothing, because on these systems a window may raise itself.
func allowForeground() {}

// showMessageBox shows a message with whichever program this computer has for it, and waits until it is closed.
func showMessageBox(title, text string) error {
	return showWithFirstAvailable(
		messageCommands, func(command []string) error { return exec.Command(command[0], command[1:]...).Run() }, title, text,
	)
}
