package desktop

import (
	"cmp"
	"sync/atomic"
)

// Wanted is the screen that a link asked for. It waits until the interface takes it, as the data may still be locked. It is safe for concurrent use.
type Wanted struct{ screen atomic.Pointer[string] }

// Set notes the path of a screen; "" changes nothing.
func (w *Wanted) Set(screen string) {
	if screen != "" {
		w.screen.Store(&screen)
	}
}

// WantedScreen gives the path that a link asked for, once; "" where there is none.
func (w *Window) WantedScreen() string {
	if w.wanted == nil {
		return ""
	}
	return *cmp.Or(w.wanted.screen.Swap(nil), new(""))
}
