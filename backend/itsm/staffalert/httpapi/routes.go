// Package httpapi serves staff alerts.
package httpapi

import (
	"net/http"

	"holdfast/backend/itsm/staffalert"
	"holdfast/backend/itsm/staffalert/service"
	"holdfast/backend/web"
)

// Module returns what the area adds to the API.
func Module() web.Module {
	return web.Module{Routes: register, Classes: web.RouteClasses{web.ForBrowser: {
		"staff-alert-options", "preview-staff-alert", "send-staff-alert", "staff-alert-progress", "resend-staff-alert", "stop-staff-alert",
		"record-staff-answer",
	}}}
}

func register(router *web.Router, s *web.Server) {
	web.Handle(
		router, http.MethodGet, "/staff-alerts/options", "staff-alert-options", "List the audiences and channels for a staff alert",
		web.WithoutInput(s, service.ListOptions),
	)
	web.Handle(
		router, http.MethodPost, "/staff-alerts/preview", "preview-staff-alert", "Count the recipients of a staff alert before sending it",
		web.WithBody(s, service.Preview),
	)
	web.Handle(router, http.MethodPost, "/staff-alerts", "send-staff-alert", "Send a staff alert", web.WithBody(s, service.Send))
	web.Handle(
		router, http.MethodGet, "/staff-alerts/{id}", "staff-alert-progress", "Get who has received and answered a staff alert",
		web.OfRecord(s, staffalert.Kind, service.GetProgress),
	)
	web.Handle(
		router, http.MethodPost, "/staff-alerts/{id}/resend", "resend-staff-alert", "Resend a staff alert to those who have not answered",
		web.WithRecordAndBody(s, staffalert.Kind, service.Resend),
	)
	web.Handle(
		router, http.MethodPost, "/staff-alerts/{id}/stop", "stop-staff-alert", "Stop sending a staff alert",
		web.OfRecord(s, staffalert.Kind, service.Stop),
	)
	web.Handle(
		router, http.MethodPost, "/staff-alerts/{id}/answers", "record-staff-answer", "Record a recipient's answer to a staff alert",
		web.WithRecordAndBody(s, staffalert.Kind, service.RecordAnswer),
	)
}
