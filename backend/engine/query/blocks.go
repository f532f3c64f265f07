package query

import (
	"bufio"
	"bytes"
	"crypto/aes"
	"crypto/cipher"
	"crypto/hkdf"
	"crypto/rand"
	"crypto/sha256"
	"encoding/binary"
	"errors"
	"hash/crc32"
	"io"
)

// A file of the tables is a head and blocks. Each block holds texts, each behind its length as a varint; no text spans two of them.
//
//	head   magic, salt
//	block  its length in four bytes, its content, sealed where there is a key, else with its checksum
//
// Checksums and seals cover the salt and the block's number, so that none can stand elsewhere or in another file.
const (
	blocksMagic   = "HFL1"
	saltBytes     = 32
	blockBytes    = 256 << 10 // a block ends with the first text that reaches beyond
	blockBytesMax = 64 << 20  // far above what one text and blockBytes come to
)

// errDamaged is what reading gives where a file is not as it was written, or was written with another key.
var errDamaged = errors.New("the file is damaged, or was written with another key")

// cover keeps the blocks of one file from being changed and, where there is a key, from being read.
type cover struct {
	place []byte // salt and number of the next block
	seal  cipher.AEAD
}

func newCover(key, salt []byte) (*cover, error) {
	c := &cover{place: append(bytes.Clone(salt), make([]byte, 8)...)}
	if key == nil {
		return c, nil
	}
	own, err := hkdf.Key(sha256.New, key, salt, "holdfast lists 1", sha256.Size)
	if err != nil {
		return nil, err
	}
	block, err := aes.NewCipher(own)
	if err != nil {
		return nil, err
	}
	c.seal, err = cipher.NewGCMWithRandomNonce(block)
	return c, err
}

func (c *cover) next() {
	number := c.place[saltBytes:]
	binary.BigEndian.PutUint64(number, binary.BigEndian.Uint64(number)+1)
}

var castagnoli = crc32.MakeTable(crc32.Castagnoli)

func (c *cover) checksum(content []byte) uint32 {
	return crc32.Update(crc32.Checksum(c.place, castagnoli), castagnoli, content)
}

func (c *cover) close(content []byte) []byte {
	defer c.next()
	if c.seal != nil {
		return c.seal.Seal(nil, nil, content, c.place)
	}
	return binary.BigEndian.AppendUint32(content, c.checksum(content))
}

func (c *cover) open(covered []byte) ([]byte, error) {
	defer c.next()
	if c.seal != nil {
		content, err := c.seal.Open(covered[:0], nil, covered, c.place)
		if err != nil {
			return nil, errDamaged
		}
		return content, nil
	}
	end := len(covered) - 4
	if end < 0 || binary.BigEndian.Uint32(covered[end:]) != c.checksum(covered[:end]) {
		return nil, errDamaged
	}
	return covered[:end], nil
}

// blockWriter writes texts. The first error stays, and end gives it.
type blockWriter struct {
	to    io.Writer
	cover *cover
	block []byte
	err   error
}

func newBlockWriter(to io.Writer, key []byte) (*blockWriter, error) {
	salt := make([]byte, saltBytes)
	rand.Read(salt) // never fails
	cover, err := newCover(key, salt)
	if err != nil {
		return nil, err
	}
	_, err = to.Write(append([]byte(blocksMagic), salt...))
	return &blockWriter{to: to, cover: cover}, err
}

func (w *blockWriter) text(text string) {
	w.block = append(binary.AppendUvarint(w.block, uint64(len(text))), text...)
	if len(w.block) >= blockBytes {
		w.flush()
	}
}

func (w *blockWriter) number(n int) { w.text(string(binary.AppendUvarint(nil, uint64(n)))) }

func (w *blockWriter) texts(all []string) {
	w.number(len(all))
	for _, text := range all {
		w.text(text)
	}
}

func (w *blockWriter) flush() {
	if len(w.block) == 0 || w.err != nil {
		return
	}
	covered := w.cover.close(w.block)
	if _, w.err = w.to.Write(binary.BigEndian.AppendUint32(nil, uint32(len(covered)))); w.err == nil {
		_, w.err = w.to.Write(covered)
	}
	w.block = w.block[:0]
}

func (w *blockWriter) end() error {
	w.flush()
	return w.err
}

// blockReader reads what a blockWriter wrote. Behind the first error everything is empty.
type blockReader struct {
	from  *bufio.Reader
	cover *cover
	block unpacking
	room  []byte // takes the blocks as they lie on the disk, one after the other
	err   error
}

func newBlockReader(from io.Reader, key []byte) (*blockReader, error) {
	head := make([]byte, len(blocksMagic)+saltBytes)
	if _, err := io.ReadFull(from, head); err != nil || string(head[:len(blocksMagic)]) != blocksMagic {
		return nil, errDamaged
	}
	cover, err := newCover(key, head[len(blocksMagic):])
	return &blockReader{from: bufio.NewReader(from), cover: cover}, err
}

func (r *blockReader) text() string {
	if r.err == nil && len(r.block.from) == 0 {
		r.err = r.load()
	}
	if r.err != nil {
		return ""
	}
	text := r.block.text()
	if r.block.broken {
		r.err = errDamaged
	}
	return text
}

func (r *blockReader) load() error {
	var length [4]byte
	if _, err := io.ReadFull(r.from, length[:]); err != nil {
		return errDamaged
	}
	size := int64(binary.BigEndian.Uint32(length[:]))
	if size > blockBytesMax {
		return errDamaged
	}
	covered, err := r.covered(size)
	if err != nil {
		return err
	}
	content, err := r.cover.open(covered)
	r.block.from = string(content)
	return err
}

// covered reads a block. One of a usual size goes into the same room as those before; of a larger one only what is there takes memory, not what its length
// says.
func (r *blockReader) covered(size int64) ([]byte, error) {
	if size > 2*blockBytes {
		raw, err := io.ReadAll(io.LimitReader(r.from, size))
		if err != nil || int64(len(raw)) != size {
			return nil, errDamaged
		}
		return raw, nil
	}
	if r.room == nil {
		r.room = make([]byte, 2*blockBytes)
	}
	if _, err := io.ReadFull(r.from, r.room[:size]); err != nil {
		return nil, errDamaged
	}
	return r.room[:size], nil
}

func (r *blockReader) number() int {
	u := unpacking{from: r.text()}
	n := u.small()
	if u.broken && r.err == nil {
		r.err = errDamaged
	}
	return int(n)
}

func (r *blockReader) texts() []string {
	var all []string
	for n := r.number(); n > 0 && r.err == nil; n-- {
		all = append(all, r.text())
	}
	return all
}

// end checks that nothing follows.
func (r *blockReader) end() error {
	if r.err != nil {
		return r.err
	}
	if _, err := r.from.ReadByte(); len(r.block.from) > 0 || !errors.Is(err, io.EOF) {
		return errDamaged
	}
	return nil
}
