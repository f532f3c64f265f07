package httpapi

import (
	"net/http"

	integrationservice "holdfast/backend/itsm/integration/service"
	"holdfast/backend/web"
)

// registerPhonePush adds the routes with which a phone manages its push subscription.
func (s routes) registerPhonePush(router *web.Router) {
	web.HandlePhoneData(router, "push", "Get the phone's push notification status", integrationservice.GetPhonePush)
	web.Handle(
		router, http.MethodPut, "/phone/push", "set-phone-push", "Save or remove the phone's push subscription",
		web.WithBody(s.Server, integrationservice.SetPhonePush),
	)
	web.Handle(
		router, http.MethodPost, "/phone/push/test", "test-phone-push", "Send a test notification to the phone",
		web.WithoutInput(s.Server, integrationservice.TestPhonePush),
	)
}
