package enrol

import (
	"crypto/cipher"
	"crypto/hkdf"
	"crypto/sha256"
	"encoding/pem"
	"errors"
	"io"
	"io/fs"
	"os"

	"golang.org/x/crypto/chacha20poly1305"

	"holdfast/backend/core/diskfile"
	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/engine/record"
)

// The device key file is PEM with the key's seed, either unencrypted or encrypted with a key derived from the data folder's.
const (
	keyFileType       = "HOLDFAST DEVICE KEY"
	sealedKeyFileType = "HOLDFAST ENCRYPTED DEVICE KEY"
	keyFileDevice     = "Device" // header with the key's device ID, used to detect a damaged key
	secretMode        = 0o600
	keyFileLabel      = "holdfast device key 1"
)

// LoadOrCreateDevice loads the device key at path, or creates one if there is none. folderKey is the key of an encrypted data folder,
// or nil; with it the file is encrypted too, even if it was not before. The file belongs outside the replica's database folder, so that
// a copy of that folder is not a copy of the device. A damaged or missing file is restored from its spare copy. Without a spare, an
// unreadable file is never replaced. Errors: fault.Corrupt, fault.ReadOnly (no permission to read it), DeviceKeySealed.
func LoadOrCreateDevice(path string, folderKey []byte, random io.Reader) (*Device, error) {
	f, err := newDeviceFile(path, folderKey, random)
	if err != nil {
		return nil, err
	}
	device, err := f.loadOrCreate()
	if err == nil {
		diskfile.UpdateBackup(path, secretMode)
	}
	return device, err
}

// CopyDeviceEncrypted writes the unencrypted device key at from, and a spare copy, to another path, encrypted with folderKey. It does
// nothing if there is no key.
func CopyDeviceEncrypted(from, to string, folderKey []byte, random io.Reader) error {
	device, err := diskfile.Load(from, secretMode, func(path string) (*Device, error) {
		device, _, err := (&deviceFile{path: path}).load()
		return device, err
	})
	if errors.Is(err, fs.ErrNotExist) {
		return nil
	}
	if err != nil {
		return err
	}
	target, err := newDeviceFile(to, folderKey, random)
	if err != nil {
		return err
	}
	return target.write(device, diskfile.ReplaceWithBackup)
}

// loadOrCreate loads the device key, from its spare copy if needed, or creates and saves a new one if there is none. An unencrypted
// file is rewritten encrypted if the folder has a key.
func (f *deviceFile) loadOrCreate() (*Device, error) {
	var plain bool
	device, err := diskfile.Load(f.path, secretMode, func(path string) (device *Device, err error) {
		read := *f
		read.path = path
		device, plain, err = read.load()
		return device, err
	})
	if err == nil && plain && f.aead != nil {
		return device, f.write(device, diskfile.Replace)
	}
	if !errors.Is(err, fs.ErrNotExist) {
		return device, err
	}
	if device, err = NewDevice(f.random); err != nil {
		return nil, err
	}
	err = f.write(device, diskfile.Create)
	if errors.Is(err, fs.ErrExist) { // another process has just created it
		device, _, err = f.load()
	}
	if err != nil {
		return nil, err
	}
	return device, nil
}

// deviceFile reads and writes a device's key file.
type deviceFile struct {
	path   string
	aead   cipher.AEAD // nil if unencrypted
	random io.Reader
}

// newDeviceFile prepares access to the key file at path, without touching the disk. With a folderKey, it derives the key that encrypts
// the file.
func newDeviceFile(path string, folderKey []byte, random io.Reader) (*deviceFile, error) {
	f := &deviceFile{path: path, random: random}
	if folderKey == nil {
		return f, nil
	}
	key, err := hkdf.Key(sha256.New, folderKey, nil, keyFileLabel, chacha20poly1305.KeySize)
	if err == nil {
		f.aead, err = chacha20poly1305.NewX(key)
	}
	return f, err
}

// write encodes the device's seed as PEM, encrypted if the folder has a key, and stores it with put.
func (f *deviceFile) write(d *Device, put func(string, []byte, fs.FileMode) error) error {
	block := &pem.Block{Type: keyFileType, Headers: map[string]string{keyFileDevice: d.id.String()}, Bytes: d.key.Seed()}
	if f.aead != nil {
		nonce := make([]byte, f.aead.NonceSize())
		if _, err := io.ReadFull(f.random, nonce); err != nil {
			return fault.Wrap(
				err, fault.Internal, "enrol.LoadOrCreateDevice",
				noRandomMessage,
			)
		}
		block.Type, block.Bytes = sealedKeyFileType, f.aead.Seal(nonce, nonce, block.Bytes, d.id[:])
	}
	return put(f.path, pem.EncodeToMemory(block), secretMode)
}

// load reads the device. plain is true if its key was stored unencrypted.
func (f *deviceFile) load() (device *Device, plain bool, err error) {
	const op = "enrol.LoadOrCreateDevice"
	raw, err := os.ReadFile(f.path)
	if errors.Is(err, fs.ErrNotExist) {
		return nil, false, err
	}
	if err != nil {
		return nil, false, fault.Wrap(
			err,
			diskfile.Code(err),
			op,
			i18n.T(
				"enrol.keyUnreadable",
				"The device key {{.path}} could not be read. Give this user read permission. The file was not changed.", "path", f.path,
			),
		)
	}
	damaged := fault.New(
		fault.Corrupt,
		op,
		i18n.T(
			"enrol.keyDamaged",
			"The device key {{.path}} and its spare copy are damaged. Restore the key from a backup of this computer, or start Holdfast with another data folder (--data) and a new invitation. Nothing was changed.",
			"path", f.path,
		),
	)
	block, _ := pem.Decode(raw)
	if block == nil {
		return nil, false, damaged
	}
	id, err := record.ParseDevice(block.Headers[keyFileDevice])
	if err != nil {
		return nil, false, damaged
	}
	seed := block.Bytes
	if block.Type == sealedKeyFileType {
		if seed, err = f.decrypt(seed, id); err != nil {
			return nil, false, fault.Wrap(
				err,
				DeviceKeySealed,
				op,
				i18n.T(
					"enrol.keySealed", "The device key {{.path}} is not encrypted with this data folder's key. The file was not changed.",
					"path", f.path,
				),
			)
		}
	}
	if device, err = deviceFromSeed(seed); err != nil || device.id != id {
		return nil, false, damaged
	}
	return device, block.Type == keyFileType, nil
}

// decrypt returns the seed in an encrypted key file. It fails if the folder has no key or another one, or if the seed is not that of
// device id.
func (f *deviceFile) decrypt(sealed []byte, id record.DeviceID) ([]byte, error) {
	if f.aead == nil || len(sealed) < f.aead.NonceSize() {
		return nil, errors.New("there is no key for it")
	}
	n := f.aead.NonceSize()
	return f.aead.Open(nil, sealed[:n], sealed[n:], id[:])
}
