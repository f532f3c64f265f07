package datafolder

import (
	"cmp"
	"os"

	"holdfast/app/vault"
	"holdfast/backend/core/fault"
	"holdfast/backend/engine/store"
	"holdfast/sync/enrol"
)

// Keys is what opens an encrypted data folder, or encrypts a new one.
type Keys struct {
	Keyring    vault.Keyring // nil: this computer has none
	Passphrase string        // set: used in place of the keyring
	Again      string        // the passphrase once more, to make it the folder's new one beside Recovery
	Recovery   string        // the recovery code; set: used in place of the others
}

// Means returns the keys in the form that package vault takes.
func (k Keys) Means() vault.Means {
	return vault.Means{Keyring: k.Keyring, Passphrase: k.Passphrase, Again: k.Again, Recovery: k.Recovery}
}

// Unlock gets the key of an encrypted folder; a plain one has none. A folder that needed its recovery code opens without it from now on where that can be done,
// but never with a passphrase that may be mistyped: then it stays shut.
func (f *Folder) Unlock(keys Keys) error {
	exists, err := vault.Exists(f.Dir)
	if err != nil || !exists {
		return err
	}
	means := keys.Means()
	if f.Key, err = vault.Open(f.Dir, means); err != nil || means.Recovery == "" {
		return err
	}
	err = vault.Renew(f.Dir, means, f.Random)
	if fault.Is(err, vault.PassphraseUnconfirmed) {
		f.Key = nil
		return err
	}
	if err != nil {
		f.NeedsCode = true
		f.Log.Debug("the folder will need its recovery code at the next start too", "error", err)
	}
	return nil
}

// LoadDevice reads this device's own key, which is encrypted like the rest of the folder. A first run has it in the clear until it is over: see settle.
func (f *Folder) LoadDevice() (err error) {
	f.Device, err = enrol.LoadOrCreateDevice(f.Path("device", "key"), f.Key, f.Random)
	return ExplainWrongKey(err)
}

// Encrypt encrypts a new folder when that is wished, and gives its recovery code, "" for a plain folder. A first run that did not end may have left an encrypted
// store: it is gone on with, under a new recovery code, because nobody has seen the first one. A passphrase that a person gave goes before that of the environment.
func (f *Folder) Encrypt(wished bool, passphrase string) (recovery string, err error) {
	keys := f.Keys
	keys.Passphrase = cmp.Or(passphrase, keys.Passphrase)
	left, err := vault.Exists(f.Dir)
	if err != nil {
		return "", err
	}
	_, err = os.Stat(f.Path("store"))
	stored := err == nil
	switch {
	case left && stored:
		if err := f.Unlock(keys); err != nil {
			return "", err
		}
		return vault.Reissue(f.Dir, keys.Means(), f.Random)
	case left:
		if err := vault.Discard(f.Dir); err != nil {
			return "", err
		}
	case wished && stored:
		return "", fault.New(
			fault.Conflict,
			"program.lock",
			"This data folder holds data that is not encrypted, and it stays so. Choose another folder to start with encryption.",
		)
	}
	f.Key = nil
	if !wished {
		return "", nil
	}
	f.Key, recovery, err = vault.Create(f.Dir, vault.Wish{Passphrase: keys.Passphrase}, keys.Keyring, f.Random)
	return recovery, err
}

// ExplainWrongKey says what a store or a device's key that does not open with this folder's key needs: whoever has the recovery code still needs the vault.
func ExplainWrongKey(err error) error {
	if !fault.Is(err, store.WrongKey) && !fault.Is(err, enrol.DeviceKeySealed) {
		return err
	}
	return fault.Wrap(
		err,
		store.WrongKey,
		"program.Open",
		"The data in this folder is encrypted with a key that its file device/vault.json does not hold. Put that file back from a copy of this folder; nothing was lost.",
	)
}
