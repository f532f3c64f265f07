package httpapi

import (
	"context"
	"net/http"

	"holdfast/backend/itsm/integration/connection"
	integrationservice "holdfast/backend/itsm/integration/service"
	"holdfast/backend/site"
	"holdfast/backend/web"
)

// PhonePushSubscription is a browser's push subscription.
type PhonePushSubscription struct {
	Endpoint   string `json:"endpoint,omitempty" maxLength:"2048" doc:"omit it to turn push notifications off"`
	PublicKey  string `json:"p256dh,omitempty" maxLength:"100"`
	AuthSecret string `json:"auth,omitempty" maxLength:"100"`
}

// registerPhonePush adds the routes with which a phone manages its push subscription.
func (s routes) registerPhonePush(router *web.Router) {
	web.HandlePhoneData(router, "push", "Get the phone's push notification status", integrationservice.GetPhonePush)
	web.Handle(
		router, http.MethodPut, "/phone/push", "set-phone-push", "Save or remove the phone's push subscription",
		web.WithBody(s.Server, setPhonePush),
	)
	web.Handle(
		router, http.MethodPost, "/phone/push/test", "test-phone-push", "Send a test notification to the phone",
		web.WithoutInput(s.Server, integrationservice.TestPhonePush),
	)
}

// setPhonePush saves or removes the calling phone's subscription.
func setPhonePush(ctx context.Context, r *site.ReadContext, in *PhonePushSubscription) (integrationservice.PhonePush, error) {
	access, phone, err := integrationservice.PushTarget(ctx, r)
	var subscription connection.PushSubscription
	if err == nil && in.Endpoint != "" {
		subscription = connection.PushSubscription{Endpoint: in.Endpoint, PublicKey: in.PublicKey, AuthSecret: in.AuthSecret}
		err = subscription.Validate(access.Texts(connection.FieldPushHosts))
	}
	if err == nil {
		err = integrationservice.SavePushSubscription(ctx, r.Desk, phone, subscription)
	}
	if err != nil {
		return integrationservice.PhonePush{}, err
	}
	return integrationservice.GetPhonePush(ctx, r.Services)
}
