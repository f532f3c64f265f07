package desktop

import (
	"slices"

	"holdfast/app/device/prefs"
)

// Window sizes in logical pixels. The interface's layout supports the minimum size and above.
const (
	widthDefault  = 1280
	heightDefault = 800
	widthMin      = 900
	heightMin     = 600
	// visibleMin is how much of a restored window must be on a monitor, so that it can be seen and moved.
	visibleMin = 120
)

// monitorBounds is a monitor's position and size in desktop coordinates.
type monitorBounds struct{ x, y, width, height int }

// startSize returns the size to open with: the saved one, raised to the minimum, or the default.
func startSize(w prefs.Window) (width, height int) {
	if w.Width <= 0 || w.Height <= 0 {
		return widthDefault, heightDefault
	}
	return max(w.Width, widthMin), max(w.Height, heightMin)
}

// startPosition returns the saved position, and whether to use it. place is false if the window was never placed or too little of it
// would be visible on the monitors; the caller then centres it.
func startPosition(w prefs.Window, monitors []monitorBounds) (x, y int, place bool) {
	width, _ := startSize(w)
	shows := func(m monitorBounds) bool {
		return w.X+width >= m.x+visibleMin && w.X <= m.x+m.width-visibleMin && w.Y >= m.y && w.Y <= m.y+m.height-visibleMin
	}
	return w.X, w.Y, w.Placed && slices.ContainsFunc(monitors, shows)
}

// mover is a window that can be moved. position returns desktop coordinates, but setPosition takes coordinates relative to the window's
// current monitor.
type mover interface {
	position() (x, y int)
	setPosition(x, y int)
}

// moveTo moves a window to desktop coordinates, whichever monitor it is on.
func moveTo(window mover, x, y int) {
	window.setPosition(0, 0)
	cornerX, cornerY := window.position()
	window.setPosition(x-cornerX, y-cornerY)
}

// savePlacement stores the window's size and position in the settings. For a maximised window it keeps those that the window returns
// to.
func savePlacement(s *prefs.Settings, width, height, x, y int, maximised bool) {
	s.Window.Maximised = maximised
	if maximised || width < widthMin || height < heightMin {
		return
	}
	s.Window.Width, s.Window.Height = width, height
	s.Window.X, s.Window.Y, s.Window.Placed = x, y, true
}
