package api

import (
	"context"
	"net/http"

	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/web"
)

// EncryptionDefault says what happens to a new data folder if the request that sets it up leaves out "encrypt".
type EncryptionDefault struct {
	Encrypt bool `json:"encrypt" doc:"true on a desktop whose keyring returns a secret that was written to it"`
}

type encryptInput struct {
	Body struct {
		Passphrase string `json:"passphrase,omitempty" doc:"unlocks the encrypted data folder instead of the keyring or HOLDFAST_PASSPHRASE; at least 12 characters"`
	}
}

// registerEncryption adds the routes that say whether a new data folder is encrypted, and that encrypt an existing one.
func (s *routes) registerEncryption(router *web.Router) {
	web.Handle(
		router, http.MethodGet, "/setup/encryption", "encryption-default", "Find out whether a new data folder is encrypted by default",
		s.getEncryptionDefault,
	)
	web.Handle(router, http.MethodPost, "/setup/encryption", "encrypt-folder", "Encrypt the existing data folder", s.encryptFolder)
}

func (s *routes) getEncryptionDefault(ctx context.Context, _ *web.None) (*web.Body[EncryptionDefault], error) {
	return web.Respond(EncryptionDefault{Encrypt: s.program.EncryptsByDefault(ctx)}, nil)
}

// encryptFolder encrypts the data folder in place, and responds with the setup status and the recovery code. On a shared computer it is
// for administrators, because a passphrase would lock everybody else out.
func (s *routes) encryptFolder(ctx context.Context, in *encryptInput) (*web.Body[Setup], error) {
	if err := s.checkMaySeeSecrets(ctx); fault.Is(err, fault.Forbidden) {
		return nil, fault.New(fault.Forbidden, "api.encrypt", i18n.T(
			"api.encryptionForbidden", "On a shared computer, only an administrator can encrypt the data.",
		))
	} else if err != nil {
		return nil, err
	}
	recoveryCode, err := s.program.Encrypt(ctx, in.Body.Passphrase)
	if err != nil {
		return nil, err
	}
	return s.setupResponse(recoveryCode)
}
