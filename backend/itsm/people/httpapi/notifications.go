package httpapi

import (
	"cmp"
	"context"
	"net/http"

	"holdfast/backend/engine/identity"
	"holdfast/backend/itsm/people/notification"
	peopleservice "holdfast/backend/itsm/people/service"
	"holdfast/backend/site"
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
		web.WithBody(s.Server, putPreferences),
	)
}

// putPreferences checks the time zone and saves the notification preferences on the user's person record.
func putPreferences(ctx context.Context, r *site.ReadContext, in *notification.Preferences) (notification.Preferences, error) {
	me, findErr := r.Find(ctx, identity.Person, r.Actor.Person.String())
	_, err := r.ZoneByName(in.Zone)
	if err = cmp.Or(findErr, err); err == nil {
		_, err = r.Edit(ctx, me.ID, "edit", me.SetMutation(identity.FieldNotificationPreferences, in.Value()))
	}
	return *in, err
}
