package record

import (
	"crypto/sha256"
	"encoding/binary"
	"math/bits"
)

// DigestOf returns the digest of one record's encoded state. A space's digest is the sum (Hash.Plus) of its records' digests, so it can
// be updated incrementally and does not depend on the order of edits.
func DigestOf(encoded []byte) Hash { return sha256.Sum256(encoded) }

// Plus adds modulo 2^256.
func (h Hash) Plus(other Hash) Hash { return h.combine(other, bits.Add64) }

// Minus subtracts modulo 2^256.
func (h Hash) Minus(other Hash) Hash { return h.combine(other, bits.Sub64) }

// combine adds or subtracts two hashes as 256-bit big-endian numbers, applying step to each 64-bit word with carry.
func (h Hash) combine(other Hash, step func(x, y, carry uint64) (uint64, uint64)) Hash {
	var out Hash
	var carry uint64
	for at := len(h) - 8; at >= 0; at -= 8 {
		var word uint64
		word, carry = step(binary.BigEndian.Uint64(h[at:]), binary.BigEndian.Uint64(other[at:]), carry)
		binary.BigEndian.PutUint64(out[at:], word)
	}
	return out
}

// ChainHash returns the hash that covers an encoded outcome and, through previous, all earlier outcomes of its space.
func ChainHash(previous Hash, outcome []byte) Hash {
	sum := sha256.New()
	sum.Write([]byte("holdfast outcome 1\n"))
	sum.Write(previous[:])
	sum.Write(outcome)
	return Hash(sum.Sum(nil))
}
