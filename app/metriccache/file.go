package metriccache

import (
	"bytes"
	"crypto/cipher"
	"crypto/rand"
	"crypto/sha256"
	"encoding/gob"
	"io"
	"os"
	"slices"

	"github.com/klauspost/compress/s2"
	"golang.org/x/crypto/chacha20poly1305"

	"holdfast/backend/core/diskfile"
	"holdfast/backend/engine/store"
	"holdfast/backend/service/metrics"
)

// The file is sealed also in a plain folder, with a key that everybody knows: then that is its checksum.
func (t *Tally) cipher() cipher.AEAD {
	key := sha256.Sum256(append([]byte("holdfast figures 2 "), t.Key...))
	sealing, _ := chacha20poly1305.NewX(key[:]) // the key has its length
	return sealing
}

// pieceFacts is how many facts are packed at a time. All at once would take several times the memory of the facts themselves.
const pieceFacts = 4096

// heading is the first piece of the file.
type heading struct {
	Under    string
	Position store.Position
	Count    int
	Words    []string
}

func (t *Tally) save() error { return diskfile.Write(t.File, 0o600, t.write) }

func (t *Tally) write(file io.Writer) error {
	pieces := gob.NewEncoder(file)
	var before []byte
	add := func(piece any) error {
		var plain bytes.Buffer
		if err := gob.NewEncoder(&plain).Encode(piece); err != nil {
			return err
		}
		nonce := make([]byte, chacha20poly1305.NonceSizeX)
		rand.Read(nonce)
		// Each piece is sealed with the nonce of the one before it, so none can stand in another's place.
		sealed := t.cipher().Seal(nonce, nonce, s2.Encode(nil, plain.Bytes()), before)
		before = nonce
		return pieces.Encode(sealed)
	}
	if err := add(heading{t.Under, t.Position, len(t.Facts.Packed), t.Facts.Words}); err != nil {
		return err
	}
	for facts := range slices.Chunk(t.Facts.Packed, pieceFacts) {
		if err := add(facts); err != nil {
			return err
		}
	}
	return nil
}

// load begins with what the file holds; with nothing where it is missing, damaged or another's.
func (t *Tally) load() {
	t.begin(held{})
	file, err := os.Open(t.File)
	if err != nil {
		return
	}
	defer file.Close()
	pieces := gob.NewDecoder(file)
	var before []byte
	next := func(piece any) bool {
		var raw []byte
		if pieces.Decode(&raw) != nil || len(raw) < chacha20poly1305.NonceSizeX {
			return false
		}
		nonce := raw[:chacha20poly1305.NonceSizeX]
		raw, err := t.cipher().Open(nil, nonce, raw[len(nonce):], before)
		if err == nil {
			raw, err = s2.Decode(nil, raw)
		}
		before = nonce
		return err == nil && gob.NewDecoder(bytes.NewReader(raw)).Decode(piece) == nil
	}
	var head heading
	if !next(&head) {
		return
	}
	room := make([]metrics.Packed, 0, head.Count+saveAfter)
	t.begin(held{Under: head.Under, Position: head.Position, Facts: metrics.Facts{Packed: room, Words: head.Words}})
	for len(t.Facts.Packed) < head.Count {
		var facts []metrics.Packed
		if !next(&facts) {
			t.begin(held{})
			return
		}
		for _, fact := range facts {
			t.add(fact)
		}
	}
}

// Forget removes the file, after something was removed for good.
func (t *Tally) Forget() error {
	t.mu.Lock()
	defer t.mu.Unlock()
	return os.RemoveAll(t.File)
}
