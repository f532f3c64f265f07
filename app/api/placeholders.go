package api

import (
	"net/http"

	"holdfast/backend/core/i18n"
	"holdfast/backend/site"
)

// withLocale notes the language of the Accept-Language header in the request's context. Titles are plain strings, which
// translateResponse does not reach, so a placeholder's title is translated when its view is built.
func withLocale(next http.Handler) http.Handler {
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if locale := i18n.For(r.Header.Get("Accept-Language")); !locale.IsZero() {
			r = r.WithContext(site.WithLocale(r.Context(), locale))
		}
		next.ServeHTTP(w, r)
	})
}
