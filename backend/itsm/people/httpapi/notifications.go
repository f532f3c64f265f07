package httpapi

import (
	"net/http"

	peopleservice "holdfast/backend/itsm/people/service"
	"holdfast/backend/web"
)

// registerNotifications adds the routes that list the user's notifications, and save their notification preferences.
func (s routes) registerNotifications(router *web.Router) {
	web.Handle(
		router, http.MethodGet, "/notifications", "list-notifications", "List the user's notifications and notification preferences",
		web.WithoutInput(s.Server, peopleservice.ListNotifications),
	)
	web.Handle(
		router, http.MethodPut, "/notifications/wishes", "set-wishes", "Set the user's notification preferences",
		web.WithBody(s.Server, peopleservice.PutPreferences),
	)
}
