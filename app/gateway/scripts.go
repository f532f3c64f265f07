package gateway

import (
	"encoding/json"
	"net/http"
	"strings"

	"holdfast/app/api"
	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
)

// Script is the access that a token grants: the API, acting as a person.
type Script struct {
	Operations http.Handler
	CanWrite   bool
}

// scriptRoutes are the routes that scripts may call, which concern records. The other routes concern the node itself: its files, keys
// and devices.
var scriptRoutes = map[string][]string{
	http.MethodGet: {
		"/kinds", "/records", "/records/{id}", "/records/{id}/links", "/records/{id}/history", "/records/{id}/attachments/{item}/content",
		"/tickets", "/tickets/{id}", "/board", "/calendar", "/search", "/on-call", "/continuity/status", "/reports", "/reports/{name}",
		"/openapi.json",
	},
	http.MethodPost: {"/records/{kind}", "/records/{id}/changes", "/records/{id}/links"},
}

// Scripts returns the endpoint that serves the API operations in scriptRoutes to clients whose bearer token authenticate accepts. A
// read-only token cannot POST, and any other path gets 404.
func Scripts(authenticate func(token string) (Script, error)) http.Handler {
	mux := http.NewServeMux()
	pass := func(w http.ResponseWriter, r *http.Request) {
		_, token, _ := strings.Cut(r.Header.Get("Authorization"), " ")
		switch script, err := authenticate(strings.TrimSpace(token)); {
		case fault.Is(err, fault.Forbidden):
			writeProblem(w, r, http.StatusUnauthorized, fault.Forbidden, fault.MessageOf(err))
		case err != nil:
			writeProblem(w, r, http.StatusServiceUnavailable, fault.CodeOf(err), fault.MessageOf(err))
		case r.Method == http.MethodPost && !script.CanWrite:
			writeProblem(
				w, r, http.StatusForbidden, fault.Forbidden,
				i18n.T("gateway.readOnlyToken", "This API token is read-only. Change its permissions on the token's page."),
			)
		default:
			script.Operations.ServeHTTP(w, r)
		}
	}
	for method, paths := range scriptRoutes {
		for _, path := range paths {
			mux.HandleFunc(method+" "+api.Base+path, pass)
		}
	}
	mux.HandleFunc("/", func(w http.ResponseWriter, r *http.Request) {
		writeProblem(
			w, r, http.StatusNotFound, fault.NotFound,
			i18n.T(
				"gateway.operationNotServed",
				"The gateway serves only the operations on records. Other operations are available on the device itself.",
			),
		)
	})
	return mux
}

// writeProblem writes an error response as application/problem+json.
func writeProblem(w http.ResponseWriter, r *http.Request, status int, code fault.Code, message i18n.Text) {
	w.Header().Set("Content-Type", "application/problem+json")
	w.WriteHeader(status)
	_ = json.NewEncoder(w).Encode(api.Failure{
		Status: status, Title: http.StatusText(status), Code: string(code), Op: "gateway.Scripts",
		Detail: i18n.For(r.Header.Get("Accept-Language")).Text(message),
	})
}
