package tally

import (
	"bytes"
	"crypto/cipher"
	"crypto/rand"
	"crypto/sha256"
	"encoding/gob"
	"os"

	"github.com/klauspost/compress/s2"
	"golang.org/x/crypto/chacha20poly1305"

	"holdfast/backend/core/diskfile"
)

// The file is sealed also in a plain folder, with a key that everybody knows: then that is its checksum.
func (t *Tally) cipher() cipher.AEAD {
	key := sha256.Sum256(append([]byte("holdfast figures 1 "), t.Key...))
	sealing, _ := chacha20poly1305.NewX(key[:]) // the key has its length
	return sealing
}

func (t *Tally) save() error {
	var plain bytes.Buffer
	if err := gob.NewEncoder(&plain).Encode(t.held); err != nil {
		return err
	}
	nonce := make([]byte, chacha20poly1305.NonceSizeX)
	rand.Read(nonce)
	return diskfile.Replace(t.File, t.cipher().Seal(nonce, nonce, s2.Encode(nil, plain.Bytes()), nil), 0o600)
}

// load gives nothing for a file that is missing, damaged or another's.
func (t *Tally) load() (kept held) {
	raw, err := os.ReadFile(t.File)
	if err != nil || len(raw) < chacha20poly1305.NonceSizeX {
		return held{}
	}
	if raw, err = t.cipher().Open(nil, raw[:chacha20poly1305.NonceSizeX], raw[chacha20poly1305.NonceSizeX:], nil); err == nil {
		raw, err = s2.Decode(nil, raw)
	}
	if err != nil || gob.NewDecoder(bytes.NewReader(raw)).Decode(&kept) != nil {
		return held{}
	}
	return kept
}

// Forget removes the file, after something was removed for good.
func (t *Tally) Forget() error {
	t.mu.Lock()
	defer t.mu.Unlock()
	return os.RemoveAll(t.File)
}
