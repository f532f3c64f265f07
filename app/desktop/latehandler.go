package desktop

import "net/http"

// LateHandler stands in for a handler that does not exist yet. Requests wait until it is set or abandoned.
type LateHandler struct {
	next      http.Handler
	ready     chan struct{}
	abandoned chan struct{}
}

// NewLateHandler returns a handler whose requests wait.
func NewLateHandler() *LateHandler {
	return &LateHandler{ready: make(chan struct{}), abandoned: make(chan struct{})}
}

// Set passes the waiting and all later requests to next. It may be called once.
func (h *LateHandler) Set(next http.Handler) {
	h.next = next
	close(h.ready)
}

// Ready is closed by Set.
func (h *LateHandler) Ready() <-chan struct{} { return h.ready }

// Abandon ends the wait: if no handler has been set, requests fail with status 503. It may be called once.
func (h *LateHandler) Abandon() { close(h.abandoned) }

// ServeHTTP waits for the handler and passes the request on.
func (h *LateHandler) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	select {
	case <-h.ready:
	case <-h.abandoned:
	case <-r.Context().Done():
	}
	select {
	case <-h.ready:
		h.next.ServeHTTP(w, r)
	default:
		w.WriteHeader(http.StatusServiceUnavailable)
	}
}
