package gateway

import (
	"net/http"
	"net/url"

	changeservice "holdfast/backend/itsm/change/service"
	"holdfast/backend/site"
	"holdfast/backend/web"
)

// Calendar returns an endpoint for calendar clients. It answers every request with a GET of the given API path.
func Calendar(operations http.Handler, path string) http.Handler {
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		read := &http.Request{Method: http.MethodGet, URL: &url.URL{Path: web.Base + path}, Header: http.Header{}, Body: http.NoBody}
		operations.ServeHTTP(w, read.WithContext(site.Unattended(r.Context())))
	})
}

// ChangeCalendar returns the endpoint for the change calendar.
func ChangeCalendar(operations http.Handler) http.Handler {
	return Calendar(operations, changeservice.ChangeCalendarPath)
}
