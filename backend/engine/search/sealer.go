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

// Index files are written in chunks of a fixed size, of which the last may be shorter. Each chunk is sealed: with AES-GCM in an
// encrypted folder, and otherwise with a checksum. The seal covers the chunk's number and whether it is the last, so reading detects a
// damaged, moved or missing chunk.
const (
	chunkBytes = 16 << 10
	saltBytes  = 32 // at the start of each file
)

// sealer seals and opens the chunks of one file.
type sealer struct {
	cipher       cipher.AEAD // nil without encryption
	checksumSeed uint32      // the initial value of each checksum
}

func newSalt() []byte {
	salt := make([]byte, saltBytes)
	rand.Read(salt) // never fails: it ends the program instead
	return salt
}

// newSealer returns the sealer that encrypts the chunks of the file with this salt, or only checksums them if key is nil. Each file has
// its own derived key, so chunk numbers can serve as nonces.
func newSealer(key, salt []byte) (*sealer, error) {
	if key == nil {
		return &sealer{checksumSeed: crc32.Checksum(salt, castagnoli)}, nil
	}
	fileKey, err := hkdf.Key(sha256.New, key, salt, "holdfast search index 2", sha256.Size)
	if err != nil {
		return nil, err
	}
	block, err := aes.NewCipher(fileKey)
	if err != nil {
		return nil, err
	}
	gcm, err := cipher.NewGCM(block)
	return &sealer{cipher: gcm}, err
}

var castagnoli = crc32.MakeTable(crc32.Castagnoli)

// overhead returns the number of bytes that sealing adds to a chunk.
func (s *sealer) overhead() int {
	if s.cipher == nil {
		return crc32.Size
	}
	return s.cipher.Overhead()
}

// chunkNonce encodes a chunk's number and whether it is the last.
func chunkNonce(number int64, last bool) [12]byte {
	var nonce [12]byte
	binary.BigEndian.PutUint64(nonce[4:], uint64(number))
	if last {
		nonce[0] = 1
	}
	return nonce
}

// seal appends content to the buffer to, encrypted or, without a key, followed by a checksum, and returns the buffer. The chunk's number
// and whether it is the file's last form the nonce.
func (s *sealer) seal(to, content []byte, number int64, last bool) []byte {
	nonce := chunkNonce(number, last)
	if s.cipher != nil {
		return s.cipher.Seal(to, nonce[:], content, nil)
	}
	return binary.BigEndian.AppendUint32(append(to, content...), s.checksum(nonce, content))
}

// open verifies a sealed chunk and returns its content, reusing the same memory.
func (s *sealer) open(sealed []byte, number int64, last bool) ([]byte, error) {
	nonce := chunkNonce(number, last)
	if len(sealed) < s.overhead() {
		return nil, errDamaged
	}
	if s.cipher != nil {
		content, err := s.cipher.Open(sealed[:0], nonce[:], sealed, nil)
		if err != nil {
			return nil, errDamaged
		}
		return content, nil
	}
	content, sum := sealed[:len(sealed)-crc32.Size], sealed[len(sealed)-crc32.Size:]
	if binary.BigEndian.Uint32(sum) != s.checksum(nonce, content) {
		return nil, errDamaged
	}
	return content, nil
}

// checksum returns the CRC-32C that protects a chunk of an unencrypted file. It covers the nonce, and so the chunk's position.
func (s *sealer) checksum(nonce [12]byte, content []byte) uint32 {
	return crc32.Update(crc32.Update(s.checksumSeed, castagnoli, nonce[:]), castagnoli, content)
}
