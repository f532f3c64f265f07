// Package vault stores the key that a data folder is encrypted with. The key is random, and the folder only holds it sealed: with a
// secret in the operating system's keyring or with a passphrase, and always with a recovery code as well.
package vault

import (
	"bytes"
	"errors"
	"io"
	"io/fs"
	"os"
	"path/filepath"

	"holdfast/backend/core/diskfile"
	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
)

// The error codes for credentials that do not open a folder. Nothing has been changed when one is returned.
const (
	KeyringMissing    fault.Code = "keyring_missing"    // the computer has no keyring, or it cannot be reached
	KeyringChanged    fault.Code = "keyring_changed"    // the keyring does not hold this folder's secret any more
	PassphraseMissing fault.Code = "passphrase_missing" // the folder opens with a passphrase and none was given
	PassphraseWrong   fault.Code = "passphrase_wrong"
	RecoveryWrong     fault.Code = "recovery_wrong" // mistyped, or another folder's
	// PassphraseUnconfirmed means that a new passphrase came with the recovery code. It may be mistyped, so it is only accepted when it
	// is given twice.
	PassphraseUnconfirmed fault.Code = "passphrase_unconfirmed"
)

// KeyBytes is the length of a folder's key.
const KeyBytes = 32

// ErrNoSecret is returned by Keyring.Get if the keyring works but has nothing under the name.
var ErrNoSecret = errors.New("no such secret")

// Keyring is the operating system's store of secrets. Any error other than ErrNoSecret means that it is unavailable.
type Keyring interface {
	// Get returns the secret stored under name, or ErrNoSecret.
	Get(name string) (string, error)
	// Set stores secret under name, replacing any previous one.
	Set(name, secret string) error
}

// Options say how a folder is normally unlocked.
type Options struct {
	Passphrase string // at least PassphraseRunesMin characters; if empty, the keyring is used
}

// Credentials hold whatever may open a folder. Recovery is used if it is set, and otherwise the method that the folder was created
// with.
type Credentials struct {
	Keyring         Keyring // nil if this computer has none
	Passphrase      string
	PassphraseAgain string // repeats Passphrase, to set it as the new one when Recovery is used
	Recovery        string
}

// Exists reports whether the data folder has a vault, and so is encrypted.
func Exists(folder string) (bool, error) {
	_, err := os.Stat(vaultPath(folder))
	if errors.Is(err, fs.ErrNotExist) {
		_, err = os.Stat(vaultPath(folder) + diskfile.BackupSuffix)
	}
	if errors.Is(err, fs.ErrNotExist) {
		return false, nil
	}
	return err == nil, readFault(err, "vault.Exists", folder)
}

// Create generates a data folder's key and writes it to a new vault file, sealed with the passphrase or a new keyring secret. It returns
// the key and a recovery code that is not stored anywhere. It fails with fault.Conflict if there is a vault already, with KeyringMissing,
// with fault.Invalid if the passphrase is too short, and with the errors of diskfile.
func Create(folder string, options Options, keyring Keyring, random io.Reader) (key []byte, recovery string, err error) {
	const op = "vault.Create"
	exists, err := Exists(folder)
	if err == nil && exists {
		err = alreadyEncryptedFault(op)
	}
	if err != nil {
		return nil, "", err
	}
	key = make([]byte, KeyBytes)
	id := make([]byte, idBytes)
	if err := fillRandom(random, key, id); err != nil {
		return nil, "", err
	}
	s := &sealer{random: random, keyring: keyring}
	content := &vaultFile{Format: formatVersion, ID: id}
	if err := s.sealPrimary(content, key, options); err != nil {
		return nil, "", err
	}
	if recovery, err = s.sealWithRecoveryCode(content, key); err != nil {
		return nil, "", err
	}
	raw, err := content.encode()
	if err != nil {
		return nil, "", err
	}
	if err := os.MkdirAll(filepath.Dir(vaultPath(folder)), folderMode); err != nil {
		return nil, "", fault.Wrap(
			err, diskfile.Code(err), op,
			i18n.T("vault.folderNotWritable", "The data folder {{.folder}} cannot be written. Check its permissions.", "folder", folder),
		)
	}
	err = diskfile.Create(vaultPath(folder), raw, fileMode)
	if errors.Is(err, fs.ErrExist) {
		return nil, "", alreadyEncryptedFault(op)
	}
	diskfile.UpdateBackup(vaultPath(folder), fileMode)
	return key, recovery, err
}

func alreadyEncryptedFault(op string) error {
	return fault.New(
		fault.Conflict, op, i18n.T("vault.alreadyEncrypted", "This data folder is already encrypted. Open it, or use another folder."),
	)
}

// Open returns a data folder's key. Its only write is to refresh the vault file's backup copy, or to restore the file from it. It fails
// with the codes of this package, fault.NotFound if there is no vault, fault.Corrupt, fault.NewerFormat or fault.ReadOnly.
func Open(folder string, credentials Credentials) ([]byte, error) {
	content, err := read(folder)
	if err != nil {
		return nil, err
	}
	if credentials.Recovery != "" {
		return content.unsealWithRecoveryCode(credentials.Recovery)
	}
	return content.unsealPrimary(credentials)
}

// Reseal lets a folder that needed its recovery code open without it again: with the given passphrase if there is one, and otherwise
// with a new secret in the keyring. It does nothing if the folder already opens without the code. The key and the recovery code stay
// the same. A passphrase that is not given twice fails with PassphraseUnconfirmed.
func Reseal(folder string, credentials Credentials, random io.Reader) error {
	content, err := read(folder)
	if err != nil {
		return err
	}
	if _, err := content.unsealPrimary(credentials); err == nil {
		return nil
	}
	key, err := content.unsealWithRecoveryCode(credentials.Recovery)
	if err != nil {
		return err
	}
	if credentials.Passphrase != credentials.PassphraseAgain {
		return unconfirmedPassphraseFault(content.Passphrase != nil)
	}
	s := &sealer{random: random, keyring: credentials.Keyring}
	if err := s.sealPrimary(content, key, Options{Passphrase: credentials.Passphrase}); err != nil {
		return err
	}
	return write(folder, content)
}

// unconfirmedPassphraseFault returns the error for a new passphrase that was not given twice. hasPassphrase says whether the data folder
// currently uses a passphrase rather than a keyring.
func unconfirmedPassphraseFault(hasPassphrase bool) error {
	found := i18n.T("vault.passphraseMismatch", "The passphrase in HOLDFAST_PASSPHRASE does not unlock this data folder.")
	if !hasPassphrase {
		found = i18n.T("vault.passphraseUnexpected", "This data folder uses a keyring, but HOLDFAST_PASSPHRASE is set.")
	}
	return fault.New(
		PassphraseUnconfirmed,
		"vault.Renew",
		i18n.T(
			"vault.confirmPassphrase",
			"{{.problem}} To make this the folder's new passphrase, confirm it in HOLDFAST_PASSPHRASE_AGAIN. Otherwise correct it, or unset it to use only the recovery code. Nothing was changed.",
			"problem", found,
		),
	)
}

// ReplaceRecoveryCode gives a folder a new recovery code, after which the old one no longer opens it.
func ReplaceRecoveryCode(folder string, credentials Credentials, random io.Reader) (recovery string, err error) {
	key, err := Open(folder, credentials)
	if err != nil {
		return "", err
	}
	content, err := read(folder)
	if err != nil {
		return "", err
	}
	s := &sealer{random: random}
	if recovery, err = s.sealWithRecoveryCode(content, key); err != nil {
		return "", err
	}
	return recovery, write(folder, content)
}

// Copy gives the data folder to the vault of the data folder from, so that the same credentials open both.
func Copy(from, to string) error {
	content, err := read(from)
	if err != nil {
		return err
	}
	return write(to, content)
}

// Discard deletes a data folder's vault file, its backup copy and its secret in the keyring, which may be nil. The caller must make sure
// that nothing that is still needed has been encrypted with its key.
func Discard(folder string, keyring Keyring) error {
	if content, err := read(folder); err == nil && content.Keyring != nil {
		deleteSecret(keyring, content.keyringName())
	}
	err := os.Remove(vaultPath(folder) + diskfile.BackupSuffix)
	if err == nil || errors.Is(err, fs.ErrNotExist) {
		err = os.Remove(vaultPath(folder))
	}
	return fault.Wrap(
		err, diskfile.Code(err), "vault.Discard",
		i18n.T("vault.folderNotWritable", "The data folder {{.folder}} cannot be written. Check its permissions.", "folder", folder),
	)
}

// write replaces the vault file and its backup copy.
func write(folder string, content *vaultFile) error {
	raw, err := content.encode()
	if err != nil {
		return err
	}
	return diskfile.ReplaceWithBackup(vaultPath(folder), raw, fileMode)
}

// read loads and verifies the vault file and refreshes its backup copy. A damaged or missing file is restored from that copy.
func read(folder string) (*vaultFile, error) {
	return diskfile.Load(vaultPath(folder), fileMode, func(path string) (*vaultFile, error) {
		raw, err := os.ReadFile(path)
		if err != nil {
			return nil, readFault(err, "vault.Open", folder)
		}
		return decode(bytes.TrimSpace(raw), path)
	})
}

// readFault wraps an error from reading the vault file with advice for the user. It returns nil for nil.
func readFault(err error, op, folder string) error {
	return fault.Wrap(
		err,
		diskfile.Code(err),
		op,
		i18n.T(
			"vault.keyFileUnreadable", "The key file {{.path}} could not be read. Give this user read access. The file was not changed.",
			"path", vaultPath(folder),
		),
	)
}

// fillRandom fills each part with random bytes, or fails with fault.Unavailable.
func fillRandom(random io.Reader, parts ...[]byte) error {
	for _, part := range parts {
		if _, err := io.ReadFull(random, part); err != nil {
			return fault.Wrap(
				err, fault.Unavailable, "vault.Create",
				i18n.T("vault.noRandomNumbers", "The system's random number generator failed. Nothing was changed. Try again."),
			)
		}
	}
	return nil
}
