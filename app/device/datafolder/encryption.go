package datafolder

import (
	"cmp"
	"context"

	"holdfast/app/device/vault"
	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/engine/store"
	"holdfast/sync/enrol"
)

// Keys holds the secrets that open an encrypted data folder or encrypt a new one.
type Keys struct {
	Keyring    vault.Keyring // nil: this computer has none
	Passphrase string        // set: used in place of the keyring
	Again      string        // the passphrase repeated; with Recovery, it makes Passphrase the folder's new one
	Recovery   string        // the recovery code; set: used in place of the others
}

// Credentials returns the keys in the form that package vault takes.
func (k Keys) Credentials() vault.Credentials {
	return vault.Credentials{Keyring: k.Keyring, Passphrase: k.Passphrase, PassphraseAgain: k.Again, Recovery: k.Recovery}
}

// Unlock settles an interrupted conversion, and sets Key if the folder is encrypted. After the recovery code was used, it tries to make
// the folder open without the code in future. If the new passphrase was not confirmed, the folder stays locked, because it may be mistyped.
func (f *Folder) Unlock(keys Keys) error {
	if err := f.SettleConversion(); err != nil {
		return err
	}
	hasVault, err := vault.Exists(f.Dir)
	if err != nil || !hasVault {
		return err
	}
	credentials := keys.Credentials()
	if f.Key, err = vault.Open(f.Dir, credentials); err != nil || credentials.Recovery == "" {
		return err
	}
	err = vault.Reseal(f.Dir, credentials, f.Random)
	if fault.Is(err, vault.PassphraseUnconfirmed) {
		f.Key = nil
		return err
	}
	if err != nil {
		f.NeedsCode = true
		f.Log.Debug("the data folder will need its recovery code again at the next start", "error", err)
	}
	return nil
}

// LoadDevice reads or creates this device's private key, which is encrypted like the rest of the folder. During the first run it is
// stored unencrypted until the site is set up.
func (f *Folder) LoadDevice() (err error) {
	f.Device, err = enrol.LoadOrCreateDevice(f.Path("device", "key"), f.Key, f.Random)
	return ExplainWrongKey(err)
}

// CanEncryptWithKeyring reports whether the folder is new, so that Encrypt accepts it, and this computer's keyring works.
func (f *Folder) CanEncryptWithKeyring(ctx context.Context) bool {
	hasVault, _ := vault.Exists(f.Dir) // Encrypt reports the error.
	return (hasVault || !exists(f.Path("store"))) && vault.KeyringWorks(ctx, f.Keys.Keyring)
}

// Encrypt prepares a new folder, encrypted if wanted, sets f.Key, and returns the recovery code, or "" if it is not encrypted. An encrypted
// store left by an unfinished first run is kept, under a new recovery code, because nobody has seen the first. A non-empty passphrase
// takes precedence over the one in Keys.
func (f *Folder) Encrypt(wanted bool, passphrase string) (recoveryCode string, err error) {
	keys := f.Keys
	keys.Passphrase = cmp.Or(passphrase, keys.Passphrase)
	hasVault, err := vault.Exists(f.Dir)
	if err != nil {
		return "", err
	}
	hasStore := exists(f.Path("store"))
	switch {
	case hasVault && hasStore:
		if err := f.Unlock(keys); err != nil {
			return "", err
		}
		return vault.ReplaceRecoveryCode(f.Dir, keys.Credentials(), f.Random)
	case hasVault:
		if err := vault.Discard(f.Dir, keys.Keyring); err != nil {
			return "", err
		}
	case wanted && hasStore:
		return "", fault.New(
			fault.Conflict,
			"program.lock",
			i18n.T(
				"datafolder.alreadyUnencrypted",
				"This data folder contains unencrypted data from an unfinished setup. Continue without encryption, and encrypt it afterwards under Settings or with “holdfast encrypt”.",
			),
		)
	}
	f.Key = nil
	if !wanted {
		return "", nil
	}
	f.Key, recoveryCode, err = vault.Create(f.Dir, vault.Options{Passphrase: keys.Passphrase}, keys.Keyring, f.Random)
	return recoveryCode, err
}

// ExplainWrongKey adds advice to an error that says the store or the device key does not open with the folder's key: even with the
// recovery code, the vault file is needed. Other errors are returned unchanged.
func ExplainWrongKey(err error) error {
	if !fault.Is(err, store.WrongKey) && !fault.Is(err, enrol.DeviceKeySealed) {
		return err
	}
	return fault.Wrap(
		err,
		store.WrongKey,
		"program.Open",
		i18n.T(
			"datafolder.wrongKey",
			"The data in this folder is encrypted with a key that is not in its file device/vault.json. Restore that file from a copy of this folder. No data was lost.",
		),
	)
}
