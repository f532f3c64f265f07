package workspace

import (
	"bytes"
	"cmp"
	"encoding/json"
	"errors"
	"net/http"
	"slices"

	"github.com/go-webauthn/webauthn/protocol"
	"github.com/go-webauthn/webauthn/webauthn"
	"github.com/google/uuid"

	"holdfast/backend/core/i18n"
	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/record"
	"holdfast/backend/itsm/access"
	accessservice "holdfast/backend/itsm/access/service"
)

var errPasskeyRefused = refusal{i18n.T(
	"workspace.passkeyRefused", "This passkey was not accepted. It may have been removed. Try again, or choose another sign-in method.",
)}

// passkeyOwner is a person with their committed passkeys. It implements webauthn.User.
type passkeyOwner struct {
	person      *record.State
	credentials []webauthn.Credential
	methods     []record.ID // the record of each credential
}

// WebAuthnID returns the person's id, which a passkey stores and presents at sign-in.
func (o *passkeyOwner) WebAuthnID() []byte { return o.person.ID[:] }

// WebAuthnName returns the account name that an authenticator shows.
func (o *passkeyOwner) WebAuthnName() string {
	return cmp.Or(o.person.Text(identity.FieldEmail), o.WebAuthnDisplayName())
}

// WebAuthnDisplayName returns the person's name.
func (o *passkeyOwner) WebAuthnDisplayName() string { return o.person.Text(identity.FieldTitle) }

// WebAuthnCredentials returns the person's passkeys.
func (o *passkeyOwner) WebAuthnCredentials() []webauthn.Credential { return o.credentials }

// storedPasskey is the part of a credential that verification needs. It is our own format, so that it outlasts changes in the library.
type storedPasskey struct {
	ID             []byte `json:"id"`
	PublicKey      []byte `json:"publicKey"` // in COSE format
	BackupEligible bool   `json:"backupEligible"`
}

// passkeysOf reads a person's passkeys.
func (v *visit) passkeysOf(person *record.State) *passkeyOwner {
	owner := &passkeyOwner{person: person}
	for _, method := range accessservice.FindSignInMethods(v.records, person.ID) {
		var stored storedPasskey
		if method.Text(access.FieldMethodType) != access.MethodPasskey ||
			json.Unmarshal([]byte(method.Text(access.FieldCredential)), &stored) != nil {
			continue
		}
		owner.methods = append(owner.methods, method.ID)
		owner.credentials = append(owner.credentials, webauthn.Credential{
			ID: stored.ID, PublicKey: stored.PublicKey, Flags: webauthn.CredentialFlags{BackupEligible: stored.BackupEligible},
		})
	}
	return owner
}

// relyingParty returns the WebAuthn settings for the configured host name. A passkey is the only factor, so it must verify its user.
func (v *visit) relyingParty() (*webauthn.WebAuthn, error) {
	return webauthn.New(&webauthn.Config{
		RPID: v.origin.Hostname(), RPDisplayName: "Holdfast", RPOrigins: []string{v.origin.String()},
		AuthenticatorSelection: protocol.AuthenticatorSelection{
			ResidentKey: protocol.ResidentKeyRequirementRequired, RequireResidentKey: protocol.ResidentKeyRequired(),
			UserVerification: protocol.VerificationRequired,
		},
	})
}

// beginCeremony responds with the options that begin makes for the browser, subject to the rate limit, and remembers their challenge.
func (v *visit) beginCeremony(begin func(*webauthn.WebAuthn) (options any, challenge *webauthn.SessionData, err error)) error {
	if !v.workspace.limiter.AllowAddress(v.clientAddress(), v.now) {
		return errTooManyAttempts
	}
	party, err := v.relyingParty()
	if err != nil {
		return err
	}
	options, challenge, err := begin(party)
	if err != nil {
		return err
	}
	v.beginAttempt(attempt{passkey: challenge})
	v.writeJSON(http.StatusOK, "application/json", options)
	return nil
}

// beginPasskeySignIn responds with a challenge that any passkey for this host may answer, so it reveals nothing about who has one.
func (v *visit) beginPasskeySignIn() error {
	return v.beginCeremony(func(party *webauthn.WebAuthn) (any, *webauthn.SessionData, error) {
		return party.BeginDiscoverableLogin(webauthn.WithUserVerification(protocol.VerificationRequired))
	})
}

// finishPasskeySignIn verifies a passkey's answer and starts a session for its owner.
func (v *visit) finishPasskeySignIn() error {
	party, err := v.relyingParty()
	challenge := v.takeAttempt().passkey
	if err != nil || challenge == nil {
		return cmp.Or[error](err, errPasskeyRefused)
	}
	var owner *passkeyOwner
	credential, err := party.FinishDiscoverableLogin(func(_, handle []byte) (webauthn.User, error) {
		id, _ := uuid.FromBytes(handle) // an invalid id matches nobody
		person := v.records.Get(id)
		if person == nil {
			return nil, errors.New("the passkey belongs to nobody")
		}
		owner = v.passkeysOf(person)
		return owner, nil
	}, *challenge, v.r)
	if err != nil {
		v.node.Log.Info("a passkey was refused", "error", err)
		return errPasskeyRefused
	}
	used := slices.IndexFunc(owner.credentials, func(c webauthn.Credential) bool { return bytes.Equal(c.ID, credential.ID) })
	return v.admitAndAnswer(owner.person, owner.methods[used])
}

// beginRegistration responds with the options for creating a passkey for the person of a setup link.
func (v *visit) beginRegistration() error {
	_, person, err := v.openLink(v.r.PathValue("token"))
	if err != nil {
		return err
	}
	owner := v.passkeysOf(person)
	return v.beginCeremony(func(party *webauthn.WebAuthn) (any, *webauthn.SessionData, error) {
		return party.BeginRegistration(owner, webauthn.WithExclusions(webauthn.Credentials(owner.credentials).CredentialDescriptors()))
	})
}

// finishRegistration verifies a new passkey, stores it in place of the setup link and starts a session.
func (v *visit) finishRegistration() error {
	token := v.r.PathValue("token")
	_, person, err := v.openLink(token)
	if err != nil {
		return err
	}
	party, err := v.relyingParty()
	challenge := v.takeAttempt().passkey
	if err != nil || challenge == nil {
		return cmp.Or[error](err, errPasskeyRefused)
	}
	credential, err := party.FinishRegistration(v.passkeysOf(person), *challenge, v.r)
	if err != nil {
		v.node.Log.Info("a new passkey was refused", "error", err)
		return errPasskeyRefused
	}
	stored, err := json.Marshal(storedPasskey{credential.ID, credential.PublicKey, credential.Flags.BackupEligible})
	if err != nil {
		return err
	}
	method, err := v.useLink(token, access.MethodPasskey, shortenName(v.r.URL.Query().Get("name")), string(stored))
	if err != nil {
		return err
	}
	return v.admitAndAnswer(person, method.ID)
}

// admitAndAnswer calls admit and tells the passkey script which page to open.
func (v *visit) admitAndAnswer(person *record.State, method record.ID) error {
	v.workspace.limiter.RefundAddress(v.clientAddress())
	to, err := v.admit(person, method, v.next())
	if err == nil {
		v.writeJSON(http.StatusOK, "application/json", map[string]string{"next": v.origin.String() + to})
	}
	return err
}
