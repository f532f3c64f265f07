package service

import (
	"cmp"
	"context"
	"errors"

	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/engine/record"
	"holdfast/backend/itsm/access"
	"holdfast/backend/itsm/paging/channel"
	"holdfast/backend/remote"
	"holdfast/backend/remote/channels"
	"holdfast/backend/site"
)

// PhonePush says whether pages are pushed to the calling phone.
type PhonePush struct {
	Allowed   bool   `json:"allowed" doc:"the organisation allows Web Push"`
	PublicKey string `json:"publicKey,omitempty" doc:"the key to subscribe with, in base64url; absent until this node has it"`
	Endpoint  string `json:"endpoint,omitempty" doc:"of the phone's subscription; absent if it has none"`
	Expired   bool   `json:"expired,omitempty" doc:"the push service has ended the subscription, and the phone should make a new one"`
}

// GetPhonePush returns the key to subscribe with and the calling phone's subscription.
func GetPhonePush(ctx context.Context, v *site.Services) (PhonePush, error) {
	principal, _ := site.PrincipalFrom(ctx)
	committed, records := v.Desk.CommittedRecords(), v.Desk.Records()
	settings, phone := PushAccess(committed), records.Get(principal.Phone)
	if settings == nil || phone == nil {
		return PhonePush{}, cmp.Or(committed.Err(), records.Err())
	}
	subscription := access.PushSubscriptionOf(phone)
	status := PhonePush{Allowed: true, Endpoint: subscription.Endpoint, Expired: subscription.IsExpired}
	if client, err := channels.OpenPush(settings, v.Unseal); err == nil { // a missing key must not fail the phone's sync
		status.PublicKey = client.PublicKey()
	}
	return status, nil
}

// PushTarget returns the committed settings of browser access and the calling phone. It fails unless Web Push is allowed.
func PushTarget(ctx context.Context, r *site.ReadContext) (settings, phone *record.State, err error) {
	if settings = PushAccess(r.Desk.CommittedRecords()); settings == nil {
		return nil, nil, fault.New(fault.Forbidden, "api.pushTarget", i18n.T(
			"webPush.notAllowed", "Push notifications are not allowed. Ask an administrator to turn them on.",
		))
	}
	principal, _ := site.PrincipalFrom(ctx)
	phone, err = r.Find(ctx, access.KindSignInMethod, principal.Phone.String())
	return settings, phone, err
}

// TestPhonePush pushes a test notification from this node to the calling phone.
func TestPhonePush(ctx context.Context, r *site.ReadContext) (PhonePush, error) {
	const op = "api.testPhonePush"
	settings, phone, err := PushTarget(ctx, r)
	if err != nil {
		return PhonePush{}, err
	}
	subscription, locale := access.PushSubscriptionOf(phone), site.RequestLocale(ctx)
	if subscription.Endpoint == "" {
		return PhonePush{}, fault.New(fault.Conflict, op, i18n.T(
			"webPush.notSubscribed", "Turn on push notifications on this phone first.",
		))
	}
	client, err := channels.OpenPush(settings, r.Unseal)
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
		saveErr := SavePushSubscription(ctx, r.Desk, phone, access.PushSubscription{IsExpired: true})
		return PhonePush{}, cmp.Or[error](saveErr, fault.New(fault.Conflict, op, fault.MessageOf(err)))
	case err != nil:
		return PhonePush{}, err
	}
	return GetPhonePush(ctx, r.Services)
}

// PhonePushSubscription is a browser's push subscription.
type PhonePushSubscription struct {
	Endpoint   string `json:"endpoint,omitempty" maxLength:"2048" doc:"omit it to turn push notifications off"`
	PublicKey  string `json:"p256dh,omitempty" maxLength:"100"`
	AuthSecret string `json:"auth,omitempty" maxLength:"100"`
}

// SetPhonePush saves or removes the calling phone's subscription.
func SetPhonePush(ctx context.Context, r *site.ReadContext, in *PhonePushSubscription) (PhonePush, error) {
	settings, phone, err := PushTarget(ctx, r)
	var subscription access.PushSubscription
	if err == nil && in.Endpoint != "" {
		subscription = access.PushSubscription{Endpoint: in.Endpoint, PublicKey: in.PublicKey, AuthSecret: in.AuthSecret}
		err = subscription.Validate(settings.Texts(access.FieldPushHosts))
	}
	if err == nil {
		err = SavePushSubscription(ctx, r.Desk, phone, subscription)
	}
	if err != nil {
		return PhonePush{}, err
	}
	return GetPhonePush(ctx, r.Services)
}
