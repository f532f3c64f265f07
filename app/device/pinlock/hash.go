package pinlock

import (
	"crypto/subtle"
	"io"

	"golang.org/x/crypto/argon2"
	"golang.org/x/text/unicode/norm"
)

// pinHash is an Argon2id hash with its parameters.
type pinHash struct {
	Salt      []byte `json:"salt"`
	MemoryKiB uint32 `json:"memoryKiB"`
	Passes    uint32 `json:"passes"`
	Key       []byte `json:"key"`
}

// The parameters of new hashes are OWASP's recommendation. Stored ones beyond the maximums would exhaust a laptop.
const (
	memoryKiB, memoryKiBMax = 19 << 10, 1 << 20
	passes, passesMax       = 2, 64
	lanes                   = 1
	saltBytes, keyBytes     = 16, 32
)

// newPINHash hashes a PIN with a random salt.
func newPINHash(pin string, random io.Reader) (pinHash, error) {
	h := pinHash{Salt: make([]byte, saltBytes), MemoryKiB: memoryKiB, Passes: passes}
	if _, err := io.ReadFull(random, h.Salt); err != nil {
		return pinHash{}, err
	}
	h.Key = h.derive(pin)
	return h, nil
}

// derive hashes a PIN. It normalises it first, because keyboards encode the same letter in different ways.
func (h pinHash) derive(pin string) []byte {
	return argon2.IDKey(norm.NFC.Bytes([]byte(pin)), h.Salt, h.Passes, h.MemoryKiB, lanes, keyBytes)
}

// matches reports whether pin is the one that was hashed.
func (h pinHash) matches(pin string) bool {
	return subtle.ConstantTimeCompare(h.derive(pin), h.Key) == 1
}

// hasSafeParameters reports whether a stored hash is complete, and neither too weak nor too costly to compute.
func (h pinHash) hasSafeParameters() bool {
	return len(h.Salt) == saltBytes && len(h.Key) == keyBytes && h.MemoryKiB >= memoryKiB && h.MemoryKiB <= memoryKiBMax &&
		h.Passes >= passes && h.Passes <= passesMax
}
