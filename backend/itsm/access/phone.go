package access

import (
	"cmp"
	"crypto/sha256"
	"crypto/subtle"
	"encoding/hex"
	"time"

	"holdfast/backend/engine/record"
	"holdfast/backend/itsm/connection"
)

// PhonePath is the URL path at which a gateway serves the phone app.
const PhonePath = "/phone/"

// PairingLinkLifetime is how long a pairing link is valid.
const PairingLinkLifetime = 10 * time.Minute

// The default and the limit of a phone's session length. The limit is below the 400 days for which browsers keep a cookie.
const (
	defaultPhoneDays = 30
	phoneDaysMax     = 365
)

// pairingHashName differs from the name in a setup link's hash, so that no node accepts one kind of link as the other.
const pairingHashName = "pairing_sha256"

// AllowsPhones reports whether the settings of browser access, which may be nil, let phones pair and sync.
func AllowsPhones(access *record.State) bool {
	return connection.IsActive(access) && access.Shown(FieldPhones).AsFlag()
}

// HashPairingToken returns the stored form of a pairing link's token. Like HashLinkToken, it holds raw bytes.
func HashPairingToken(token string) record.Value {
	hash := sha256.Sum256([]byte(token))
	return record.Named(map[string]record.Value{pairingHashName: record.Bytes(hash[:])})
}

// IsPairingLink reports whether a sign-in method was created as a pairing link, and not as a setup link.
func IsPairingLink(method *record.State) bool {
	return len(method.Shown(FieldLinkHash).AsNamed()[pairingHashName]) > 0
}

// OpensPairingLink reports whether a token belongs to an open pairing link.
func OpensPairingLink(token string, method *record.State, now time.Time) bool {
	return IsOpenLink(method, now) && subtle.ConstantTimeCompare(method.Shown(FieldLinkHash), HashPairingToken(token)) == 1
}

// HashPhoneSecret returns the stored form of the secret in a phone's cookie.
func HashPhoneSecret(secret string) string {
	hash := sha256.Sum256([]byte(secret))
	return hex.EncodeToString(hash[:])
}

// IsPhone reports whether a record, which may be nil, is a phone that has been paired. It may have been revoked since.
func IsPhone(method *record.State) bool {
	return method != nil && method.Kind == KindSignInMethod && method.Text(FieldMethodType) == MethodPhone
}

// IsSecretOf reports whether a record, which may be nil, is the phone that has a secret.
func IsSecretOf(secret string, phone *record.State) bool {
	return IsPhone(phone) && subtle.ConstantTimeCompare([]byte(phone.Text(FieldCredential)), []byte(HashPhoneSecret(secret))) == 1
}

// IsRevoked reports whether a phone's record has ever been archived. State.Archived is not enough, because a concurrent edit keeps a
// record active.
func IsRevoked(phone *record.State) bool {
	_, wasArchived := phone.Fields[record.FieldArchived]
	return wasArchived
}

// PairedAt returns when a phone was paired.
func PairedAt(phone *record.State) time.Time { return phone.Origin(FieldMethodType).At.Time() }

// PhoneExpiry returns when a phone's session ends under the current settings of browser access.
func PhoneExpiry(access, phone *record.State) time.Time {
	return PairedAt(phone).Add(time.Duration(cmp.Or(access.Integer(FieldPhoneDays), defaultPhoneDays)) * 24 * time.Hour)
}
