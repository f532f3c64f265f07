package enrol

import (
	"bytes"
	"crypto/ed25519"
	"crypto/hkdf"
	"crypto/sha256"
	"io"
	"strings"

	"filippo.io/age"

	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
)

// Codes of recovery keys.
const (
	NotARecoveryKey  fault.Code = "not_a_recovery_key"
	RecoveryKeyWrong fault.Code = "recovery_key_wrong"
)

const (
	recoveryPrefix     = "HK1"
	recoveryBytes      = 20
	recoveryCheckBytes = 5
	recoveryGroup      = 5
	recoveryTextMax    = 256
	recoveryLabel      = "holdfast recovery key 1"
	statementContext   = "holdfast authority statement 1\x00"
)

// RecoveryKey decrypts the cluster's authority on any of its devices. The cluster keeps no copy of it. Whoever has it and any one
// replica can recover the cluster.
type RecoveryKey struct{ secret [recoveryBytes]byte }

// NewRecoveryKey returns a new random key.
func NewRecoveryKey(random io.Reader) (RecoveryKey, error) {
	var k RecoveryKey
	_, err := io.ReadFull(random, k.secret[:])
	return k, fault.Wrap(
		err, fault.Internal, "enrol.NewRecoveryKey", noRandomMessage,
	)
}

// Text returns the key as users write it down: HK1 and eight groups of five letters and digits.
func (k RecoveryKey) Text() string {
	letters := inviteEncoding().EncodeToString(append(k.secret[:], k.checksum()...))
	var text strings.Builder
	text.WriteString(recoveryPrefix)
	for start := 0; start < len(letters); start += recoveryGroup {
		text.WriteByte('-')
		text.WriteString(letters[start:min(start+recoveryGroup, len(letters))])
	}
	return text.String()
}

// checksum returns the checksum that detects typing errors in the key's text.
func (k RecoveryKey) checksum() []byte {
	sum := sha256.Sum256(append([]byte("holdfast recovery key check\x00"), k.secret[:]...))
	return sum[:recoveryCheckBytes]
}

// ParseRecoveryKey reads what a person typed: in any case, with any grouping, and with O, I and L for the digits that they look like.
// Error: NotARecoveryKey.
func ParseRecoveryKey(text string) (RecoveryKey, error) {
	refused := fault.New(NotARecoveryKey, "enrol.ParseRecoveryKey",
		i18n.T(
			"enrol.notARecoveryKey",
			"This is not a recovery key, or it contains a typing error. A recovery key is HK1 followed by eight groups of five letters and digits. Compare it with your copy.",
		))
	if len(text) > recoveryTextMax {
		return RecoveryKey{}, refused
	}
	letters := strings.ToUpper(strings.Join(strings.FieldsFunc(text, func(r rune) bool { return r <= ' ' || r == '-' || r == 0xA0 }), ""))
	body, found := strings.CutPrefix(strings.NewReplacer("O", "0", "I", "1", "L", "1").Replace(letters), recoveryPrefix)
	raw, err := inviteEncoding().DecodeString(body)
	if !found || err != nil || len(body) != inviteEncoding().EncodedLen(recoveryBytes+recoveryCheckBytes) {
		return RecoveryKey{}, refused
	}
	k := RecoveryKey{secret: [recoveryBytes]byte(raw)}
	if !bytes.Equal(raw[recoveryBytes:], k.checksum()) {
		return RecoveryKey{}, refused
	}
	return k, nil
}

// asDevice derives the key pair to which data for this recovery key is encrypted.
func (k RecoveryKey) asDevice() (*Device, error) {
	seed, err := hkdf.Key(sha256.New, k.secret[:], nil, recoveryLabel, ed25519.SeedSize)
	if err != nil {
		return nil, err
	}
	return deviceFromSeed(seed)
}

// BoxKey returns the raw X25519 key to which SealTo encrypts for whoever has the recovery key. It is no secret.
func (k RecoveryKey) BoxKey() ([]byte, error) {
	holder, err := k.asDevice()
	if err != nil {
		return nil, err
	}
	return holder.BoxKey(), nil
}

// OpenSealed decrypts what SealTo made for the key and the purpose. Error: RecoveryKeyWrong.
func (k RecoveryKey) OpenSealed(sealed []byte, purpose string) ([]byte, error) {
	holder, err := k.asDevice()
	if err != nil {
		return nil, err
	}
	plain, err := holder.OpenSealed(sealed, purpose)
	return plain, wrongRecoveryKeyError(err)
}

func wrongRecoveryKeyError(err error) error {
	return fault.Wrap(
		err,
		RecoveryKeyWrong,
		"enrol.RecoveryKey",
		i18n.T(
			"enrol.wrongRecoveryKey",
			"This recovery key belongs to another cluster, or a newer one has replaced it. Use this cluster's most recent key. Nothing was changed.",
		),
	)
}

// OpenAuthority decrypts an authority that Authority.Seal encrypted to the key. Errors: RecoveryKeyWrong, fault.Corrupt.
func (k RecoveryKey) OpenAuthority(sealed []byte, random io.Reader) (*Authority, error) {
	if _, err := k.OpenSealed(sealed, authorityPurpose); err != nil {
		return nil, err
	}
	holder, err := k.asDevice()
	if err != nil {
		return nil, err
	}
	return OpenAuthority(holder, sealed, random)
}

// Sign signs a statement of the authority, such as the start of a generation. A context prefix keeps the signature from being valid on
// a certificate.
func (a *Authority) Sign(statement []byte) []byte {
	return ed25519.Sign(a.key, append([]byte(statementContext), statement...))
}

// VerifyStatement reports whether the authority signed the statement.
func (t *Trust) VerifyStatement(statement, signature []byte) bool {
	key, isEd25519 := t.authority.PublicKey.(ed25519.PublicKey)
	return isEd25519 && ed25519.Verify(key, append([]byte(statementContext), statement...), signature)
}

// VerifyStatement reports whether a recovery statement's signature is valid for this device's cluster; see Trust.VerifyStatement.
func (c *Credentials) VerifyStatement(statement, signature []byte) bool {
	return c.current.Load().trust.VerifyStatement(statement, signature)
}

// PublicKey returns the Ed25519 key to which backups are encrypted, as ssh-ed25519, for whoever has the recovery key. It is no secret.
func (k RecoveryKey) PublicKey() (ed25519.PublicKey, error) {
	holder, err := k.asDevice()
	if err != nil {
		return nil, err
	}
	return holder.PublicKey(), nil
}

// FileIdentity returns the age identity (private key) that decrypts files which were encrypted to PublicKey.
func (k RecoveryKey) FileIdentity() (age.Identity, error) {
	holder, err := k.asDevice()
	if err != nil {
		return nil, err
	}
	return holder.FileIdentity()
}
