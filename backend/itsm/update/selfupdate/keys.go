package selfupdate

import (
	"cmp"
	_ "embed"
	"encoding/json"
	"errors"
	"io/fs"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"aead.dev/minisign"

	"holdfast/backend/core/diskfile"
	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
)

//go:embed publisher-keys.txt
var publisherKeys string

// KeysFile is in the data folder, and maps public keys to whether this device trusts them. It overrides the built-in keys. Sync, bundles,
// backups and the API never carry it, so that nothing from another device can introduce a key.
const KeysFile = "update-keys.json"

// TrustedKeys returns the keys whose updates a device installs. It fails if KeysFile is damaged, because that may hide a revocation.
func TrustedKeys(data string) ([]minisign.PublicKey, error) { return trustedKeys(publisherKeys, data) }

func trustedKeys(builtIn, data string) (keys []minisign.PublicKey, err error) {
	trust := map[string]bool{}
	for line := range strings.Lines(builtIn) {
		if line = strings.TrimSpace(line); line != "" && !strings.HasPrefix(line, "#") {
			trust[line] = true
		}
	}
	local, err := readKeysFile(data)
	if err != nil {
		return nil, err
	}
	maps.Copy(trust, local)
	for _, text := range slices.Sorted(maps.Keys(trust)) {
		key, err := ParseKey(text)
		if err != nil {
			return nil, unreadableKeysError(err, data)
		}
		if trust[text] {
			keys = append(keys, key)
		}
	}
	return keys, nil
}

// ParseKey reads a minisign public key, with or without its comment line.
func ParseKey(text string) (key minisign.PublicKey, err error) {
	if key.UnmarshalText([]byte(strings.TrimSpace(text))) != nil {
		return key, fault.New(fault.Invalid, "selfupdate.ParseKey", i18n.T(
			"update.notAKey", "This is not a minisign public key. Specify the .pub file, or its line that starts with RW.",
		))
	}
	return key, nil
}

// SetTrust trusts or revokes a key on this device. It takes effect at once, also in a running program.
func SetTrust(data string, key minisign.PublicKey, trusted bool) error {
	local, err := readKeysFile(data)
	if err != nil {
		return err
	}
	trust := map[string]bool{}
	maps.Copy(trust, local)
	trust[key.String()] = trusted
	content, err := json.MarshalIndent(trust, "", "  ")
	if err != nil {
		return err
	}
	return diskfile.Replace(filepath.Join(data, KeysFile), content, 0o644) // a service must be able to read what root wrote
}

// readKeysFile returns the content of KeysFile, or nil if there is none.
func readKeysFile(data string) (trust map[string]bool, err error) {
	content, err := os.ReadFile(filepath.Join(data, KeysFile))
	if err == nil {
		err = json.Unmarshal(content, &trust)
	}
	if err != nil && !errors.Is(err, fs.ErrNotExist) {
		return nil, cmp.Or(diskfile.AccessFault(err, data), unreadableKeysError(err, data))
	}
	return trust, nil
}

func unreadableKeysError(cause error, data string) error {
	return fault.Wrap(cause, fault.Corrupt, "selfupdate.TrustedKeys", i18n.T(
		"update.keysUnreadable", "{{.file}} cannot be read, so no update is trusted. Delete it, then trust or revoke your keys again.",
		"file", filepath.Join(data, KeysFile),
	))
}
