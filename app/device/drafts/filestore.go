package drafts

import (
	"crypto/cipher"
	"crypto/hkdf"
	"crypto/hmac"
	"crypto/sha256"
	"encoding/hex"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"strings"

	"golang.org/x/crypto/chacha20poly1305"

	"holdfast/backend/core/diskfile"
	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
)

// Suffixes of the files, each of which holds one draft.
const (
	plainSuffix   = ".json"
	sealedSuffix  = ".sealed"
	damagedSuffix = ".damaged"
)

// fileStore keeps each draft in its own file, which it writes atomically. File names are an HMAC of the draft's key, so they reveal
// nothing without the folder's key.
type fileStore struct {
	Config
	aead    cipher.AEAD // nil if the folder is not encrypted
	nameKey []byte
}

// newFileStore returns a store that derives its encryption and file name keys from c.Key, or that stores plain files if the key is nil.
func newFileStore(c Config) (*fileStore, error) {
	f := &fileStore{Config: c}
	if c.Key == nil {
		return f, nil
	}
	keys, err := hkdf.Key(sha256.New, c.Key, nil, "holdfast drafts 1", 2*chacha20poly1305.KeySize)
	if err != nil {
		return nil, err
	}
	f.nameKey = keys[chacha20poly1305.KeySize:]
	f.aead, err = chacha20poly1305.NewX(keys[:chacha20poly1305.KeySize])
	return f, err
}

// name returns the file name for a draft's key: an HMAC of the key in hexadecimal, followed by the store's extension.
func (f *fileStore) name(key string) string {
	sum := hmac.New(sha256.New, f.nameKey)
	sum.Write([]byte(key))
	return hex.EncodeToString(sum.Sum(nil)[:16]) + f.suffix()
}

// suffix returns the extension of draft files, which shows whether they are encrypted.
func (f *fileStore) suffix() string {
	if f.aead == nil {
		return plainSuffix
	}
	return sealedSuffix
}

// put writes a draft's file atomically, encrypted if there is a key, and creates the folder if necessary.
func (f *fileStore) put(draft Draft) error {
	const op = "drafts.put"
	raw, err := json.Marshal(draft)
	if err != nil {
		return fault.Wrap(err, fault.Invalid, op, i18n.T("drafts.notEncoded", "The draft could not be saved."))
	}
	name := f.name(draft.Key)
	if f.aead != nil {
		nonce := make([]byte, f.aead.NonceSize(), f.aead.NonceSize()+len(raw)+f.aead.Overhead())
		if _, err := io.ReadFull(f.Random, nonce); err != nil {
			return err
		}
		raw = f.aead.Seal(nonce, nonce, raw, []byte(name))
	}
	if err := os.MkdirAll(f.Dir, 0o700); err != nil {
		return fault.Wrap(
			err,
			diskfile.Code(err),
			op,
			i18n.T(
				"drafts.noFolder",
				"The draft could not be stored, because the folder {{.folder}} could not be created. Save your work, and check the disk and its permissions.",
				"folder", f.Dir,
			),
		)
	}
	return diskfile.Replace(filepath.Join(f.Dir, name), raw, 0o600)
}

// remove deletes a draft's file. A missing file is not an error.
func (f *fileStore) remove(key string) error {
	path := filepath.Join(f.Dir, f.name(key))
	err := os.Remove(path)
	if errors.Is(err, fs.ErrNotExist) {
		return nil
	}
	return fault.Wrap(
		err, diskfile.Code(err), "drafts.remove",
		i18n.T("drafts.notDeleted", "An obsolete draft could not be deleted: {{.path}}.", "path", path),
	)
}

// readAll reads every draft. Damaged ones are set aside, and unencrypted ones are encrypted if there is a key.
func (f *fileStore) readAll() ([]Draft, error) {
	entries, err := os.ReadDir(f.Dir)
	if errors.Is(err, fs.ErrNotExist) {
		return nil, nil
	}
	if err != nil {
		return nil, fault.Wrap(
			err,
			diskfile.Code(err),
			"drafts.all",
			i18n.T(
				"drafts.unreadable", "The drafts could not be read from {{.folder}}. Check the permissions of that folder.", "folder",
				f.Dir,
			),
		)
	}
	var found []Draft
	for _, entry := range entries {
		name := entry.Name()
		path := filepath.Join(f.Dir, name)
		switch suffix := filepath.Ext(name); {
		case strings.HasPrefix(name, "."): // a temporary file that a crash left behind
			err = os.Remove(path)
		case suffix == plainSuffix, suffix == f.suffix():
			found, err = f.loadAndAppend(found, path)
		}
		if errors.Is(err, errInaccessible) { // a draft that is skipped would be overwritten by the next one with its key
			return nil, diskfile.AccessFault(err, path)
		}
		if err != nil {
			f.Log.Warn("a draft was skipped", "file", path, "error", err)
		}
	}
	return found, nil
}

// loadAndAppend appends the draft in a file to found. A damaged file is renamed and reported as an error, and a plain file in an
// encrypted store is replaced with an encrypted one.
func (f *fileStore) loadAndAppend(found []Draft, path string) ([]Draft, error) {
	draft, err := f.read(path)
	if errors.Is(err, errDamaged) {
		return found, errors.Join(err, diskfile.Rename(path, path+damagedSuffix))
	}
	if err != nil {
		return found, err
	}
	if f.aead != nil && strings.HasSuffix(path, plainSuffix) {
		err = f.put(draft)
		if err == nil {
			err = os.Remove(path)
		}
	}
	return append(found, draft), err
}

var errDamaged = errors.New("damaged")

var errInaccessible = errors.New("inaccessible")

// read returns the draft in a file, decrypting a sealed one. Content that cannot be decrypted or parsed is errDamaged.
func (f *fileStore) read(path string) (Draft, error) {
	raw, err := os.ReadFile(path)
	if diskfile.IsInaccessible(err) {
		return Draft{}, errors.Join(errInaccessible, err)
	}
	if err != nil {
		return Draft{}, err
	}
	if strings.HasSuffix(path, sealedSuffix) {
		size := f.aead.NonceSize()
		if len(raw) < size {
			return Draft{}, errDamaged
		}
		if raw, err = f.aead.Open(nil, raw[:size], raw[size:], []byte(filepath.Base(path))); err != nil {
			return Draft{}, fmt.Errorf("%w: %w", errDamaged, err)
		}
	}
	var draft Draft
	if err := json.Unmarshal(raw, &draft); err != nil {
		return Draft{}, fmt.Errorf("%w: %w", errDamaged, err)
	}
	return draft, nil
}
