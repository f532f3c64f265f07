package gateway

import (
	"encoding/json"
	"net/http"
	"strings"

	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/site"
)

// Scripts returns the endpoint for clients with an API token. authenticate returns the API in the name of a bearer token's principal;
// the API itself checks the token's scope and which routes tokens may call.
func Scripts(authenticate func(token string) (http.Handler, error)) http.Handler {
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		_, token, _ := strings.Cut(r.Header.Get("Authorization"), " ")
		switch operations, err := authenticate(strings.TrimSpace(token)); {
		case fault.Is(err, fault.Forbidden):
			writeProblem(w, r, http.StatusUnauthorized, fault.Forbidden, fault.MessageOf(err))
		case err != nil:
			writeProblem(w, r, http.StatusServiceUnavailable, fault.CodeOf(err), fault.MessageOf(err))
		default:
			operations.ServeHTTP(w, r)
		}
	})
}

// writeProblem writes an error response as application/problem+json.
func writeProblem(w http.ResponseWriter, r *http.Request, status int, code fault.Code, message i18n.Text) {
	w.Header().Set("Content-Type", "application/problem+json")
	w.WriteHeader(status)
	_ = json.NewEncoder(w).Encode(site.Failure{
		Status: status, Title: http.StatusText(status), Code: string(code), Op: "gateway.Scripts",
		Detail: i18n.For(r.Header.Get("Accept-Language")).Text(message),
	})
}
