package update

import (
	"fmt"
	"slices"

	"aead.dev/minisign"

	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
)

// Signed is the exact content of a manifest file and of its minisign signature file.
type Signed struct {
	Manifest, Signature []byte
}

// KeyID formats the id of a key in hexadecimal, like minisign.
func KeyID(id uint64) string { return fmt.Sprintf("%016X", id) }

// Verify fails unless one of the keys has signed the manifest.
func (s Signed) Verify(keys []minisign.PublicKey) error {
	const op = "update.Verify"
	var signature minisign.Signature
	if len(s.Signature) > ManifestBytesMax || signature.UnmarshalText(s.Signature) != nil {
		return fault.New(fault.Invalid, op, i18n.T(
			"update.notASignature", "The signature file is not a minisign signature. Use the manifest's .minisig file.",
		))
	}
	if !slices.ContainsFunc(keys, func(key minisign.PublicKey) bool { return key.ID() == signature.KeyID }) {
		return fault.New(fault.Invalid, op, i18n.T(
			"update.unknownKey",
			"This device does not trust the signing key {{.key}}. If it is your organisation's key, run “holdfast update keys --trust FILE” on this device with its public key file. Never trust a key only because it came with an update.",
			"key", KeyID(signature.KeyID),
		))
	}
	if !slices.ContainsFunc(keys, func(key minisign.PublicKey) bool { return minisign.Verify(key, s.Manifest, s.Signature) }) {
		return fault.New(fault.Invalid, op, i18n.T(
			"update.wrongSignature", "The signature does not match the manifest. Get a new copy of both files from the publisher.",
		))
	}
	return nil
}
