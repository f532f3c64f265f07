package store

import (
	"bytes"
	"crypto/hkdf"
	"crypto/sha256"
	"encoding/binary"
	"encoding/hex"
	"errors"
	"hash/crc32"
	"io/fs"
	"os"
	"path/filepath"

	"github.com/dgraph-io/badger/v4"

	"holdfast/backend/core/diskfile"
	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
)

// registryCopy is the backup of Badger's key registry, which is the only place that holds the keys of the database's tables.
const registryCopy = badger.KeyRegistryFileName + ".copy"

// keyCheck returns the content of KEYCHECK: a value derived from the key that does not reveal it ("plain" without a key), followed by a
// checksum.
func keyCheck(key []byte) ([]byte, error) {
	text := "plain"
	if key != nil {
		value, err := hkdf.Key(sha256.New, key, nil, "holdfast key check 1", sha256.Size)
		if err != nil {
			return nil, err
		}
		text = hex.EncodeToString(value)
	}
	return append([]byte(text), checksumLine(text)...), nil
}

// checksumLine returns the line that follows text in KEYCHECK: the first four bytes of its SHA-256 in hexadecimal, between newlines.
func checksumLine(text string) string {
	sum := sha256.Sum256([]byte(text))
	return "\n" + hex.EncodeToString(sum[:4]) + "\n"
}

// verifyKey reports whether KEYCHECK confirms key; a nil key matches an unencrypted folder. It returns false without an error if the
// file is missing (older releases) or damaged, and a WrongKey fault if the file belongs to another key.
func verifyKey(dir string, key []byte) (bool, error) {
	raw, err := os.ReadFile(filepath.Join(dir, keyCheckName))
	if errors.Is(err, fs.ErrNotExist) {
		return false, nil
	}
	if err != nil {
		return false, folderFault(err, "store.Open", dir)
	}
	want, err := keyCheck(key)
	if err != nil || bytes.Equal(raw, want) {
		return err == nil, err
	}
	if text, _, found := bytes.Cut(raw, []byte("\n")); found && string(raw) == string(text)+checksumLine(string(text)) {
		return false, errWrongKey(nil)
	}
	return false, nil
}

// errWrongKey returns the WrongKey fault. Its cause err may be nil.
func errWrongKey(err error) error {
	return &fault.Fault{
		Code:    WrongKey,
		Op:      "store.Open",
		Err:     err,
		Message: i18n.T("store.wrongKey", "The data is encrypted with another key. Use the recovery code. Nothing was changed."),
	}
}

// writeKeyCheck writes the KEYCHECK file for key.
func writeKeyCheck(dir string, key []byte) error {
	check, err := keyCheck(key)
	if err != nil {
		return err
	}
	return diskfile.Replace(filepath.Join(dir, keyCheckName), check, fileMode)
}

// classifyKeyFault refines a WrongKey fault from Badger: if KEYCHECK confirmed the key, the registry is damaged; otherwise the cause is
// uncertain.
func classifyKeyFault(err error, keyVerified bool, folder string) error {
	switch {
	case !fault.Is(err, WrongKey):
		return err
	case keyVerified:
		return errCorruptDatabase(err, folder)
	}
	return fault.Wrap(
		err,
		KeyUncertain,
		"store.Open",
		i18n.T(
			"store.keyOrRegistry",
			"The data cannot be decrypted with this folder's key. If the key belongs to another folder, restore device/vault.json from a copy of this folder. Otherwise the file {{.path}} is damaged and must be restored. Nothing was changed.",
			"path", filepath.Join(folder, badger.KeyRegistryFileName),
		),
	)
}

// repairRegistry restores a damaged or missing key registry from its backup and returns a message about the repair, if any. The key must
// have been verified. Damage that it cannot repair is detected when the database opens.
func repairRegistry(folder string, key []byte) (message i18n.Text, err error) {
	if _, err := os.Stat(filepath.Join(folder, badger.ManifestFilename)); err != nil {
		return i18n.Text{}, nil
	}
	if err := checkRegistry(folder, key); err == nil || diskfile.IsInaccessible(err) {
		return i18n.Text{}, diskfile.AccessFault(err, folder)
	}
	backup, err := os.ReadFile(filepath.Join(folder, registryCopy))
	if key != nil && (err != nil || !isRegistryIntact(backup)) {
		return i18n.Text{}, diskfile.AccessFault(err, folder)
	}
	name := filepath.Join(folder, badger.KeyRegistryFileName)
	if err := diskfile.Rename(name, name+damagedMark+"0"); err != nil && !errors.Is(err, fs.ErrNotExist) {
		return i18n.Text{}, folderFault(err, "store.Open", folder)
	}
	if key != nil { // an unencrypted database's registry holds nothing, and Badger recreates it
		if err := diskfile.Replace(name, backup, fileMode); err != nil {
			return i18n.Text{}, err
		}
	}
	return i18n.T(
		"store.registryRepaired", "The database file {{.file}} was damaged and has been restored from its spare copy. No data was lost.",
		"file", badger.KeyRegistryFileName,
	), nil
}

// checkRegistry fails if Badger cannot read the folder's registry with key. The lengths are checked first, because Badger trusts them.
func checkRegistry(folder string, key []byte) error {
	raw, err := os.ReadFile(filepath.Join(folder, badger.KeyRegistryFileName))
	if err != nil {
		return err
	}
	if !isRegistryIntact(raw) {
		return errors.New("the key registry fails its checksums")
	}
	keys, err := badger.OpenKeyRegistry(badger.KeyRegistryOptions{Dir: folder, ReadOnly: true, EncryptionKey: key})
	if err != nil {
		return withSystemCause(err, folder)
	}
	return keys.Close()
}

// isRegistryIntact verifies a registry's checksums. The file has a 28-byte header, then entries that consist of a length and a CRC-32C,
// each as four big-endian bytes, and the data.
func isRegistryIntact(raw []byte) bool {
	const head, entryHead = 28, 8
	if len(raw) < head {
		return false
	}
	for raw = raw[head:]; len(raw) > 0; {
		if len(raw) < entryHead {
			return false
		}
		length, sum := uint64(binary.BigEndian.Uint32(raw)), binary.BigEndian.Uint32(raw[4:])
		raw = raw[entryHead:]
		if length > uint64(len(raw)) || crc32.Checksum(raw[:length], castagnoli) != sum {
			return false
		}
		raw = raw[length:]
	}
	return true
}

// backUpRegistry updates the backup of the database's key registry.
func backUpRegistry(folder string) error {
	raw, err := os.ReadFile(filepath.Join(folder, badger.KeyRegistryFileName))
	if err != nil || !isRegistryIntact(raw) {
		return err
	}
	backup, err := os.ReadFile(filepath.Join(folder, registryCopy))
	if err == nil && bytes.Equal(backup, raw) {
		return nil
	}
	return diskfile.Replace(filepath.Join(folder, registryCopy), raw, fileMode)
}
