package channels

import (
	"bytes"
	"context"
	"crypto/ecdh"
	"encoding/base64"
	"io"
	"net/http"
	"time"

	webpush "github.com/SherClockHolmes/webpush-go"

	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/engine/record"
	"holdfast/backend/itsm/access"
	"holdfast/backend/itsm/connection"
	"holdfast/backend/itsm/paging/channel"
	"holdfast/backend/remote"
)

// PushExpired is the code of a push message to a subscription that its push service has ended.
const PushExpired fault.Code = "push_expired"

const (
	// pushBodyBytes is the size to which every message is padded. RFC 8030 allows 4,096 bytes, but Firefox for Android refuses that many.
	pushBodyBytes = 2048
	// pushPayloadBytesMax leaves room for the header, the padding delimiter and the authentication tag of RFC 8291.
	pushPayloadBytesMax = pushBodyBytes - 86 - 1 - 16
	pushLineBytesMax    = 300
	// pushLifetime is how long a push service keeps a message for a phone without a signal. An older page has usually been escalated.
	pushLifetime = time.Hour
)

// NewPushKey generates a private VAPID key.
func NewPushKey() (string, error) {
	private, _, err := webpush.GenerateVAPIDKeys()
	return private, err
}

// PushClient sends Web Push messages (RFC 8030), encrypted for the phone (RFC 8291) and signed with the cluster's key (RFC 8292).
type PushClient struct {
	options    webpush.Options
	extraHosts []string
}

// OpenPush returns a client for the settings of browser access, without connecting. It fails unless unseal decrypts the cluster's key.
func OpenPush(settings *record.State, unseal func(*record.State) (string, error)) (*PushClient, error) {
	var key *ecdh.PrivateKey
	private, err := unseal(connection.PushKeyOf(settings))
	if err == nil {
		scalar, _ := base64.RawURLEncoding.DecodeString(private) // a damaged key fails below
		key, err = ecdh.P256().NewPrivateKey(scalar)
	}
	if err != nil {
		return nil, fault.Wrap(err, fault.Unavailable, op, i18n.T(
			"webPush.noKey", "This sync node does not have the key for push notifications yet. Try again in a minute.",
		))
	}
	trust, err := remote.NewTrust(settings.Text(connection.FieldCertificate))
	if err != nil {
		return nil, err
	}
	return &PushClient{extraHosts: settings.Texts(access.FieldPushHosts), options: webpush.Options{
		HTTPClient: trust.Client(), RecordSize: pushBodyBytes, TTL: int(pushLifetime / time.Second), Urgency: webpush.UrgencyHigh,
		Subscriber:      access.PushContact(settings),
		VAPIDPrivateKey: private, VAPIDPublicKey: base64.RawURLEncoding.EncodeToString(key.PublicKey().Bytes()),
	}}, nil
}

// PublicKey returns the key with which a browser subscribes, in unpadded base64url.
func (c *PushClient) PublicKey() string { return c.options.VAPIDPublicKey }

// Send hands a message to a subscription's push service, provided that the settings still allow that service. It fails with PushExpired
// if the subscription has ended, with advice if Apple refuses the token, and with a *remote.Rejection for any other status but 2xx.
func (c *PushClient) Send(ctx context.Context, to access.PushSubscription, m channel.PushMessage) error {
	if err := to.Validate(c.extraHosts); err != nil {
		return err
	}
	subscription := &webpush.Subscription{Endpoint: to.Endpoint, Keys: webpush.Keys{P256dh: to.PublicKey, Auth: to.AuthSecret}}
	response, err := webpush.SendNotificationWithContext(ctx, pushPayload(m), subscription, &c.options)
	if err != nil {
		return remote.NetworkFault(err)
	}
	defer response.Body.Close()
	switch status := response.StatusCode; {
	case status/100 == 2:
		return nil
	case status == http.StatusNotFound || status == http.StatusGone:
		return fault.New(PushExpired, op, i18n.T(
			"webPush.expired", "The phone's push subscription has expired. It is renewed when the app on the phone next syncs.",
		))
	}
	body, _ := io.ReadAll(io.LimitReader(response.Body, responseBytesMax)) // the status is reason enough
	if bytes.Contains(body, []byte("BadJwtToken")) {
		return fault.New(fault.Invalid, op, i18n.T(
			"webPush.badToken",
			"The push service refused the sender (BadJwtToken). Enter a public address as “Contact for push services” under Browser access, and check the node's clock.",
		))
	}
	return endpoint{}.rejection(response, body)
}

// pushPayload encodes a message as JSON, with its texts shortened to fit pushPayloadBytesMax. The description gets the room that is left.
func pushPayload(m channel.PushMessage) []byte {
	m.Title, m.Text = shorten(singleLine(clean(m.Title)), pushLineBytesMax), shorten(singleLine(clean(m.Text)), pushLineBytesMax)
	encode := func() []byte { return []byte(jsonRequest("", m).body) }
	if m.Page != nil {
		m.Page = new(*m.Page)
		m.Page.Description = shorten(clean(m.Page.Description), pushPayloadBytesMax)
		for limit := pushPayloadBytesMax; limit > len("…") && len(encode()) > pushPayloadBytesMax; limit = limit * 9 / 10 {
			m.Page.Description = shorten(m.Page.Description, limit)
		}
	}
	return encode()
}
