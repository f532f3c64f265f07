package enrol

import (
	"bytes"
	"cmp"
	"crypto/ed25519"
	"io"

	"filippo.io/age"
	"filippo.io/age/agessh"

	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
)

// SealEnvelope encrypts data to the cluster's authority, so that every present and future node can read it and no desktop can. It needs
// no network.
func (m *Membership) SealEnvelope(plain []byte) ([]byte, error) {
	const op = "enrol.SealEnvelope"
	certificate, _, err := parseAuthority(m.Authority)
	if err != nil {
		return nil, err
	}
	message := i18n.T("enrol.envelopeNotSealed", "The restricted record could not be encrypted for the sync nodes. Nothing was saved.")
	key, _ := certificate.PublicKey.(ed25519.PublicKey)
	recipient, err := FileRecipient(key)
	if err != nil {
		return nil, fault.Wrap(err, fault.Internal, op, message)
	}
	var sealed bytes.Buffer
	writer, err := age.Encrypt(&sealed, recipient)
	if err != nil {
		return nil, fault.Wrap(err, fault.Internal, op, message)
	}
	_, err = writer.Write(plain)
	err = cmp.Or(err, writer.Close())
	return sealed.Bytes(), fault.Wrap(err, fault.Internal, op, message)
}

// OpenEnvelope decrypts what SealEnvelope returned. It fails with fault.Corrupt for anything else.
func (a *Authority) OpenEnvelope(sealed []byte) ([]byte, error) {
	var plain []byte
	identity, err := agessh.NewEd25519Identity(a.key)
	if err == nil {
		var reader io.Reader
		if reader, err = age.Decrypt(bytes.NewReader(sealed), identity); err == nil {
			plain, err = io.ReadAll(reader)
		}
	}
	return plain, fault.Wrap(
		err, fault.Corrupt, "enrol.OpenEnvelope",
		i18n.T("enrol.cannotDecrypt", "The data was encrypted for another device, or it is damaged."),
	)
}
