package vault

import (
	"crypto/aes"
	"crypto/cipher"
	"crypto/hkdf"
	"crypto/sha256"
	"encoding/base64"
	"encoding/hex"
	"errors"
	"io"
	"unicode/utf8"

	"golang.org/x/crypto/argon2"
	"golang.org/x/text/unicode/norm"

	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
)

// PassphraseRunesMin is the minimum length of a passphrase, in characters.
const PassphraseRunesMin = 12

// The Argon2id parameters are the second recommendation of RFC 9106, for computers with little memory. A file that asks for less than
// the minimum, or for so much that opening it would exhaust a laptop, was not written by Holdfast.
const (
	argonMemoryKiB    = 64 << 10
	argonMemoryKiBMin = 32 << 10
	argonMemoryKiBMax = 1 << 20
	argonPasses       = 3
	argonPassesMin    = 2
	argonPassesMax    = 64
	argonLanes        = 4
	saltBytes         = 16
	secretBytes       = 32
)

// The purpose of a sealed key is authenticated with it, so that one cannot be substituted for another.
const (
	purposeKeyring    = "holdfast vault 1 keyring"
	purposePassphrase = "holdfast vault 1 passphrase"
	purposeRecovery   = "holdfast vault 1 recovery"
)

var errUnseal = errors.New("the sealed key does not open")

// sealer creates the sealed keys of one vault file.
type sealer struct {
	random  io.Reader
	keyring Keyring
}

// sealPrimary seals key with a passphrase or with a new secret in the keyring, replacing the previous method.
func (s *sealer) sealPrimary(f *vaultFile, key []byte, options Options) error {
	if options.Passphrase != "" {
		return s.sealWithPassphrase(f, key, options.Passphrase)
	}
	secret := make([]byte, secretBytes)
	if err := fillRandom(s.random, secret); err != nil {
		return err
	}
	missing := func(err error) error {
		return &fault.Fault{
			Code: KeyringMissing,
			Op:   "vault.Create",
			Err:  err,
			Message: i18n.T(
				"vault.noKeyring",
				"This computer has no keyring that Holdfast can use to encrypt the data folder. Set a passphrase in HOLDFAST_PASSPHRASE or continue without encryption. Nothing was changed.",
			),
		}
	}
	if s.keyring == nil {
		return missing(nil)
	}
	text := base64.RawStdEncoding.EncodeToString(secret)
	if err := s.keyring.Set(f.keyringName(), text); err != nil {
		return missing(err)
	}
	// With a keyring that does not retain the secret, only the recovery code would open the folder.
	if kept, err := s.keyring.Get(f.keyringName()); err != nil || kept != text {
		return missing(errors.Join(err, errors.New("the keyring did not keep the secret")))
	}
	box, err := s.seal(secret, key, f.ID, purposeKeyring)
	f.Keyring, f.Passphrase = &sealedKey{Key: box}, nil
	return err
}

// keyringName returns the name of the folder's secret in the keyring.
func (f *vaultFile) keyringName() string { return "data folder " + hex.EncodeToString(f.ID) }

// sealWithPassphrase seals key with an Argon2id key from the passphrase and a new salt, replacing any keyring seal. A passphrase that
// is too short is fault.Invalid.
func (s *sealer) sealWithPassphrase(f *vaultFile, key []byte, passphrase string) error {
	if utf8.RuneCountInString(passphrase) < PassphraseRunesMin {
		return fault.New(
			fault.Invalid,
			"vault.Create",
			i18n.T(
				"vault.passphraseTooShort", "The passphrase is too short: it needs at least {{.minimum}} characters. Nothing was changed.",
				"minimum", PassphraseRunesMin,
			),
		)
	}
	p := &passphraseSeal{Salt: make([]byte, saltBytes), MemoryKiB: argonMemoryKiB, Passes: argonPasses, Lanes: argonLanes}
	if err := fillRandom(s.random, p.Salt); err != nil {
		return err
	}
	box, err := s.seal(p.deriveKey(passphrase), key, f.ID, purposePassphrase)
	p.Key = box
	f.Keyring, f.Passphrase = nil, p
	return err
}

// sealWithRecoveryCode encrypts key with a new recovery code, stores the result in f.Recovery, and returns the formatted code.
func (s *sealer) sealWithRecoveryCode(f *vaultFile, key []byte) (string, error) {
	code := make([]byte, codeBytes)
	if err := fillRandom(s.random, code); err != nil {
		return "", err
	}
	wrappingKey, err := deriveRecoveryKey(code, f.ID)
	if err != nil {
		return "", err
	}
	box, err := s.seal(wrappingKey, key, f.ID, purposeRecovery)
	f.Recovery = &sealedKey{Key: box}
	return formatRecoveryCode(code), err
}

// deriveKey turns a passphrase into a key. It normalises the passphrase first, because keyboards encode the same letter in different
// ways.
func (p *passphraseSeal) deriveKey(passphrase string) []byte {
	return argon2.IDKey(norm.NFC.Bytes([]byte(passphrase)), p.Salt, p.Passes, p.MemoryKiB, p.Lanes, KeyBytes)
}

// hasSafeParameters reports whether the salt and the Argon2id parameters are within bounds: neither too weak nor too costly to compute.
func (p *passphraseSeal) hasSafeParameters() bool {
	return len(p.Salt) == saltBytes && p.Lanes > 0 && p.MemoryKiB >= argonMemoryKiBMin && p.MemoryKiB <= argonMemoryKiBMax &&
		p.Passes >= argonPassesMin && p.Passes <= argonPassesMax
}

// deriveRecoveryKey derives a wrapping key from a recovery code with HKDF, salted with the vault's id. The code is already random, so it
// needs no slow password hash.
func deriveRecoveryKey(code, id []byte) ([]byte, error) {
	return hkdf.Key(sha256.New, code, id, purposeRecovery, KeyBytes)
}

// seal encrypts key with wrappingKey, bound to the vault's id and the purpose, and returns the nonce followed by the ciphertext.
func (s *sealer) seal(wrappingKey, key, id []byte, purpose string) ([]byte, error) {
	box, err := newAEAD(wrappingKey)
	if err != nil {
		return nil, err
	}
	nonce := make([]byte, box.NonceSize())
	if err := fillRandom(s.random, nonce); err != nil {
		return nil, err
	}
	return box.Seal(nonce, nonce, key, append([]byte(purpose), id...)), nil
}

// unseal reverses seal. It returns errUnseal for a wrong wrapping key, id or purpose, or damaged content.
func unseal(wrappingKey, content, id []byte, purpose string) ([]byte, error) {
	box, err := newAEAD(wrappingKey)
	if err != nil {
		return nil, err
	}
	if len(content) < box.NonceSize() {
		return nil, errUnseal
	}
	key, err := box.Open(nil, content[:box.NonceSize()], content[box.NonceSize():], append([]byte(purpose), id...))
	if err != nil || len(key) != KeyBytes {
		return nil, errUnseal
	}
	return key, nil
}

// newAEAD returns an AES-GCM cipher for the key.
func newAEAD(key []byte) (cipher.AEAD, error) {
	block, err := aes.NewCipher(key)
	if err != nil {
		return nil, err
	}
	return cipher.NewGCM(block)
}

var recoveryHint = i18n.T(
	"vault.recoveryHint",
	"Alternatively, unlock the folder once with the recovery code that was shown when it was encrypted (--recovery-code or HOLDFAST_RECOVERY_CODE). Nothing was changed.",
)

// unsealPrimary unseals the key with the passphrase or the keyring, whichever the folder uses.
func (f *vaultFile) unsealPrimary(credentials Credentials) ([]byte, error) {
	const op = "vault.Open"
	if p := f.Passphrase; p != nil {
		if credentials.Passphrase == "" {
			return nil, fault.New(
				PassphraseMissing,
				op,
				i18n.T(
					"vault.passphraseMissing",
					"This data folder is encrypted with a passphrase. Set it in HOLDFAST_PASSPHRASE. {{.alternative}}", "alternative",
					recoveryHint,
				),
			)
		}
		key, err := unseal(p.deriveKey(credentials.Passphrase), p.Key, f.ID, purposePassphrase)
		return key, fault.Wrap(
			err,
			PassphraseWrong,
			op,
			i18n.T(
				"vault.passphraseWrong",
				"The passphrase in HOLDFAST_PASSPHRASE does not unlock this data folder. Correct the passphrase. {{.alternative}}",
				"alternative", recoveryHint,
			),
		)
	}
	missing := i18n.T(
		"vault.keyringUnavailable",
		"The key for this data folder is in a keyring that is not available. Log in to the desktop session that has the keyring and unlock it. {{.alternative}}",
		"alternative", recoveryHint,
	)
	if credentials.Keyring == nil {
		return nil, fault.New(KeyringMissing, op, missing)
	}
	text, err := credentials.Keyring.Get(f.keyringName())
	if err != nil && !errors.Is(err, ErrNoSecret) {
		return nil, fault.Wrap(err, KeyringMissing, op, missing)
	}
	var key []byte
	if err == nil {
		key, err = unsealWithKeyringSecret(text, f)
	}
	return key, fault.Wrap(
		err,
		KeyringChanged,
		op,
		i18n.T(
			"vault.keyringChanged",
			"This computer's keyring no longer contains the key for this data folder. Unlock the folder once with the recovery code that was shown when it was encrypted (--recovery-code or HOLDFAST_RECOVERY_CODE). Without the code, use a new data folder: join again, or restore a backup with “holdfast restore”. Nothing was changed.",
		),
	)
}

// unsealWithKeyringSecret returns the folder's key, decrypted with the base64 secret from the keyring.
func unsealWithKeyringSecret(text string, f *vaultFile) ([]byte, error) {
	secret, err := base64.RawStdEncoding.DecodeString(text)
	if err != nil || len(secret) != secretBytes {
		return nil, errUnseal
	}
	return unseal(secret, f.Keyring.Key, f.ID, purposeKeyring)
}

// unsealWithRecoveryCode returns the folder's key, decrypted with a typed recovery code. A mistyped or foreign code is RecoveryWrong.
func (f *vaultFile) unsealWithRecoveryCode(text string) ([]byte, error) {
	const op = "vault.Open"
	code, err := parseRecoveryCode(text)
	if err != nil {
		return nil, fault.Wrap(
			err,
			RecoveryWrong,
			op,
			i18n.T(
				"vault.recoveryCodeTypo",
				"The recovery code contains a typing error. It consists of eight groups of four letters and digits. Nothing was changed.",
			),
		)
	}
	wrappingKey, err := deriveRecoveryKey(code, f.ID)
	if err != nil {
		return nil, err
	}
	key, err := unseal(wrappingKey, f.Recovery.Key, f.ID, purposeRecovery)
	return key, fault.Wrap(
		err,
		RecoveryWrong,
		op,
		i18n.T(
			"vault.recoveryCodeWrong",
			"This recovery code belongs to another data folder, or a newer one has replaced it. Use the most recent code for this folder. Nothing was changed.",
		),
	)
}
