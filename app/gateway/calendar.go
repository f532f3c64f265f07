package gateway

import (
	"cmp"
	"net/http"
	"net/url"

	changeservice "holdfast/backend/itsm/change/service"
	ticketservice "holdfast/backend/itsm/ticket/service"
	"holdfast/backend/site"
	"holdfast/backend/web"
)

// Calendar returns an endpoint for calendar clients. It answers every request with a GET of the given API path.
func Calendar(operations http.Handler, path string) http.Handler {
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		serveCalendar(operations, w, r, &url.URL{Path: web.Base + path})
	})
}

// VisitCalendar returns the endpoint for the visits of the technician whose id is in the query.
func VisitCalendar(operations http.Handler) http.Handler {
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		// Without an id, the API would answer with the visits of this device's person.
		query := url.Values{"technician": {cmp.Or(r.URL.Query().Get("technician"), "none")}}
		serveCalendar(operations, w, r, &url.URL{Path: web.Base + ticketservice.VisitCalendarPath, RawQuery: query.Encode()})
	})
}

func serveCalendar(operations http.Handler, w http.ResponseWriter, r *http.Request, address *url.URL) {
	read := &http.Request{Method: http.MethodGet, URL: address, Header: http.Header{}, Body: http.NoBody}
	operations.ServeHTTP(w, read.WithContext(site.Unattended(r.Context())))
}

// ChangeCalendar returns the endpoint for the change calendar.
func ChangeCalendar(operations http.Handler) http.Handler {
	return Calendar(operations, changeservice.ChangeCalendarPath)
}
