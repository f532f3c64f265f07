package access

import (
	"crypto/sha256"
	"crypto/subtle"
	"time"

	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
)

// KindSignInMethod is one way in which a person signs in to browser access. People create it only as a link, which a node turns into
// a passkey, an OIDC account or a phone when the link is used. A link therefore works once in the whole cluster.
const KindSignInMethod = "sign_in_method"

// Fields of a sign-in method, besides its title and identity.FieldPerson.
const (
	FieldLinkHash   = "link_hash"
	FieldLinkUntil  = "link_until"
	FieldMethodType = "method_type" // empty for a link that has not been used
	FieldCredential = "credential"  // a passkey's public data as JSON, an OIDC issuer and subject, or the hash of a phone's secret
)

// Values of FieldMethodType.
const (
	MethodPasskey = "passkey"
	MethodAccount = "account"
	MethodPhone   = "phone"
)

// SetupLinkLifetime is how long a setup link is valid.
const SetupLinkLifetime = 24 * time.Hour

// signInMethodKind defines the record kind of passkeys, linked OIDC accounts, phones and their links.
func signInMethodKind() record.Kind {
	return trait.Compose(record.Kind{
		Name: KindSignInMethod, Label: "Sign-in method", Shared: true, Title: trait.FieldTitle, Fields: []record.Definition{
			{Name: trait.FieldTitle, Label: "Title", Rule: record.RuleRegister, Type: record.TypeText},
			{
				Name: identity.FieldPerson, Label: "Person", Rule: record.RuleRegister, Type: record.TypeRef, Target: identity.Person,
				Required: true, Filter: true,
			},
			{Name: FieldLinkHash, Label: "Token", Rule: record.RuleRegister, Type: record.TypeEntry},
			{Name: FieldLinkUntil, Label: "Token valid until", Rule: record.RuleRegister, Type: record.TypeInstant},
			{Name: FieldMethodType, Label: "Authentication", Rule: record.RuleRegister, Type: record.TypeText},
			{Name: FieldCredential, Label: "Credential", Rule: record.RuleRegister, Type: record.TypeText},
			{Name: FieldPushSubscription, Label: "Push subscription", Rule: record.RuleRegister, Type: record.TypeEntry, Hidden: true},
		},
	}, trait.Privileged, trait.Internal)
}

// HashLinkToken returns the stored form of a setup link's token. It holds raw bytes, which no JSON value converts to, so that a script
// cannot make a link through the generic record routes and exchange its limited token for a browser session.
func HashLinkToken(token string) record.Value {
	hash := sha256.Sum256([]byte(token))
	return record.Named(map[string]record.Value{"sha256": record.Bytes(hash[:])})
}

// IsOpenLink reports whether a record, which may be nil, is a link that has not been used or removed and has not expired.
func IsOpenLink(method *record.State, now time.Time) bool {
	return method != nil && method.Kind == KindSignInMethod && !method.Archived && method.Text(FieldMethodType) == "" &&
		now.Before(method.Time(FieldLinkUntil))
}

// OpensLink reports whether a token belongs to an open setup link.
func OpensLink(token string, method *record.State, now time.Time) bool {
	return IsOpenLink(method, now) && subtle.ConstantTimeCompare(method.Shown(FieldLinkHash), HashLinkToken(token)) == 1
}
