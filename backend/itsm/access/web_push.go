package access

import (
	"crypto/ecdh"
	"encoding/base64"
	"net/url"
	"regexp"
	"slices"
	"strings"

	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/engine/record"
)

const (
	// FieldPushHosts, in the settings of browser access, lists the push services that are allowed besides knownPushHosts.
	FieldPushHosts = "push_hosts"
	// FieldPushContact, in the same settings, is the email or HTTPS address at which push services can reach the operator.
	FieldPushContact = "push_contact"
	// FieldPushSubscription holds a paired phone's PushSubscription. Only nodes write it.
	FieldPushSubscription = "push_subscription"
)

// knownPushHosts are the push services of Chrome, Safari, Firefox and Edge.
var knownPushHosts = []string{"fcm.googleapis.com", "*.push.apple.com", "updates.push.services.mozilla.com", "*.notify.windows.com"}

// pushHostPattern matches a host with an optional port. A wildcard needs a domain of at least two labels.
var pushHostPattern = regexp.MustCompile(`(?i)^(\*\.[a-z0-9-]+\.)?[a-z0-9-]+(\.[a-z0-9-]+)*(:[0-9]{1,5})?$`)

// PushSubscription says where a browser receives push messages, and holds the keys that encrypt them for it, in unpadded base64url.
type PushSubscription struct {
	Endpoint, PublicKey, AuthSecret string
	// IsExpired says that the push service has ended the subscription, so that the phone must make a new one. The other fields are empty.
	IsExpired bool
}

// PushSubscriptionOf returns a phone's subscription. It is the zero value if its person has not turned push notifications on.
func PushSubscriptionOf(phone *record.State) PushSubscription {
	stored := phone.Shown(FieldPushSubscription).AsNamed()
	return PushSubscription{
		Endpoint: stored["endpoint"].AsText(), PublicKey: stored["p256dh"].AsText(), AuthSecret: stored["auth"].AsText(),
		IsExpired: stored["expired"].AsFlag(),
	}
}

// Encode returns the value of FieldPushSubscription.
func (s PushSubscription) Encode() record.Value {
	switch {
	case s.IsExpired:
		return record.Named(map[string]record.Value{"expired": record.Flag(true)})
	case s.Endpoint == "":
		return nil
	}
	return record.Named(map[string]record.Value{
		"endpoint": record.Text(s.Endpoint), "p256dh": record.Text(s.PublicKey), "auth": record.Text(s.AuthSecret),
	})
}

const authSecretBytes = 16

// Validate fails unless the keys are usable and the endpoint is an HTTPS address at a known push service or one of extraHosts. A client
// supplies the endpoint, and must not be able to make a node call other servers.
func (s PushSubscription) Validate(extraHosts []string) error {
	const op = "connection.ValidatePushSubscription"
	address, err := url.Parse(s.Endpoint)
	if err != nil || address.Scheme != "https" || address.User != nil || !pushHostPattern.MatchString(address.Host) || !s.hasValidKeys() {
		return fault.New(fault.Invalid, op, i18n.T(
			"webPush.invalidSubscription", "The browser's push subscription is not valid. Update the browser and try again.",
		))
	}
	matches := func(allowed string) bool { return matchesHost(allowed, address.Host) }
	if !slices.ContainsFunc(slices.Concat(knownPushHosts, extraHosts), matches) {
		return fault.New(fault.Forbidden, op, i18n.T(
			"webPush.hostNotAllowed",
			"The push service {{.host}} is not allowed. Ask an administrator to add it to the settings of browser access.",
			"host", address.Host,
		))
	}
	return nil
}

// hasValidKeys reports whether the keys have the form that RFC 8291 requires.
func (s PushSubscription) hasValidKeys() bool {
	point, err := base64.RawURLEncoding.DecodeString(s.PublicKey)
	if err == nil {
		_, err = ecdh.P256().NewPublicKey(point)
	}
	secret, secretErr := base64.RawURLEncoding.DecodeString(s.AuthSecret)
	return err == nil && secretErr == nil && len(secret) == authSecretBytes
}

// matchesHost reports whether a host and its port are those of a pattern, in which a leading "*." stands for any subdomain.
func matchesHost(pattern, host string) bool {
	normalise := func(written string) string { return strings.TrimSuffix(strings.ToLower(written), ":443") }
	if domain, isWildcard := strings.CutPrefix(normalise(pattern), "*."); isWildcard {
		return strings.HasSuffix(normalise(host), "."+domain)
	}
	return normalise(pattern) == normalise(host)
}
