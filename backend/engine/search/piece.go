package search

import (
	"crypto/aes"
	"crypto/cipher"
	"crypto/hkdf"
	"crypto/rand"
	"crypto/sha256"
	"encoding/binary"
	"hash/crc32"
)

// The files of an index are written in pieces of one size, the last one shorter, each closed with a seal: of an encrypted folder the piece is encrypted and the
// seal is that of AES-GCM, otherwise it is a checksum. A seal covers the piece's place in its file and whether it is the last, so a piece that is damaged,
// moved or missing is noticed when it is read.
const (
	pieceBytes = 16 << 10
	saltBytes  = 32 // at the head of each file
)

// sealer seals and opens the pieces of one file.
type sealer struct {
	cipher cipher.AEAD // nil in the clear
	start  uint32      // of the checksums
}

func newSalt() []byte {
	salt := make([]byte, saltBytes)
	rand.Read(salt) // never fails: it ends the program instead
	return salt
}

// newSealer gives that of a file with this salt. Each file has a key of its own, so that its pieces can be counted for their nonces.
func newSealer(key, salt []byte) (*sealer, error) {
	if key == nil {
		return &sealer{start: crc32.Checksum(salt, castagnoli)}, nil
	}
	own, err := hkdf.Key(sha256.New, key, salt, "holdfast search index 2", sha256.Size)
	if err != nil {
		return nil, err
	}
	block, err := aes.NewCipher(own)
	if err != nil {
		return nil, err
	}
	gcm, err := cipher.NewGCM(block)
	return &sealer{cipher: gcm}, err
}

var castagnoli = crc32.MakeTable(crc32.Castagnoli)

// overhead is how much longer a sealed piece is.
func (s *sealer) overhead() int {
	if s.cipher == nil {
		return crc32.Size
	}
	return s.cipher.Overhead()
}

// mark names a piece: its number in the file, and whether it is the last.
func mark(number int64, last bool) [12]byte {
	var m [12]byte
	binary.BigEndian.PutUint64(m[4:], uint64(number))
	if last {
		m[0] = 1
	}
	return m
}

// seal adds a sealed piece to a buffer.
func (s *sealer) seal(to, piece []byte, number int64, last bool) []byte {
	m := mark(number, last)
	if s.cipher != nil {
		return s.cipher.Seal(to, m[:], piece, nil)
	}
	return binary.BigEndian.AppendUint32(append(to, piece...), s.sum(m, piece))
}

// open gives what a sealed piece holds, in the same memory.
func (s *sealer) open(sealed []byte, number int64, last bool) ([]byte, error) {
	m := mark(number, last)
	if len(sealed) < s.overhead() {
		return nil, errDamaged
	}
	if s.cipher != nil {
		piece, err := s.cipher.Open(sealed[:0], m[:], sealed, nil)
		if err != nil {
			return nil, errDamaged
		}
		return piece, nil
	}
	piece, sum := sealed[:len(sealed)-crc32.Size], sealed[len(sealed)-crc32.Size:]
	if binary.BigEndian.Uint32(sum) != s.sum(m, piece) {
		return nil, errDamaged
	}
	return piece, nil
}

func (s *sealer) sum(m [12]byte, piece []byte) uint32 {
	return crc32.Update(crc32.Update(s.start, castagnoli, m[:]), castagnoli, piece)
}
