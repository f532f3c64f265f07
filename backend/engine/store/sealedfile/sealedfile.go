// Package sealedfile implements encrypted files that support appending and random-access reads. The store uses it for blobs.
//
// A file consists of a header and pieces of PieceBytes, of which the last may be shorter. Each file has its own key, derived from the
// Box's key and the salt in the header. Each piece is encrypted with XChaCha20-Poly1305 under a random nonce and bound to its position,
// so rewriting a piece that has grown never reuses a nonce, and pieces cannot be moved.
//
//	header  magic, salt, label (nonce, LabelBytes encrypted, tag; zeros until the file is finished)
//	piece   nonce, encrypted content, tag
package sealedfile

import (
	"bytes"
	"crypto/cipher"
	"crypto/hkdf"
	"crypto/sha256"
	"encoding/binary"
	"errors"
	"io"
	"os"

	"golang.org/x/crypto/chacha20poly1305"
)

// PieceBytes is the amount of content that is encrypted as one unit.
const PieceBytes = 64 << 10

// LabelBytes is the length of the label in a finished file's header.
const LabelBytes = 40

const (
	magic            = "HFS1"
	saltBytes        = 32
	overheadBytes    = chacha20poly1305.NonceSizeX + chacha20poly1305.Overhead
	labelAt          = len(magic) + saltBytes
	headBytes        = int64(labelAt + LabelBytes + overheadBytes)
	sealedPieceBytes = PieceBytes + overheadBytes
	fileMode         = 0o600
)

// ErrDamaged is returned when the bytes on disk were not written with this key or have been altered.
var ErrDamaged = errors.New("the sealed file is damaged, or sealed with another key")

// ErrUnfinished is returned by Label if Finish was never called on the file.
var ErrUnfinished = errors.New("the sealed file is not finished")

// Box opens and creates the files that are encrypted with one key.
type Box struct {
	key    []byte
	random io.Reader
}

// New returns a Box for a 32-byte key that is used for nothing else. random must be cryptographically secure.
func New(key []byte, random io.Reader) *Box { return &Box{key: key, random: random} }

// Size returns the maximum number of content bytes in a sealed file of the given length.
func Size(length int64) int64 {
	if length <= headBytes {
		return 0
	}
	full, rest := (length-headBytes)/sealedPieceBytes, (length-headBytes)%sealedPieceBytes
	return full*PieceBytes + max(0, rest-overheadBytes)
}

// File is an open sealed file. Reading starts at the beginning. It is not safe for concurrent use.
type File struct {
	disk   *os.File
	seal   cipher.AEAD
	random io.Reader
	size   int64
	at     int64  // the offset of the next Read
	piece  []byte // cached plaintext of the piece with index number
	number int64
}

// Open opens a file for reading. An empty one has no content.
func (b *Box) Open(path string) (*File, error) { return b.open(path, os.O_RDONLY) }

// Extend opens a file for reading and appending, and creates it if necessary.
func (b *Box) Extend(path string) (*File, error) { return b.open(path, os.O_RDWR|os.O_CREATE) }

func (b *Box) open(path string, flags int) (*File, error) {
	disk, err := os.OpenFile(path, flags, fileMode)
	if err != nil {
		return nil, err
	}
	f := &File{disk: disk, random: b.random, number: -1}
	if err := f.initHeader(b.key, flags&os.O_RDWR != 0); err != nil {
		return nil, errors.Join(err, disk.Close())
	}
	return f, nil
}

// initHeader reads the header and derives the file's key. A file without a complete header is empty, and gets a new header if it is
// opened for writing.
func (f *File) initHeader(key []byte, writing bool) error {
	info, err := f.disk.Stat()
	if err != nil {
		return err
	}
	head := make([]byte, headBytes)
	switch {
	case info.Size() >= headBytes:
		if _, err := f.disk.ReadAt(head, 0); err != nil {
			return err
		}
		if string(head[:len(magic)]) != magic {
			return ErrDamaged
		}
	case writing:
		copy(head, magic)
		if _, err := io.ReadFull(f.random, head[len(magic):labelAt]); err != nil {
			return err
		}
		if err := errors.Join(f.disk.Truncate(0), write(f.disk, head, 0)); err != nil {
			return err
		}
	default:
		return nil
	}
	own, err := hkdf.Key(sha256.New, key, head[len(magic):labelAt], "holdfast sealed file 1", chacha20poly1305.KeySize)
	if err != nil {
		return err
	}
	f.size = Size(info.Size())
	f.seal, err = chacha20poly1305.NewX(own)
	return err
}

func write(f *os.File, raw []byte, at int64) error {
	_, err := f.WriteAt(raw, at)
	return err
}

// Size returns how many bytes of content the file holds.
func (f *File) Size() int64 { return f.size }

// Close closes the file.
func (f *File) Close() error { return f.disk.Close() }

// Sync flushes all writes to disk.
func (f *File) Sync() error { return f.disk.Sync() }

// pieceAssociatedData returns the authenticated data that binds a piece to its position.
func pieceAssociatedData(number int64) []byte {
	return binary.BigEndian.AppendUint64([]byte("piece"), uint64(number))
}

func pieceOffset(number int64) int64 { return headBytes + number*sealedPieceBytes }

// Read implements io.Reader.
func (f *File) Read(into []byte) (int, error) {
	if f.at >= f.size {
		return 0, io.EOF
	}
	piece, err := f.readPiece(f.at / PieceBytes)
	if err != nil {
		return 0, err
	}
	n := copy(into, piece[f.at%PieceBytes:])
	f.at += int64(n)
	return n, nil
}

// Seek implements io.Seeker.
func (f *File) Seek(offset int64, whence int) (int64, error) {
	switch whence {
	case io.SeekCurrent:
		offset += f.at
	case io.SeekEnd:
		offset += f.size
	}
	if offset < 0 {
		return f.at, os.ErrInvalid
	}
	f.at = offset
	return offset, nil
}

// readPiece returns the plaintext of a piece.
func (f *File) readPiece(number int64) ([]byte, error) {
	if f.number == number {
		return f.piece, nil
	}
	raw := make([]byte, min(PieceBytes, f.size-number*PieceBytes)+overheadBytes)
	if _, err := f.disk.ReadAt(raw, pieceOffset(number)); err != nil {
		return nil, err
	}
	nonce, sealed := raw[:f.seal.NonceSize()], raw[f.seal.NonceSize():]
	piece, err := f.seal.Open(sealed[:0], nonce, sealed, pieceAssociatedData(number))
	if err != nil {
		return nil, ErrDamaged
	}
	f.piece, f.number = piece, number
	return piece, nil
}

// Append appends content. On failure it restores the previous state if the disk allows.
func (f *File) Append(content []byte) error {
	if len(content) == 0 {
		return nil
	}
	first := f.size / PieceBytes
	grown := content
	var before []byte // the last piece's previous ciphertext
	if part := f.size % PieceBytes; part > 0 {
		last, err := f.readPiece(first)
		if err != nil {
			return err
		}
		before = make([]byte, part+overheadBytes)
		if _, err := f.disk.ReadAt(before, pieceOffset(first)); err != nil {
			return err
		}
		grown = append(bytes.Clone(last), content...)
	}
	raw, err := f.sealPieces(grown, first)
	if err != nil {
		return err
	}
	f.number = -1
	if err := write(f.disk, raw, pieceOffset(first)); err != nil {
		return errors.Join(err, write(f.disk, before, pieceOffset(first)), f.disk.Truncate(pieceOffset(first)+int64(len(before))))
	}
	f.size += int64(len(content))
	return nil
}

// sealPieces encrypts content as consecutive pieces, starting at index number.
func (f *File) sealPieces(content []byte, number int64) ([]byte, error) {
	raw := make([]byte, 0, len(content)+(len(content)/PieceBytes+1)*overheadBytes)
	for ; len(content) > 0; number++ {
		piece := content[:min(PieceBytes, len(content))]
		content = content[len(piece):]
		nonce := make([]byte, f.seal.NonceSize())
		if _, err := io.ReadFull(f.random, nonce); err != nil {
			return nil, err
		}
		raw = f.seal.Seal(append(raw, nonce...), nonce, piece, pieceAssociatedData(number))
	}
	return raw, nil
}

// Cut shortens the content to size bytes.
func (f *File) Cut(size int64) error {
	if size >= f.size {
		return nil
	}
	number, part := size/PieceBytes, size%PieceBytes
	var kept []byte
	if part > 0 {
		piece, err := f.readPiece(number)
		if err != nil {
			return err
		}
		kept = bytes.Clone(piece[:part])
	}
	if err := f.disk.Truncate(pieceOffset(number)); err != nil {
		return err
	}
	f.size, f.number = number*PieceBytes, -1
	return f.Append(kept)
}

// RepairTail removes a torn write: it checks the last tail bytes of content and truncates the file at the first piece that fails to
// decrypt.
func (f *File) RepairTail(tail int64) error {
	for number := max(0, f.size-tail) / PieceBytes; number*PieceBytes < f.size; number++ {
		if _, err := f.readPiece(number); errors.Is(err, ErrDamaged) {
			return f.Cut(number * PieceBytes)
		} else if err != nil {
			return err
		}
	}
	// The remainder of a torn piece may be too short to hold any content.
	info, err := f.disk.Stat()
	if err != nil {
		return err
	}
	if full := f.size / PieceBytes * PieceBytes; full == f.size && info.Size() > pieceOffset(full/PieceBytes) {
		return f.disk.Truncate(pieceOffset(full / PieceBytes))
	}
	return nil
}

// Finish stores label, which must have LabelBytes bytes, in the header. The caller must call Sync.
func (f *File) Finish(label []byte) error {
	if len(label) != LabelBytes {
		return os.ErrInvalid
	}
	nonce := make([]byte, f.seal.NonceSize())
	if _, err := io.ReadFull(f.random, nonce); err != nil {
		return err
	}
	return write(f.disk, f.seal.Seal(nonce, nonce, label, []byte("label")), int64(labelAt))
}

// Label returns the label that Finish stored. It fails with ErrUnfinished or ErrDamaged.
func (f *File) Label() ([]byte, error) {
	if f.seal == nil {
		return nil, ErrUnfinished
	}
	raw := make([]byte, LabelBytes+overheadBytes)
	if _, err := f.disk.ReadAt(raw, int64(labelAt)); err != nil {
		return nil, err
	}
	if bytes.Equal(raw, make([]byte, len(raw))) {
		return nil, ErrUnfinished
	}
	label, err := f.seal.Open(nil, raw[:f.seal.NonceSize()], raw[f.seal.NonceSize():], []byte("label"))
	if err != nil {
		return nil, ErrDamaged
	}
	return label, nil
}
