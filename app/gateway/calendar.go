package gateway

import (
	"net/http"
	"net/url"

	"holdfast/app/api"
	changeapi "holdfast/backend/itsm/change/httpapi"
)

// Calendar is a door for calendar programs. Whatever they ask, they get the one operation of the API that has a path.
func Calendar(operations http.Handler, path string) http.Handler {
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		read := &http.Request{Method: http.MethodGet, URL: &url.URL{Path: api.Base + path}, Header: http.Header{}, Body: http.NoBody}
		operations.ServeHTTP(w, read.WithContext(r.Context()))
	})
}

// ChangeCalendar is Calendar for changes.
func ChangeCalendar(operations http.Handler) http.Handler {
	return Calendar(operations, changeapi.ChangeCalendarPath)
}
