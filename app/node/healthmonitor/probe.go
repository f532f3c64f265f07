package healthmonitor

import (
	"fmt"
	"net/http"
)

// ProbeHandler returns the handler of /healthz. current returns the monitor, or nil while no site is open.
//
// The status is 200 while the device can save edits, even without a quorum, because a supervisor that restarted the remaining nodes would
// only prolong the outage. With the parameter "quorum", it is 503 then too. Anybody may ask, so the response has no names or numbers.
func ProbeHandler(current func() *Monitor) http.Handler {
	return readOnly(func(w http.ResponseWriter, r *http.Request) {
		m := current()
		status, code, hasQuorum := "ok", http.StatusOK, m != nil && m.Cluster.HasQuorum()
		switch {
		case m == nil || m.Cluster.IsHalted() || m.Env.Store.CheckWritable() != nil:
			status, code = "unavailable", http.StatusServiceUnavailable
		case !hasQuorum && r.URL.Query().Has("quorum"):
			status, code = "degraded", http.StatusServiceUnavailable
		case !hasQuorum:
			status = "degraded"
		}
		w.Header().Set("Content-Type", "application/json")
		w.WriteHeader(code)
		fmt.Fprintf(w, "{\"status\":%q,\"quorum\":%t}\n", status, hasQuorum)
	})
}

// readOnly returns a handler that accepts only GET and HEAD, and whose responses no proxy caches.
func readOnly(serve http.HandlerFunc) http.Handler {
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		w.Header().Set("Cache-Control", "no-store")
		if r.Method != http.MethodGet && r.Method != http.MethodHead {
			w.Header().Set("Allow", "GET, HEAD")
			http.Error(w, "Read this URL with GET.", http.StatusMethodNotAllowed)
			return
		}
		serve(w, r)
	})
}
