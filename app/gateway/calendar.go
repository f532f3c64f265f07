package gateway

import (
	"net/http"
	"net/url"

	"holdfast/app/api"
)

// ChangeCalendar is the door for calendar programs. Whatever they ask, they get the one operation of the API that gives the calendar of changes.
func ChangeCalendar(operations http.Handler) http.Handler {
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		read := &http.Request{Method: http.MethodGet, URL: &url.URL{Path: api.Base + api.ChangeCalendarPath}, Header: http.Header{}, Body: http.NoBody}
		operations.ServeHTTP(w, read.WithContext(r.Context()))
	})
}
