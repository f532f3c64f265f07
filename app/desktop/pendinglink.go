package desktop

import (
	"cmp"
	"sync/atomic"
)

// PendingLink holds the screen that a link asked for until the interface takes it, because the data may still be locked. It is safe for
// concurrent use.
type PendingLink struct{ screen atomic.Pointer[string] }

// Set remembers the path of the screen that a link into Holdfast asked for, until the frontend collects it with Window.WantedScreen.
// An empty path changes nothing.
func (l *PendingLink) Set(screen string) {
	if screen != "" {
		l.screen.Store(&screen)
	}
}

// WantedScreen returns and clears the path that a link asked for. It returns "" if there is none.
func (w *Window) WantedScreen() string {
	if w.pendingLink == nil {
		return ""
	}
	return *cmp.Or(w.pendingLink.screen.Swap(nil), new(""))
}
