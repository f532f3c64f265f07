package gateway

import (
	"encoding/json"
	"net/http"
	"strings"

	"holdfast/app/api"
	"holdfast/backend/core/fault"
)

// Script is what a token opens: the API in somebody's name.
type Script struct {
	Operations http.Handler
	Writes     bool
}

// scriptRoutes are those about records. The others are about the node itself: its files, keys and devices.
var scriptRoutes = map[string][]string{
	http.MethodGet: {
		"/kinds", "/records", "/records/{id}", "/records/{id}/links", "/records/{id}/history", "/records/{id}/attachments/{item}/content", "/tickets",
		"/tickets/{id}", "/board", "/calendar", "/search", "/on-call", "/continuity/status", "/reports", "/reports/{name}", "/openapi.json",
	},
	http.MethodPost: {"/records/{kind}", "/records/{id}/changes", "/records/{id}/links"},
}

// Scripts serves them to whoever admit knows by a bearer token.
func Scripts(admit func(token string) (Script, error)) http.Handler {
	mux := http.NewServeMux()
	pass := func(w http.ResponseWriter, r *http.Request) {
		_, token, _ := strings.Cut(r.Header.Get("Authorization"), " ")
		switch script, err := admit(strings.TrimSpace(token)); {
		case fault.Is(err, fault.Forbidden):
			refuseScript(w, http.StatusUnauthorized, fault.Forbidden, fault.SentenceOf(err))
		case err != nil:
			refuseScript(w, http.StatusServiceUnavailable, fault.CodeOf(err), fault.SentenceOf(err))
		case r.Method == http.MethodPost && !script.Writes:
			refuseScript(w, http.StatusForbidden, fault.Forbidden, "This token may only read. Change that on its page.")
		default:
			script.Operations.ServeHTTP(w, r)
		}
	}
	for method, paths := range scriptRoutes {
		for _, path := range paths {
			mux.HandleFunc(method+" "+api.Base+path, pass)
		}
	}
	mux.HandleFunc("/", func(w http.ResponseWriter, _ *http.Request) {
		refuseScript(w, http.StatusNotFound, fault.NotFound, "The gateway has the operations on records only. The others answer on the device itself.")
	})
	return mux
}

func refuseScript(w http.ResponseWriter, status int, code fault.Code, sentence string) {
	w.Header().Set("Content-Type", "application/problem+json")
	w.WriteHeader(status)
	_ = json.NewEncoder(w).Encode(api.Failure{Status: status, Title: http.StatusText(status), Code: string(code), Op: "gateway.Scripts", Detail: sentence})
}
