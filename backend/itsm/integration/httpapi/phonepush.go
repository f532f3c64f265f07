package httpapi

import (
	"cmp"
	"context"
	"errors"
	"net/http"

	"holdfast/app/api"
	"holdfast/app/remote"
	"holdfast/app/remote/channels"
	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/engine/record"
	"holdfast/backend/itsm/integration/channel"
	"holdfast/backend/itsm/integration/connection"
	integrationservice "holdfast/backend/itsm/integration/service"
)

// PhonePush says whether pages are pushed to the calling phone.
type PhonePush struct {
	Allowed   bool   `json:"allowed" doc:"the organisation allows Web Push"`
	PublicKey string `json:"publicKey,omitempty" doc:"the key to subscribe with, in base64url; absent until this node has it"`
	Endpoint  string `json:"endpoint,omitempty" doc:"of the phone's subscription; absent if it has none"`
	Expired   bool   `json:"expired,omitempty" doc:"the push service has ended the subscription, and the phone should make a new one"`
}

// PhonePushSubscription is a browser's push subscription.
type PhonePushSubscription struct {
	Endpoint   string `json:"endpoint,omitempty" maxLength:"2048" doc:"omit it to turn push notifications off"`
	PublicKey  string `json:"p256dh,omitempty" maxLength:"100"`
	AuthSecret string `json:"auth,omitempty" maxLength:"100"`
}

// registerPhonePush adds the routes with which a phone manages its push subscription.
func (s routes) registerPhonePush(router *api.Router) {
	api.HandlePhoneData(router, "push", "Get the phone's push notification status", getPhonePush)
	api.Handle(
		router, http.MethodPut, "/phone/push", "set-phone-push", "Save or remove the phone's push subscription",
		api.WithReadContext(s.Server, setPhonePush),
	)
	api.Handle(
		router, http.MethodPost, "/phone/push/test", "test-phone-push", "Send a test notification to the phone",
		api.WithReadContext(s.Server, testPhonePush),
	)
}

// getPhonePush returns the key to subscribe with and the calling phone's subscription.
func getPhonePush(ctx context.Context, v *api.Services) (PhonePush, error) {
	principal, _ := api.PrincipalFrom(ctx)
	committed, records := v.Desk.CommittedRecords(), v.Desk.Records()
	access, phone := integrationservice.PushAccess(committed), records.Get(principal.Phone)
	if access == nil || phone == nil {
		return PhonePush{}, cmp.Or(committed.Err(), records.Err())
	}
	subscription := connection.PushSubscriptionOf(phone)
	status := PhonePush{Allowed: true, Endpoint: subscription.Endpoint, Expired: subscription.IsExpired}
	if client, err := channels.OpenPush(access, v.Unseal); err == nil { // a missing key must not fail the phone's sync
		status.PublicKey = client.PublicKey()
	}
	return status, nil
}

// pushTarget returns the committed settings of browser access and the calling phone. It fails unless Web Push is allowed.
func pushTarget(ctx context.Context, r *api.ReadContext) (access, phone *record.State, err error) {
	if access = integrationservice.PushAccess(r.Desk.CommittedRecords()); access == nil {
		return nil, nil, fault.New(fault.Forbidden, "api.pushTarget", i18n.T(
			"webPush.notAllowed", "Push notifications are not allowed. Ask an administrator to turn them on.",
		))
	}
	principal, _ := api.PrincipalFrom(ctx)
	phone, err = r.Find(ctx, connection.KindSignInMethod, principal.Phone.String())
	return access, phone, err
}

// setPhonePush saves or removes the calling phone's subscription.
func setPhonePush(ctx context.Context, r *api.ReadContext, in *api.Body[PhonePushSubscription]) (PhonePush, error) {
	access, phone, err := pushTarget(ctx, r)
	var subscription connection.PushSubscription
	if err == nil && in.Body.Endpoint != "" {
		subscription = connection.PushSubscription{Endpoint: in.Body.Endpoint, PublicKey: in.Body.PublicKey, AuthSecret: in.Body.AuthSecret}
		err = subscription.Validate(access.Texts(connection.FieldPushHosts))
	}
	if err == nil {
		err = integrationservice.SavePushSubscription(ctx, r.Desk, phone, subscription)
	}
	if err != nil {
		return PhonePush{}, err
	}
	return getPhonePush(ctx, r.Services)
}

// testPhonePush pushes a test notification from this node to the calling phone.
func testPhonePush(ctx context.Context, r *api.ReadContext, _ *api.None) (PhonePush, error) {
	const op = "api.testPhonePush"
	access, phone, err := pushTarget(ctx, r)
	if err != nil {
		return PhonePush{}, err
	}
	subscription, locale := connection.PushSubscriptionOf(phone), api.RequestLocale(ctx)
	if subscription.Endpoint == "" {
		return PhonePush{}, fault.New(fault.Conflict, op, i18n.T(
			"webPush.notSubscribed", "Turn on push notifications on this phone first.",
		))
	}
	client, err := channels.OpenPush(access, r.Unseal)
	if err == nil {
		err = client.Send(ctx, subscription, channel.PushMessage{
			Title: locale.Text(i18n.T("webPush.testTitle", "Test notification from Holdfast")),
			Text:  locale.Text(i18n.T("webPush.testText", "On-call pages will arrive on this phone in the same way.")),
		})
	}
	switch rejection, isRejected := errors.AsType[*remote.Rejection](err); {
	case isRejected:
		return PhonePush{}, fault.New(fault.Unavailable, op, i18n.T(
			"webPush.rejected", "The push service refused the notification ({{.response}}). Try again later, or tell an administrator.",
			"response", rejection.Response,
		))
	case fault.Is(err, channels.PushExpired):
		saveErr := integrationservice.SavePushSubscription(ctx, r.Desk, phone, connection.PushSubscription{IsExpired: true})
		return PhonePush{}, cmp.Or[error](saveErr, fault.New(fault.Conflict, op, fault.MessageOf(err)))
	case err != nil:
		return PhonePush{}, err
	}
	return getPhonePush(ctx, r.Services)
}
