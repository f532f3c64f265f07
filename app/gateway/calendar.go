package gateway

import (
	"net/http"
	"net/url"

	"holdfast/app/api"
	changeapi "holdfast/backend/itsm/change/httpapi"
)

// Calendar returns an endpoint for calendar clients. It answers every request with a GET of the given API path.
func Calendar(operations http.Handler, path string) http.Handler {
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		read := &http.Request{Method: http.MethodGet, URL: &url.URL{Path: api.Base + path}, Header: http.Header{}, Body: http.NoBody}
		operations.ServeHTTP(w, read.WithContext(api.Unattended(r.Context())))
	})
}

// ChangeCalendar returns the endpoint for the change calendar.
func ChangeCalendar(operations http.Handler) http.Handler {
	return Calendar(operations, changeapi.ChangeCalendarPath)
}
