package vault

import (
	"bytes"
	"crypto/sha256"
	"encoding/json"
	"path/filepath"

	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
)

const (
	formatVersion = 1
	idBytes       = 16
	fileMode      = 0o600
	folderMode    = 0o700
)

// vaultFile is the content of vault.json. Exactly one of Keyring and Passphrase is set.
type vaultFile struct {
	Format     int             `json:"format"`
	ID         []byte          `json:"id"` // names the secret in the keyring and ties the sealed keys to this file
	Keyring    *sealedKey      `json:"keyring,omitempty"`
	Passphrase *passphraseSeal `json:"passphrase,omitempty"`
	Recovery   *sealedKey      `json:"recovery"`
	// Checksum is the SHA-256 of the file without this field. It distinguishes damage from a wrong secret.
	Checksum []byte `json:"checksum,omitempty"`
}

// sealedKey is the folder's key, encrypted with another key: the nonce followed by the ciphertext.
type sealedKey struct {
	Key []byte `json:"key"`
}

// passphraseSeal stores the Argon2 parameters with the sealed key, so that later versions can raise them.
type passphraseSeal struct {
	sealedKey
	Salt      []byte `json:"salt"`
	MemoryKiB uint32 `json:"memoryKiB"`
	Passes    uint32 `json:"passes"`
	Lanes     uint8  `json:"lanes"`
}

// vaultPath returns the path of the file that holds a data folder's encryption key in encrypted form.
func vaultPath(folder string) string { return filepath.Join(folder, "device", "vault.json") }

// checksum returns the SHA-256 of the file's JSON without its Checksum field.
func (f vaultFile) checksum() ([]byte, error) {
	f.Checksum = nil
	raw, err := json.Marshal(f)
	if err != nil {
		return nil, err
	}
	sum := sha256.Sum256(raw)
	return sum[:], nil
}

// encode updates Checksum and returns the file's JSON.
func (f *vaultFile) encode() ([]byte, error) {
	sum, err := f.checksum()
	if err != nil {
		return nil, err
	}
	f.Checksum = sum
	raw, err := json.MarshalIndent(f, "", "  ")
	return append(raw, '\n'), err
}

// decode parses and verifies raw, the content of a vault file; path only names it in errors. It fails with fault.Corrupt or, judging by the
// format number alone, with fault.NewerFormat.
func decode(raw []byte, path string) (*vaultFile, error) {
	const op = "vault.Open"
	damaged := func(err error) error {
		return &fault.Fault{
			Code: fault.Corrupt,
			Op:   op,
			Err:  err,
			Message: i18n.T(
				"vault.keyFileDamaged", "The key file {{.path}} is damaged. Restore it from a copy. The file was not changed.", "path",
				path,
			),
		}
	}
	var version struct {
		Format int `json:"format"`
	}
	if err := json.Unmarshal(raw, &version); err != nil {
		return nil, damaged(err)
	}
	if version.Format > formatVersion {
		return nil, fault.New(
			fault.NewerFormat,
			op,
			i18n.T(
				"vault.newerFormat",
				"This data folder was encrypted by a newer version of Holdfast. Install that version or a later one. Nothing was changed.",
			),
		)
	}
	var f vaultFile
	if err := json.Unmarshal(raw, &f); err != nil {
		return nil, damaged(err)
	}
	sum, err := f.checksum()
	if err != nil {
		return nil, err
	}
	if !bytes.Equal(sum, f.Checksum) || !f.isValid() {
		return nil, damaged(nil)
	}
	// Base64 decoding tolerates some damaged characters, so only an exact re-encoding proves the file intact.
	if written, err := f.encode(); err != nil || !bytes.Equal(bytes.TrimSpace(written), bytes.TrimSpace(raw)) {
		return nil, damaged(err)
	}
	return &f, nil
}

// isValid reports whether the file has a format, an id, a recovery seal and exactly one of a keyring seal and a passphrase seal with
// safe parameters.
func (f *vaultFile) isValid() bool {
	if f.Format < 1 || len(f.ID) != idBytes || f.Recovery == nil || (f.Keyring == nil) == (f.Passphrase == nil) {
		return false
	}
	return f.Passphrase == nil || f.Passphrase.hasSafeParameters()
}
