package connection

import (
	"strconv"
	"strings"

	"github.com/google/uuid"

	"holdfast/backend/engine/record"
)

// SecretID returns the id of the record that holds a connection's secret.
func SecretID(connection record.ID) record.ID { return uuid.NewSHA1(connection, []byte("secret")) }

// ExposedKey marks the stored value of a secret that a former emergency sender can still decrypt.
const ExposedKey = "exposed"

// IsExposed reports whether a secret record, which may be nil, holds a secret that a former emergency sender can still decrypt.
func IsExposed(secret *record.State) bool {
	return secret != nil && secret.Shown(FieldSealed).AsNamed()[ExposedKey].AsFlag()
}

// SecretAudience identifies the servers to which a connection's secret is presented. It is sealed together with the secret, so whoever
// points the connection elsewhere must enter the secret again.
func SecretAudience(state *record.State) string {
	audience := []string{state.ID.String()}
	fields := map[string][]string{
		KindMailbox: {FieldSignIn, FieldIMAP, FieldSMTP, FieldCertificate}, KindDirectory: {FieldURL, FieldCertificate},
		KindBrowserAccess: {FieldIssuer, FieldCertificate},
		KindPortal:        {FieldIssuer, FieldCertificate}, KindChannel: {FieldChannelType, FieldURL, FieldBodyTemplate, FieldCertificate},
		kindRelay:           {FieldRelay, FieldCertificate},
		KindEntra:           {FieldSignInURL, FieldGraphURL, FieldCertificate},
		KindGoogleDirectory: {FieldSignInURL, FieldAdminAPIURL, FieldCertificate},
		KindAPIImport:       {FieldURL, FieldCertificate},
	}
	// The other methods keep their audience, so that secrets saved by earlier releases stay valid.
	if method := state.Text(FieldSignIn); method == Graph || method == GoogleConsent {
		fields[KindMailbox] = append(fields[KindMailbox], FieldSignInURL, FieldGraphURL)
	}
	for _, field := range fields[state.Kind] {
		audience = append(audience, strconv.Quote(state.Text(field)))
	}
	return strings.Join(audience, " ")
}

// SecretHolders returns everything in a connection that may have a secret: the connection itself, a mailbox's relay, and the push key
// of browser access.
func SecretHolders(conn *record.State) []*record.State {
	switch conn.Kind {
	case KindMailbox:
		return []*record.State{conn, RelayOf(conn)}
	case KindBrowserAccess:
		return []*record.State{conn, PushKeyOf(conn)}
	}
	return []*record.State{conn}
}

// kindPushKey is the kind of the state that PushKeyOf returns. No record has it.
const kindPushKey = "push_key"

// PushKeyOf returns the holder of the secret that signs push messages (the VAPID key of RFC 8292). It is not a stored record.
func PushKeyOf(access *record.State) *record.State {
	return &record.State{ID: uuid.NewSHA1(access.ID, []byte("push key")), Kind: kindPushKey}
}
